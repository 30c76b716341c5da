import { Pod, Secret } from 'kubefault/resources';
import { defineCheck, isLive, keyedReferences, toRef } from 'kubefault/sdk';
import { repairOf } from './repair.ts';

/** Programs read these types as files. */
const typesOfFiles = ['kubernetes.io/tls', 'kubernetes.io/dockerconfigjson', 'helm.sh/release.v1'];

export default defineCheck({
  version: 1,
  title: 'Every Secret value in an environment variable is plain text',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/configuration/secret/#working-with-secrets',
  subject: Secret,
  ignores: ['being-deleted'],
  reads: [Pod],
  messages: {
    lineBreak: 'has a trailing newline in key {key}, which {user} uses as an environment variable',
    binary: 'has binary data in key {key}, which {user} uses as an environment variable; was it base64-encoded?',
    // A value can look like base64 by chance.
    encodedTwice: {
      text: 'has a value that is base64-encoded twice in key {key}, which {user} uses as an environment variable',
      confidence: 'suspected',
    },
  },
  repair: 'Write the plain value into key {key}. Then restart the Pods that use the key.',

  examine(secret, { list, report, skip }) {
    const { metadata, problems = [], type } = secret;
    const { name, namespace = '' } = metadata;
    if (typesOfFiles.includes(type ?? '')) return skip('is read as a file');
    if (problems.length === 0) return;
    const pods = list(Pod, { namespace }).filter(isLive);
    for (const { key, problem } of problems) {
      const users = pods.filter(({ spec }) =>
        keyedReferences(spec ?? {}, 'Secret').some(
          reference => reference.name === name && !reference.volume && (reference.key ?? key) === key,
        ),
      );
      const [user] = users;
      if (!user) continue;
      const data = { key, user: `Pod ${user.metadata.name}` };
      const at = { key, related: [toRef(user)], repair: () => repairOf(secret, key, problem, users) };
      if (problem === 'binary') report('binary', data, at);
      else report(problem === 'line-break' ? 'lineBreak' : 'encodedTwice', data, at);
    }
  },
});

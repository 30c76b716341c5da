import { PodLog, PodLogSample } from 'kubefault/documents';
import { Pod } from 'kubefault/resources';
import { complaintsIn, containersWithoutState, defineCheck, searchedLogs } from 'kubefault/sdk';
import { allow } from './repair.ts';

/** The Forbidden error that an API server returns to a ServiceAccount (k8s.io/apiserver, responsewriters/errors.go). */
const refusal =
  /User "system:serviceaccount:([^":]+):([^":]+)" cannot (\w+) resource "([^"]+)" in API group "([^"]*)" (at the cluster scope|in the namespace "[^"]+")/;

/** The parts of a Forbidden error. Null: the line has no such error. Each level of JSON adds backslashes before a quote. */
const refusalIn = (text: string): RegExpExecArray | null => refusal.exec(text.replace(/\\+"/g, '"'));

/** The Secret that a Forbidden error names. */
const secretIn = (text: string): string | undefined => /\bsecrets \\*"([a-z0-9.-]+)\\*" is forbidden/.exec(text)?.[1];

export default defineCheck({
  version: 2,
  title: 'No Pod logs Forbidden errors for its ServiceAccount',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/reference/access-authn-authz/rbac/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  documents: [PodLog, PodLogSample],
  fields: ['serviceAccountName'],
  messages: { forbidden: 'gets Forbidden: ServiceAccount {account} cannot {verb} {resource} {where}' },
  repair: 'If the program needs this permission, allow {verb} on {resource} in a role of ServiceAccount {account}.',
  causedBy: { 'access/role-binding-dangling': 'related', 'access/system-rbac-missing': 'related' },

  examine(pod, { cannotTell, derive, older, read, report }) {
    const { namespace = '' } = pod.metadata;
    const { serviceAccountName: account = 'default' } = pod.spec ?? {};
    const isOwn = (text: string): boolean => {
      const [, inNamespace, name] = refusalIn(text) ?? [];
      return inNamespace === namespace && name === account;
    };
    const known = new Set<string>();
    for (const log of searchedLogs(pod, { derive, older, read }))
      for (const { at, text } of complaintsIn(log, isOwn, { fewest: 3, older })) {
        const [, , , verb = '', name = '', group = '', where = ''] = refusalIn(text) ?? [];
        const resource = group === '' ? name : `${name}.${group}`;
        const key = `${verb} ${resource} ${where}`;
        if (known.has(key)) continue;
        known.add(key);
        const related = [{ kind: 'ServiceAccount', namespace, name: account }];
        report(
          'forbidden',
          { verb, resource, where, account: `${namespace}/${account}` },
          {
            key,
            since: at,
            related,
            repair: () => allow({ verb, group, resource: name, name: secretIn(text) }, where, namespace, account),
          },
        );
      }
    if (containersWithoutState(pod).length > 0) cannotTell('the state of a container is not reported');
  },
});

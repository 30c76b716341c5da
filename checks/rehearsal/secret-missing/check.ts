import { Cluster, Node, Pod, ReplicaSet, Secret, StatefulSet } from 'kubefault/resources';
import { defineCheck, isLive, isReady, staysOnNode, toRef } from 'kubefault/sdk';
import { isReported, missingKey, nodesOf, replacementOf } from 'kubefault/sdk/rehearsal';

export default defineCheck({
  version: 1,
  title: 'Every Pod that a rehearsal replaces finds its Secrets',
  severity: 'high',
  profile: 'rehearsal',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/concepts/configuration/secret/#using-a-secret',
  subject: Cluster,
  reads: [Node, Pod, ReplicaSet, StatefulSet, Secret],
  messages: { staysShort: 'stays short once its Pod leaves {node}: the new Pod {reason}' },
  repair: 'Restore the Secret first.',

  examine(_, { get, list, report, settings: { rehearsal: change }, skip }) {
    if (!change) return skip('has no change to rehearse');
    for (const node of nodesOf(change, list(Node)))
      for (const pod of list(Pod, { node: node.metadata.name })) {
        const on = toRef(pod);
        if (!isLive(pod) || !isReady(pod) || staysOnNode(pod) || !isReported(change, on)) continue;
        const setback = missingKey(replacementOf(pod, { get }).pod, 'Secret', name => {
          const secret = get(Secret, { namespace: on.namespace, name });
          return secret && Object.keys(secret.data ?? {});
        });
        if (!setback) continue;
        const at = { on, related: [setback.cause ?? on, toRef(node)], repair: () => setback.repair };
        report('staysShort', { node: node.metadata.name, reason: setback.reason }, at);
      }
  },
});

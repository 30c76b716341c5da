import { Node } from 'kubefault/resources';
import { command, defineCheck, groupBy, isBeingDeleted, isVirtualNode, type Reader, toRef } from 'kubefault/sdk';

const fields = ['machineID', 'systemUUID'] as const;

export default defineCheck({
  version: 2,
  title: 'No two Nodes have the same machineID or systemUUID',
  severity: 'low',
  profile: 'platform',
  addedIn: '0.1.0',
  reference:
    'https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/#verify-mac-address',
  subject: Node,
  ignores: ['being-deleted'],
  options: {
    compare: {
      description: 'Fields of status.nodeInfo that must be unique',
      type: 'array',
      items: { enum: fields },
      default: fields as readonly string[],
    },
  },
  messages: { shared: 'has the same {field} as {others}: {value}' },
  repair: 'Give one of these machines a new {field}, then drain and reboot it.',

  examine(node, { cannotTell, derive, options, report, skip }) {
    if (isVirtualNode(node)) return skip('is a virtual Node');
    const { bootID, ...info } = node.status?.nodeInfo ?? {};
    for (const field of fields.filter(name => options.compare.includes(name))) {
      const value = info[field] ?? '';
      // If the firmware has no id, it reports only zeros.
      if (/^[0-]*$/.test(value)) {
        cannotTell(`reports no ${field}`);
        continue;
      }
      const twins = derive(nodesById)(field, value).filter(({ metadata }) => metadata.name !== node.metadata.name);
      if (twins.length > 0 && [node, ...twins].some(({ status }) => !status?.nodeInfo?.bootID))
        return cannotTell('a Node with a duplicate id does not report its bootID');
      // Nodes with the same bootID share a kernel, so they are containers on one machine.
      const others = twins.filter(twin => twin.status?.nodeInfo?.bootID !== bootID);
      if (others.length === 0) continue;
      const created = [node, ...others].flatMap(({ metadata }) => metadata.creationTimestamp ?? []).toSorted();
      const names = others.map(({ metadata }) => metadata.name).join(', ');
      report(
        'shared',
        { field, value, others: names },
        {
          key: field,
          since: created.at(-1),
          related: others.map(toRef),
          repair: () => ({
            look: command`kubectl get nodes -o custom-columns=NAME:.metadata.name,ID:.status.nodeInfo.${field}`,
          }),
        },
      );
    }
  },
});

/** A fact for `derive`: finds all Nodes with the same id. */
function nodesById({ list }: Reader<typeof Node>): (field: (typeof fields)[number], value: string) => readonly Node[] {
  const nodes = list(Node).filter(node => !isBeingDeleted(node) && !isVirtualNode(node));
  const index = new Map(fields.map(field => [field, groupBy(nodes, node => node.status?.nodeInfo?.[field])]));
  return (field, value) => index.get(field)?.get(value) ?? [];
}

import { NodeSettings } from 'kubefault/documents';
import { Node } from 'kubefault/resources';
import {
  defineCheck,
  isControlPlaneNode,
  type Repair,
  restartUnit,
  settingsOfMachine,
  showJournal,
  systemdUnits,
} from 'kubefault/sdk';

export default defineCheck({
  version: 2,
  title: 'Every enabled systemd unit of the control plane is active',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/',
  subject: Node,
  ignores: ['being-deleted'],
  documents: [NodeSettings],
  messages: { notActive: 'has systemd unit {unit} in state {state} ({result})' },
  repair: 'Correct the error in the log of {unit} on Node {object.name}, then restart the unit.',
  causedBy: {
    'etcd/endpoint-flags-inconsistent': 'same-node',
    'etcd/tls-misconfigured': 'same-node',
    'access/cluster-certs-expiring': 'same-node',
  },

  examine(node, { cannotTell, derive, read, report, skip }) {
    if (!isControlPlaneNode(node)) return skip('is not a control plane Node');
    const settings = settingsOfMachine(node, { cannotTell, derive, read, skip });
    if (!settings) return;
    const components = [...systemdUnits(settings)].filter(
      ([name, unit]) => name !== 'kubelet' && unit.get('UnitFileState') === 'enabled',
    );
    if (components.length === 0) return skip('runs no component as a systemd unit');
    for (const [unit, properties] of components) {
      const [state = '', result = ''] = ['ActiveState', 'Result'].map(name => properties.get(name));
      const { name } = node.metadata;
      // A unit that has failed would fail again.
      const repair = (): Repair => ({
        fix: state === 'inactive' ? restartUnit(name, unit) : undefined,
        look: showJournal(name, unit),
      });
      if (state !== 'active') report('notActive', { unit, state, result }, { key: `${unit}.service`, repair });
    }
  },
});

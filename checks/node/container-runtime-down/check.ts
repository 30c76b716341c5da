import { Node } from 'kubefault/resources';
import {
  condition,
  defineCheck,
  describe,
  excerpt,
  type Repair,
  restartUnit,
  showJournal,
  unitOfRuntime,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No Node is NotReady because of its container runtime',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/setup/production-environment/container-runtimes/',
  subject: Node,
  ignores: ['being-deleted'],
  grace: '1m',
  since: { condition: 'Ready' },
  messages: {
    down: 'is NotReady, because its container runtime does not respond: {message}',
    slow: {
      text: 'is NotReady, because its container runtime takes minutes to list containers: {message}',
      repair:
        'Look for many dead containers, a full disk or a high load on Node {object.name}. Then restart the container runtime.',
    },
  },
  repair: 'Restart the container runtime on Node {object.name}. If the runtime stops again, its log has the reason.',
  causedBy: {
    'node/filesystem-nearly-full': 'same-node',
    'node/system-oom': 'same-node',
    'node/problem-condition': 'same-node',
  },

  examine(node, { cannotTell, report, skip }) {
    const ready = condition(node, 'Ready');
    if (!ready) return cannotTell('has no Ready condition');
    if (ready.status === 'Unknown') return skip('has stopped posting its status');
    if (ready.status === 'True') return;
    if (ready.message === undefined) return cannotTell('does not report why it is NotReady');
    const data = { message: excerpt(ready.message) };
    if (/container runtime (is down|status check)|failed to get runtime status/i.test(ready.message))
      report('down', data, { repair: () => restartRuntime(node) });
    else if (/PLEG is not healthy/i.test(ready.message))
      report('slow', data, { repair: () => ({ look: restartRuntime(node).look }) });
  },

  evidence: ({ status }) => [`runtime ${status?.nodeInfo?.containerRuntimeVersion ?? '(unknown)'}`],
});

function restartRuntime(node: Node): Repair {
  const { name } = node.metadata;
  const unit = unitOfRuntime(node);
  return unit ? { fix: restartUnit(name, unit), look: showJournal(name, unit) } : { look: describe(node) };
}

import { Pod } from 'kubefault/resources';
import { command, defineCheck, formatDuration, hasRollout, ownerOf } from 'kubefault/sdk';

/** The volumes of a Pod and of a Job are immutable. */
const recreate = 'If the data matters, recreate the Pod with a PersistentVolumeClaim instead of emptyDir.';

export default defineCheck({
  version: 1,
  title: 'Every long-running Pod has a controller, which recreates the Pod after a drain',
  severity: 'low',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/',
  subject: Pod,
  ignores: ['finished', 'being-deleted'],
  options: {
    minAge: {
      description: 'Younger Pods without a controller are skipped, such as debug and build Pods',
      type: 'string',
      format: 'duration',
      default: '24h',
    },
    includeEmptyDir: {
      description: 'Also report Pods with an emptyDir volume on disk, whose data a drain deletes',
      type: 'boolean',
      default: false,
    },
  },
  messages: {
    alone: {
      text: 'has no controller: kubectl drain {node} cannot delete the Pod without --force, and nothing recreates the Pod',
      repair: 'Write a Deployment for this Pod before anybody drains the Node by force.',
    },
    localData: 'has emptyDir data that a drain of Node {node} deletes: {volumes}',
  },
  repair: 'If the data matters, use a PersistentVolumeClaim instead of emptyDir.',

  examine(pod, { cannotTell, older, options, report, settings, skip }) {
    const { annotations, creationTimestamp, namespace = '' } = pod.metadata;
    const { nodeName: node, priorityClassName = '', volumes = [] } = pod.spec ?? {};
    // Cluster operators, as in OpenShift, recreate their critical Pods.
    if (settings.systemNamespaces.includes(namespace) || /^system-.*-critical$/.test(priorityClassName))
      return skip('is a system Pod');
    if (annotations?.['kubernetes.io/config.mirror'] !== undefined) return skip('is a static Pod');
    if (!node) return skip('is not scheduled yet');
    const local = volumes.filter(({ emptyDir }) => emptyDir && emptyDir.medium !== 'Memory');
    if (options.includeEmptyDir && local.length > 0)
      report(
        'localData',
        { node, volumes: local.map(({ name }) => name).join(', ') },
        { repair: hasRollout(pod) ? undefined : recreate },
      );
    if (ownerOf(pod)) return;
    if (!creationTimestamp) return cannotTell('has no creationTimestamp');
    if (!older(creationTimestamp, options.minAge)) return skip(`is younger than ${formatDuration(options.minAge)}`);
    report(
      'alone',
      { node },
      { since: creationTimestamp, repair: () => ({ look: command`kubectl get ${pod} -o yaml` }) },
    );
  },
});

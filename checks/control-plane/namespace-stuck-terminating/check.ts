import { Namespace, Pod } from 'kubefault/resources';
import { command, defineCheck, excerpt, showComponentLogs, toRef } from 'kubefault/sdk';
import { releaseObjects } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'No Namespace is stuck in Terminating',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/tasks/administer-cluster/namespaces/#deleting-a-namespace',
  subject: Namespace,
  enriches: [Pod],
  grace: '10m',
  messages: {
    notEmpty: {
      text: 'is stuck in Terminating since {time}, and still has objects: {problem}',
      repair: 'Start the controllers that remove the finalizers of the remaining objects.',
    },
    notEmptied: {
      text: 'is stuck in Terminating since {time}, and its objects cannot be deleted: {problem}',
      repair: 'Repair or delete the API that the message names. The deletion then continues.',
    },
    notFinalized: {
      text: 'is stuck in Terminating since {time}, blocked by {problem}',
      repair: 'Start the controller that removes {problem} from the namespace.',
    },
    notSeen: {
      text: 'is stuck in Terminating since {time}, and the namespace controller has not processed it',
      repair: 'Repair kube-controller-manager, which runs the namespace controller.',
    },
  },
  causedBy: {
    'control-plane/aggregated-api-unavailable': 'related',
    'control-plane/controller-manager-inactive': 'cluster-wide',
    'workload/stuck-terminating': 'related',
  },

  examine(namespace, { report }) {
    const { deletionTimestamp: time, finalizers = [], name } = namespace.metadata;
    if (time === undefined) return;
    const conditions = namespace.status?.conditions ?? [];
    if (conditions.length === 0)
      return report(
        'notSeen',
        { time },
        { since: time, repair: () => ({ look: showComponentLogs('kube-controller-manager') }) },
      );

    const at = { since: time, notCausedBy: ['control-plane/controller-manager-inactive'] };
    // Conditions with status False mean that a step succeeded.
    const open = conditions.filter(({ status }) => status !== 'False');
    const problem = excerpt(open.map(({ message, type }) => message || type).join('; '), 300);
    const remaining = open.find(({ type }) => type === 'NamespaceContentRemaining')?.message ?? '';
    // A resource of the core group ends with a dot: `configmaps. has 1 resource instances`.
    const resources = [...remaining.matchAll(/([\w.-]+?)\.? has \d+ resource instances/g)].map(([, of = '']) => of);
    if (open.some(({ type = '' }) => type.endsWith('Failure'))) {
      // `metrics.k8s.io/v1beta1: stale GroupVersion discovery` is about APIService v1beta1.metrics.k8s.io.
      const groups = [...problem.matchAll(/([\w.-]+)\/(v\d\w*): /g)];
      const related = groups.map(([, group, version]) => ({ kind: 'APIService', name: `${version}.${group}` }));
      report(
        'notEmptied',
        { time, problem },
        { ...at, related, repair: () => ({ look: command`kubectl get apiservices` }) },
      );
    } else if (open.length > 0) {
      report(
        'notEmpty',
        { time, problem },
        {
          ...at,
          repair: () => releaseObjects(namespace, resources),
          *related({ list }) {
            if (resources.includes('pods')) yield* list(Pod, { namespace: name }).map(toRef);
          },
        },
      );
    } else {
      const others = [...finalizers, ...(namespace.spec?.finalizers ?? [])].filter(of => of !== 'kubernetes');
      report('notFinalized', { time, problem: others.join(', ') || 'finalizer kubernetes' }, at);
    }
  },
});

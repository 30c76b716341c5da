import { type ControlPlaneMachine, ControlPlaneMachines } from 'kubefault/documents';
import { Cluster } from 'kubefault/resources';
import {
  clientUrlsOf,
  command,
  defineCheck,
  etcdComplaintOn,
  excerpt,
  flagsOf,
  latest,
  leadsToMember,
  machinesInOutage,
  manifestPodOn,
  nodesWithPods,
  showJournal,
  showLogFiles,
  staticPodOn,
  urlsIn,
} from 'kubefault/sdk';
import { useOwnEtcd } from './repair.ts';

export default defineCheck({
  version: 1,
  title: 'An API server runs and can use etcd',
  severity: 'critical',
  profile: 'platform',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/tasks/debug/debug-cluster/',
  subject: Cluster,
  documents: [ControlPlaneMachines],
  messages: {
    wrongEtcd: {
      text: 'has --etcd-servers={servers}, but etcd listens on {listeners}',
      repair:
        'Make --etcd-servers in kube-apiserver.yaml agree with --listen-client-urls in etcd.yaml, in {folder} on Node {node}.',
    },
    noEtcd: {
      text: 'cannot use etcd at {servers}: {line}',
      repair: 'Start etcd, or correct --etcd-servers and the certificates for etcd in {folder} on Node {node}.',
    },
    notRunning: {
      text: 'its API server does not answer, and does not run on {nodes}',
      repair:
        'Read the log of the kubelet on each control plane Node. The log shows why the static Pod is not started.',
    },
    balancerStopped: {
      text: 'its API server does not answer, because the load balancer {balancer} does not run',
      repair: 'Start the container {balancer}.',
    },
  },
  causedBy: { 'control-plane/static-pod-down': 'related', 'etcd/quorum-lost': 'cluster-wide' },

  examine(cluster, { cannotTell, read, report }) {
    const found = machinesInOutage(cluster, { cannotTell, read });
    if (!found || found.machines.length === 0) return;
    const { machines, stoppedBalancer: balancer } = found;
    if (balancer)
      report(
        'balancerStopped',
        { balancer },
        {
          repair: () => ({
            fix: command`docker restart ${balancer}`,
            warning: 'If kind uses podman or nerdctl, name that program instead of docker.',
          }),
        },
      );

    const members = machines.flatMap(machine => {
      const pod = manifestPodOn(machine, 'etcd');
      return pod ? { node: machine.node, urls: clientUrlsOf(pod) } : [];
    });
    const withoutEtcd = machines.filter(machine => serversOf(machine).length > 0 && etcdComplaintOn(machine));
    for (const machine of withoutEtcd) {
      const { node, folder = '/etc/kubernetes/manifests' } = machine;
      const urls = serversOf(machine);
      const on = staticPodOn(machine, 'kube-apiserver');
      const data = { servers: excerpt(urls.join(',')), node, folder };
      const own = members.find(member => member.node === node)?.urls ?? [];
      if (own.length > 0 && !urls.some(url => leadsToMember(url, node, members)))
        report(
          'wrongEtcd',
          { ...data, listeners: excerpt([...new Set(own)].join(',')) },
          { on, repair: () => useOwnEtcd(machine) },
        );
      else {
        const line = excerpt(etcdComplaintOn(machine)?.replace(/^grpc: .*? Err: /, '') ?? '', 300);
        report(
          'noEtcd',
          { ...data, line },
          {
            on,
            related: [on, ...nodesWithPods(machines, 'etcd')],
            repair: () => ({ look: showLogFiles(node, own.length > 0 ? 'etcd' : 'kube-apiserver') }),
          },
        );
      }
    }
    if (balancer || withoutEtcd.length > 0) return;

    const running = machines.filter(machine => !machine.stopped && machine['kube-apiserver']?.process !== 'absent');
    if (running.length > 0)
      return cannotTell(`its API server runs on ${namesOf(running)}: check the certificates and the way to this Node`);
    // After a change of its manifest, the kubelet needs up to a minute to replace a static Pod.
    const since = latest(machines.flatMap(({ changed }) => changed ?? []));
    const related = [...nodesWithPods(machines, 'kube-apiserver'), ...nodesWithPods(machines, 'etcd')];
    const look = machines.filter(({ stopped }) => !stopped).map(({ node }) => showJournal(node, 'kubelet'))[0];
    report(
      'notRunning',
      { nodes: namesOf(machines) },
      { since, grace: since ? '1m' : 0, related, repair: () => ({ look }) },
    );
  },
});

function serversOf(machine: ControlPlaneMachine): readonly string[] {
  const pod = manifestPodOn(machine, 'kube-apiserver');
  return urlsIn(pod && flagsOf(pod)?.get('etcd-servers'));
}

const namesOf = (machines: readonly ControlPlaneMachine[]): string =>
  machines.map(({ node }) => `Node ${node}`).join(', ');

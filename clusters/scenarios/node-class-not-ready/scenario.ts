import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { applyAll, imageOf, install, uninstall } from '../real-controllers.ts';

const on = 'Deployment node-class-not-ready/batch';
const metadata = { name: 'default' };
const nodeClassRef = { group: 'karpenter.kwok.sh', kind: 'KWOKNodeClass', ...metadata };

/** The provider kwok has no cloud that could fail. So the scenario writes the status of the NodeClass, and Karpenter does the rest. */
async function setReady({ kubectl }: BrokenCluster, status: 'True' | 'False', reason: string): Promise<void> {
  const conditions = [{ type: 'Ready', status, reason, message: '', lastTransitionTime: new Date().toISOString() }];
  await kubectl([
    'patch',
    'kwoknodeclass/default',
    '--subresource=status',
    '--type=merge',
    '-p',
    JSON.stringify({ status: { conditions } }),
  ]);
  await kubectl(['wait', 'nodepool/default', `--for=condition=Ready=${status}`, '--timeout=120s']);
}

export default defineScenario({
  title: 'Karpenter adds no Node for a waiting Pod, because its NodeClass is not Ready',
  cluster: 'one-node',
  images: [imageOf('karpenter')],
  fails: {
    'workload/custom-resource-reports-failure': [{ on: 'KWOKNodeClass default', message: 'fails' }],
    'workload/custom-resource-not-ready': [{ on: 'NodePool default', message: 'degraded' }],
    'scheduling/insufficient-resources': [{ on, message: 'neverFits' }],
    'scheduling/pod-unschedulable': [{ on, message: 'unschedulable' }],
    'workload/replicas-unavailable': [{ on, message: 'none' }],
  },
  mayFail: {
    'rollout/drift-from-applied': 'the Deployment was scaled',
    'workload/application-error-logs': 'Karpenter logs that no NodePool is Ready',
  },
  healthy: async cluster => {
    await install(cluster, 'karpenter', ['--disable-leader-election']);
    await applyAll(cluster, [
      { apiVersion: 'karpenter.kwok.sh/v1alpha1', kind: 'KWOKNodeClass', metadata },
      {
        apiVersion: 'karpenter.sh/v1',
        kind: 'NodePool',
        metadata,
        spec: { template: { spec: { nodeClassRef, requirements: [] } } },
      },
    ]);
    await setReady(cluster, 'True', 'Ready');
  },
  fault: async cluster => {
    await setReady(cluster, 'False', 'SubnetsNotFound');
    await cluster.kubectl(['scale', 'deployment/batch', '--replicas=1']);
  },
  // The Pod goes first, because the Nodes of kwok have no kubelet.
  repair: async cluster => {
    await cluster.kubectl(['delete', 'deployment/batch', '--cascade=foreground']);
    await setReady(cluster, 'True', 'Ready');
    await uninstall(cluster, 'karpenter');
  },
});

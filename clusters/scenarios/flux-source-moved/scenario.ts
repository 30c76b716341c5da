import { type BrokenCluster, defineScenario } from 'kubefault/testing';
import { applyAll, imageOf, install, uninstall } from '../real-controllers.ts';

const ready = ['wait', 'helmrepository/charts', '--for=condition=Ready', '--timeout=120s'];

const repositoryAt = (cluster: BrokenCluster, path: string): Promise<string> =>
  applyAll(cluster, [
    {
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      kind: 'HelmRepository',
      metadata: { name: 'charts' },
      spec: { url: `http://charts.${cluster.namespace}/${path}`, interval: '1m' },
    },
  ]);

export default defineScenario({
  title: 'Flux cannot fetch a Helm repository after its address was changed',
  cluster: 'one-node',
  images: [imageOf('source-controller')],
  fails: {
    'workload/custom-resource-not-ready': [{ on: 'HelmRepository flux-source-moved/charts', message: 'notReady' }],
  },
  mayFail: { 'workload/application-error-logs': 'the controller logs each failed attempt' },
  healthy: async cluster => {
    await install(cluster, 'source-controller', ['--storage-path=/tmp', '--storage-adv-addr=localhost']);
    await repositoryAt(cluster, 'stable');
    await cluster.kubectl(ready);
  },
  fault: cluster => repositoryAt(cluster, 'moved'),
  repair: async cluster => {
    await repositoryAt(cluster, 'stable');
    await cluster.kubectl(ready);
    await uninstall(cluster, 'source-controller');
  },
});

import { defineScenario } from 'kubefault/testing';
import { isRolledOut, removeRollout, rolloutWith, startRollout } from '../argo-rollout.ts';
import { applyAll, imageOf } from '../real-controllers.ts';

export default defineScenario({
  title: 'The controller of Argo Rollouts was scaled to zero, and an update does not begin',
  cluster: 'one-node',
  images: [imageOf('argo-rollouts')],
  fails: {
    'workload/operator-down': [{ on: 'Deployment operator-scaled-to-zero/argo-rollouts', message: 'down' }],
    'workload/custom-resource-not-ready': [{ on: 'Rollout operator-scaled-to-zero/cart', message: 'notApplied' }],
  },
  healthy: startRollout,
  fault: async cluster => {
    await cluster.kubectl(['scale', 'deployment/argo-rollouts', '--replicas=0']);
    await cluster.eventually(
      'the end of the controller',
      async () => (await cluster.kubectl(['get', 'pods', '-l', 'app=argo-rollouts', '-o', 'name'])) === '',
    );
    await applyAll(cluster, rolloutWith(cluster, 1));
  },
  works: isRolledOut,
  repair: removeRollout,
});

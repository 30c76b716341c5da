import { defineScenario } from 'kubefault/testing';
import { isRolledOut, removeRollout, rolloutWith, startRollout } from '../argo-rollout.ts';
import { applyAll, imageOf } from '../real-controllers.ts';

export default defineScenario({
  title: 'Argo Rollouts aborts an update whose analysis fails, and the old version keeps serving',
  cluster: 'one-node',
  images: [imageOf('argo-rollouts')],
  fails: { 'workload/custom-resource-not-ready': [{ on: 'Rollout rollout-aborted/cart', message: 'notReady' }] },
  healthy: startRollout,
  fault: cluster => applyAll(cluster, rolloutWith(cluster, 50)),
  repair: async cluster => {
    await applyAll(cluster, rolloutWith(cluster, 0));
    await cluster.eventually('a healthy Rollout', () => isRolledOut(cluster));
    await removeRollout(cluster);
  },
});

import { defineScenario } from 'kubefault/testing';
import { removeCondition, setCondition } from '../node-condition.ts';

const type = 'NetworkUnavailable';

export default defineScenario({
  title: 'A Node has the condition NetworkUnavailable, as a route controller sets it',
  fails: { 'network/node-network-unavailable': [{ on: 'Node <worker>', message: 'unavailable' }] },
  mayFail: { 'capacity/node-loss-headroom': 'the Node takes no Pods of the other worker' },
  fault: cluster =>
    setCondition(cluster, `${cluster.name}-worker`, {
      type,
      status: 'True',
      reason: 'NoRouteCreated',
      message: 'RouteController failed to create a route',
    }),
  repair: cluster => removeCondition(cluster, `${cluster.name}-worker`, type),
});

import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Pod is Evicted, because its emptyDir exceeds its sizeLimit',
  fails: { 'workload/pod-evicted': [{ on: 'Pod volume-over-limit/export', message: 'lost' }] },
  // The kubelet measures volumes about once a minute.
  within: 300,
});

import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A container has exited twice with an error, and is running again',
  fails: { 'workload/restarts-excessive': [{ on: 'Deployment container-ends-now-and-then/cart', message: 'often' }] },
  allow: ['history'],
  // By default, more than five restarts an hour are too many. Two restarts take half a minute. The window is short, so that
  // restarts of earlier scenarios do not count.
  options: { 'workload/restarts-excessive': { maxRestarts: 1, window: '3m' } },
});

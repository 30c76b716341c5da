import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Pod without a controller exits with an error',
  fails: { 'workload/pod-failed': [{ on: 'Pod pod-fails/migrate', message: 'crashed' }] },
});

import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'The Pod of a Job is OOMKilled',
  fails: {
    'workload/oom-killed': [{ on: 'Job job-out-of-memory/import', message: 'podFailed' }],
    'workload/job-failed': [{ on: 'Job job-out-of-memory/import', message: 'failed' }],
  },
});

import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A Job has done its work, and the sidecar proxy in its Pod keeps running',
  fails: { 'workload/sidecar-blocks-job-completion': [{ on: 'Job job-proxy-runs-on/import', message: 'blocked' }] },
});

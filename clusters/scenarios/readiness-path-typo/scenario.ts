import { defineScenario } from 'kubefault/testing';

const on = 'Deployment readiness-path-typo/cart';
const typo = [{ op: 'replace', path: '/spec/template/spec/containers/0/readinessProbe/httpGet/path', value: '/redy' }];

export default defineScenario({
  title: 'A rollout misspells the path of the readiness probe, and the old Pod keeps serving',
  fails: {
    'workload/readiness-path-not-found': [{ on, message: 'notFound' }],
    'workload/readiness-failing': [{ on, message: 'notReady' }],
    'rollout/progress-deadline-exceeded': [{ on, message: 'unfinished' }],
  },
  fault: ({ kubectl }) => kubectl(['patch', 'deployment', 'cart', '--type=json', '-p', JSON.stringify(typo)]),
  mayFail: { 'rollout/drift-from-applied': 'the patch differs from the applied manifest' },
});

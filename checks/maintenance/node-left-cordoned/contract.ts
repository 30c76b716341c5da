import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const cordoned = [
  { on: 'Node worker-1', message: 'cordoned', text: 'is cordoned (SchedulingDisabled), and accepts no new Pods' },
] as const;
const options = { ignoreAnnotations: ['weave.works/kured-node-lock'] };

export default defineContract(check, {
  pass: ['pass-schedulable', 'pass-unschedulable-false', 'pass-intended', 'pass-other-taint'],
  fail: {
    'fail-cordoned': [
      {
        on: 'Node worker-1',
        message: 'cordoned',
        fix: 'kubectl uncordon worker-1',
        text: 'is cordoned (SchedulingDisabled), and accepts no new Pods',
        evidence: ['2 Pods on the Node, 1 of them DaemonSet or static Pods', 'allocatable: CPU 4, memory 8Gi'],
      },
    ],
    'fail-no-time-on-taint': cordoned,
    'fail-no-taint': cordoned,
    'fail-other-annotation': cordoned,
    'fail-drain-blocked': [{ on: 'Node kind-worker', message: 'cordoned', fix: 'kubectl uncordon kind-worker' }],
  },
  notApplicable: ['na-being-deleted'],
  inconclusive: [
    'inconclusive-an-hour-ago',
    'inconclusive-time-unknown',
    'inconclusive-spec-written-just-now',
    'inconclusive-within-grace',
  ],
  options: { 'pass-intended': options, 'fail-other-annotation': options },
  healthyWithout: { 'Node spec.unschedulable': 'a Node that is not cordoned is schedulable' },
});

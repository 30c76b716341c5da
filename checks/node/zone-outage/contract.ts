import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Cluster cluster';

export default defineContract(check, {
  pass: [
    'pass-one-of-zone',
    'pass-half-of-zone',
    'pass-too-far-apart',
    'pass-one-in-each-zone',
    'pass-many-report-not-ready',
    'pass-being-deleted',
    'pass-all-report',
    'pass-more-nodes-allowed',
    'pass-all-below-min-nodes',
    'pass-scaled-down',
  ],
  fail: {
    'fail-zone': [
      {
        on,
        message: 'zoneLost',
        text: '2 of the 3 Nodes of zone eu-1a became NotReady and unreachable at about the same time: a-1, a-2',
        fix: null,
        look: 'kubectl get nodes -o wide -L topology.kubernetes.io/zone',
      },
    ],
    'fail-label-of-old': [
      {
        on,
        message: 'zoneLost',
        text: '2 of the 2 Nodes of zone eu-1a became NotReady and unreachable at about the same time: a-1, a-2',
      },
    ],
    'fail-two-zones': [
      { on, message: 'zoneLost' },
      { on, message: 'zoneLost' },
    ],
    'fail-no-zones': [
      {
        on,
        message: 'zoneLost',
        text: '2 of the 3 Nodes without a zone became NotReady and unreachable at about the same time: a-1, a-2',
      },
    ],
    'fail-all': [
      {
        on,
        message: 'allLost',
        text: 'all 3 Nodes became NotReady and unreachable at about the same time: check the API server and the controller manager first',
      },
    ],
    'fail-times-unknown': [{ on, message: 'zoneLost' }],
    'fail-never-reported': [{ on, message: 'zoneLost' }],
    'fail-within-an-hour': [{ on, message: 'zoneLost' }],
    'fail-second-of-two-waves': [
      {
        on,
        message: 'zoneLost',
        text: '3 of the 5 Nodes of zone eu-1a became NotReady and unreachable at about the same time: a-2, a-3, a-4',
      },
    ],
    'fail-zone-cut-off': [{ on: 'Cluster cluster', message: 'zoneLost' }],
    'fail-exactly-min-fraction': [{ on, message: 'zoneLost' }],
  },
  notApplicable: ['na-two-nodes', 'na-no-nodes'],
  options: {
    'fail-within-an-hour': { within: '1h' },
    'pass-more-nodes-allowed': { minNodes: 3 },
    'fail-all': { minNodes: 3 },
    'pass-all-below-min-nodes': { minNodes: 4 },
    'fail-exactly-min-fraction': { minFraction: 0.5 },
  },
  healthyWithout: {
    'Node metadata.labels.**': 'a Node without the label is in no zone, and a single lost Node is not an outage',
  },
});

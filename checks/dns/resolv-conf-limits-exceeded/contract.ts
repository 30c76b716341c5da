import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: [
    'pass-no-event',
    'pass-other-event',
    'pass-long-ago',
    'pass-earlier-pod',
    'pass-finished-pod',
    'pass-alone',
    'pass-pod-on-other-node',
  ],
  fail: {
    'fail-many-servers': [
      {
        on,
        message: 'node',
        fix: null,
        look: 'cat /etc/resolv.conf',
        text: 'has more nameservers in its resolv.conf than a Pod can use (DNSConfigForming), so its Pods only get 1.1.1.1 1.0.0.1 8.8.8.8',
      },
    ],
    'fail-many-search-domains': [{ on, message: 'node' }],
    'fail-dns-config': [
      {
        on: 'Pod kube-system/coredns-1',
        message: 'pod',
        text: 'has more search domains than a Pod can use (DNSConfigForming), so it only gets shop.svc.cluster.local svc.cluster.local cluster.local',
      },
    ],
    'fail-event-without-times': [{ on, message: 'node' }],
  },
  notApplicable: ['na-being-deleted'],
  healthyWithout: {
    'Pod spec.nodeName': 'a Pod without a Node has no resolv.conf yet',
    'Event (involvedObject.name)': 'the event is about another object',
    'Event message': 'an event without a message reports no exceeded limit',
    'Event reason': 'only DNSConfigForming events report an exceeded limit',
  },
});

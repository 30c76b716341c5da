import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-forwards', 'pass-with-bridge', 'pass-only-ipv6', 'pass-only-ipv4'],
  fail: {
    'fail-dual-stack': [
      { on, message: 'forwarding' },
      { on, message: 'forwarding', text: 'does not forward packets: net.ipv6.conf.all.forwarding is 0' },
    ],
    'fail-not-forwarding': [
      {
        on,
        message: 'forwarding',
        fix: 'sysctl -w net.ipv4.ip_forward=1 && echo net.ipv4.ip_forward=1 >> /etc/sysctl.d/zz-kubernetes.conf',
        text: 'does not forward packets: net.ipv4.ip_forward is 0',
      },
    ],
    'fail-bridge': [
      {
        on,
        message: 'bridge',
        fix: 'modprobe br_netfilter && echo br_netfilter >> /etc/modules-load.d/kubernetes.conf && sysctl -w net.bridge.bridge-nf-call-iptables=1 && echo net.bridge.bridge-nf-call-iptables=1 >> /etc/sysctl.d/zz-kubernetes.conf',
        text: 'does not pass bridged traffic to iptables: net.bridge.bridge-nf-call-iptables is 0',
      },
    ],
    'fail-no-module': [{ on, message: 'bridge' }],
  },
  notApplicable: ['na-no-machine', 'na-not-allowed', 'na-being-deleted', 'na-ovn'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded', 'inconclusive-no-value'],
});

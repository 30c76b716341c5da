import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-wide', 'pass-reserved', 'pass-many-peers'],
  fail: {
    'fail-one-peer': [
      {
        on,
        message: 'used',
        text: 'uses 22586 of its 28232 ephemeral ports',
        fix: null,
        look: 'ss -tnp | head -n 100',
      },
    ],
    'fail-narrow': [
      {
        on,
        message: 'narrow',
        text: 'has only 8191 ephemeral ports: net.ipv4.ip_local_port_range is 32768 to 40958',
        fix: "echo 'net.ipv4.ip_local_port_range=32768 60999' >> /etc/sysctl.d/zz-ports.conf && sysctl -p /etc/sysctl.d/zz-ports.conf",
      },
    ],
    'fail-reserved': [{ on, message: 'narrow', fix: null }],
    'fail-used': [{ on, message: 'used', text: 'uses 8000 of its 10000 ephemeral ports' }],
  },
  notApplicable: ['na-no-machine'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded', 'inconclusive-no-value'],
  healthyWithout: {
    'Document json.(reservedPorts)': 'without reserved ports, the whole range is free',
    'Document json.(sockets)': 'the range alone decides',
  },
});

import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node worker-1';

export default defineContract(check, {
  pass: ['pass-real-server'],
  fail: {
    'fail-kubeadm': [
      {
        on: 'Node worker-1',
        message: 'loopback',
        fix: "test -f /run/systemd/resolve/resolv.conf && cp --backup=numbered /var/lib/kubelet/config.yaml /root/ && sed -i '/^resolvConf:/d; /^kind:/a resolvConf: /run/systemd/resolve/resolv.conf' /var/lib/kubelet/config.yaml && systemctl restart kubelet",
      },
    ],
    'fail-loopback': [
      {
        on,
        message: 'loopback',
        text: 'gives Pods with dnsPolicy Default no reachable nameserver: resolv.conf has 127.0.0.53, ::1',
      },
    ],
    'fail-no-server': [{ on, message: 'loopback' }],
    'fail-in-use': [
      {
        on,
        message: 'inUse',
        text: 'gives Pods with dnsPolicy Default no reachable nameserver, which affects 1 Pod: resolv.conf has 127.0.0.53',
      },
    ],
  },
  notApplicable: ['na-outside-of-sample', 'na-own-pod'],
  inconclusive: ['inconclusive-no-pod', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Document json.(places[].service)': 'a run without probe Pods cannot read the resolv.conf of a Node',
  },
});

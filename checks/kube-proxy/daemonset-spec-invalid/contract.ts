import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'DaemonSet kube-system/kube-proxy';

export default defineContract(check, {
  pass: ['pass-kubeadm', 'pass-one-not-ready', 'pass-unusual-and-ready', 'pass-shell', 'pass-entrypoint-of-image'],
  fail: {
    'fail-pod-network': [
      {
        on,
        message: 'podNetwork',
        fix: 'kubectl patch daemonset/kube-proxy -n kube-system -p \'{"spec":{"template":{"spec":{"hostNetwork":true}}}}\'',
        text: 'does not set hostNetwork: true, so no Node gets rules for Services',
      },
    ],
    'fail-taint-not-tolerated': [
      {
        on,
        message: 'notTolerated',
        fix: 'kubectl patch daemonset/kube-proxy -n kube-system -p \'{"spec":{"template":{"spec":{"tolerations":[{"operator":"Exists"}]}}}}\'',
        text: 'does not tolerate the taint dedicated=db:NoSchedule, so 1 Node is without a kube-proxy',
      },
    ],
    'fail-program-misspelt': [
      {
        on,
        message: 'otherProgram',
        fix: 'kubectl patch daemonset/kube-proxy -n kube-system -p \'{"spec":{"template":{"spec":{"containers":[{"name":"kube-proxy","command":["/usr/local/bin/kube-proxy","--v=2","--config=/var/lib/kube-proxy/config.conf"]}]}}}}\'',
        text: 'starts /usr/local/bin/kube-proxi, which is not kube-proxy, and 1 Pod of 3 is not Ready',
      },
    ],
    'fail-file-outside': [
      {
        on,
        message: 'fileOutside',
        text: 'sets --config to /var/lib/kube-proxi/config.conf, which no volume provides, and 3 Pods of 3 are not Ready',
      },
    ],
    'fail-not-privileged': [
      {
        on,
        message: 'notPrivileged',
        fix: 'kubectl patch daemonset/kube-proxy -n kube-system -p \'{"spec":{"template":{"spec":{"containers":[{"name":"kube-proxy","securityContext":{"privileged":true,"allowPrivilegeEscalation":null}}]}}}}\'',
        text: 'runs kube-proxy without privileged: true or NET_ADMIN, and 3 Pods of 3 are not Ready',
      },
    ],
    'fail-kubeconfig-outside': [{ on, message: 'fileOutside' }],
  },
  notApplicable: ['na-other-daemonset', 'na-suits-no-node', 'na-being-deleted'],
  inconclusive: [
    'inconclusive-no-status',
    'inconclusive-no-number-ready',
    'inconclusive-no-number-desired',
    'inconclusive-no-container',
  ],
  healthyWithout: {
    'DaemonSet spec.template.spec.containers[].(command[])': 'the image starts kube-proxy, which has defaults',
    'DaemonSet spec.template.spec.tolerations[].key': 'a toleration without a key covers every taint',
    'Node spec.(taints[])': 'a Node without taints accepts every Pod',
  },
});

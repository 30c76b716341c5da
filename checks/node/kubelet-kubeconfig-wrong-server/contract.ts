import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-published', 'pass-endpoint', 'pass-ipv6', 'pass-dual-stack'],
  fail: {
    'fail-ipv6': [
      {
        on,
        message: 'unknown',
        text: 'has server https://[2001:db8::3]:6443 in the kubeconfig of its kubelet, but the API server is at api.example:6443 or [2001:db8::2]:6443',
        fix: "cp --backup=numbered /etc/kubernetes/kubelet.conf /root/ && sed -i 's|https://\\[2001:db8::3\\]:6443|https://api.example:6443|' /etc/kubernetes/kubelet.conf && systemctl restart kubelet",
      },
    ],
    'fail-port': [
      {
        on,
        message: 'unknown',
        text: 'has server https://10.0.0.1:6553 in the kubeconfig of its kubelet, but the API server is at api.example:6443 or 10.0.0.1:6443',
        fix: "cp --backup=numbered /etc/kubernetes/kubelet.conf /root/ && sed -i 's|https://10\\.0\\.0\\.1:6553|https://api.example:6443|' /etc/kubernetes/kubelet.conf && systemctl restart kubelet",
      },
    ],
    'fail-http': [
      {
        on,
        message: 'unknown',
        fix: "cp --backup=numbered /etc/kubernetes/kubelet.conf /root/ && sed -i 's|http://api\\.example|https://api.example|' /etc/kubernetes/kubelet.conf && systemctl restart kubelet",
      },
    ],
  },
  notApplicable: ['na-local-proxy', 'na-not-published', 'na-no-machine', 'na-local-proxy-ipv6', 'na-other-path'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded', 'inconclusive-no-server'],
  healthyWithout: {
    'Document json.(kubeletServer)': 'a kubelet can have its kubeconfig elsewhere',
    'ConfigMap (data.kubeconfig)': 'a cluster need not publish its address',
  },
});

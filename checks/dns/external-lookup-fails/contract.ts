import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'ConfigMap kube-system/coredns';

export default defineContract(check, {
  pass: ['pass-answered', 'pass-nxdomain', 'pass-own-pod', 'pass-second-name-resolves', 'pass-no-address'],
  fail: {
    'fail-upstream-of-deployment': [
      {
        on: 'ConfigMap kube-system/coredns',
        message: 'upstreamFails',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|forward \\. 192\\.0\\.2\\.1|forward . /etc/resolv.conf|' | kubectl replace -f - && kubectl rollout restart deployment/coredns -n kube-system",
      },
    ],
    'fail-upstream': [
      {
        on,
        message: 'upstreamFails',
        fix: null,
        look: "kubectl get configmap/coredns -n kube-system -o 'jsonpath={.data.Corefile}'",
        text: 'forwards external names to upstream nameservers that do not answer (SERVFAIL), although 10.0.0.53 answers',
      },
    ],
    'fail-own-pod': [{ on, message: 'unanswered', text: 'cannot resolve kubernetes.io (SERVFAIL)' }],
    'fail-everywhere': [
      {
        on,
        message: 'nothingAnswers',
        text: 'cannot resolve kubernetes.io (SERVFAIL), and the nameservers of the Nodes cannot either',
      },
    ],
  },
  notApplicable: ['na-no-config', 'na-other-config', 'na-cluster-dns-fails', 'na-no-names'],
  inconclusive: ['inconclusive-not-recorded'],
  options: {
    'na-no-names': { externalNames: [] },
    'pass-second-name-resolves': { externalNames: ['kubernetes.io', 'intranet.example.com'] },
  },
});

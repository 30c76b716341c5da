import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'ConfigMap kube-system/coredns';

export default defineContract(check, {
  pass: [
    'pass-loaded-at-start',
    'pass-reloaded',
    'pass-reloaded-just-now',
    'pass-brace-restored',
    'pass-no-text-changed',
    'pass-plugin-reports-errors',
    'pass-openshift',
    'pass-hosts-with-fallthrough',
    'pass-plugins-for-other-names',
    'pass-other-name',
    'pass-other-namespace',
    'pass-not-ready-without-restart',
    'pass-own-server-block',
    'pass-fallthrough-for-cluster-domain',
    'pass-match-with-fallthrough',
    'pass-no-ipv6-answers',
  ],
  fail: {
    'fail-no-ipv6-answers': [
      {
        on,
        message: 'hidesServices',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|    template ANY AAAA {\\\\n      rcode NXDOMAIN\\\\n    }\\\\n||' | kubectl replace -f -",
      },
    ],
    'fail-match-without-fallthrough': [{ on, message: 'hidesServices' }],
    'fail-reload-refused': [
      {
        on,
        message: 'refused',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|\\\\n    cahce |\\\\n    cache |' | kubectl replace -f -",
        text: "is rejected by CoreDNS: Corefile:10 - Error during parsing: Unknown directive 'cahce'",
      },
    ],
    'fail-one-brace-missing': [
      {
        on,
        message: 'refused',
        fix: null,
        look: "kubectl get configmap/coredns -n kube-system -o 'jsonpath={.data.Corefile}'",
      },
    ],
    'fail-option-of-plugin': [{ on, message: 'refused' }],
    'fail-crashes': [
      {
        on,
        message: 'refusedNoneReady',
        text: "is rejected by CoreDNS, and no cluster DNS Pod is Ready: /etc/coredns/Corefile:10 - Error during parsing: Unknown directive 'cahce'",
      },
    ],
    'fail-starts-again': [{ on, message: 'refusedNoneReady' }],
    'fail-no-services': [
      {
        on,
        message: 'noServices',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|\\.:53 {\\\\n|.:53 {\\\\n    kubernetes cluster.local in-addr.arpa ip6.arpa {\\\\n       pods insecure\\\\n       fallthrough in-addr.arpa ip6.arpa\\\\n       ttl 30\\\\n    }\\\\n|' | kubectl replace -f -",
        text: 'does not use the kubernetes plugin, so cluster DNS resolves no Service',
      },
    ],
    'fail-template-refuses-all': [
      {
        on,
        message: 'hidesServices',
        text: 'makes the template plugin return a DNS error for 2 Services, such as data/db',
      },
    ],
    'fail-template-refuses-one': [
      {
        on,
        message: 'hidesServices',
        text: 'makes the template plugin return a DNS error for 1 Service, such as data/db',
      },
    ],
    'fail-hosts-without-fallthrough': [
      {
        on,
        message: 'hidesServices',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|    hosts {\\\\n|    hosts {\\\\n       fallthrough\\\\n|' | kubectl replace -f -",
      },
    ],
    'fail-fallthrough-for-other-zone': [
      {
        on,
        message: 'hidesServices',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|    hosts {\\\\n        192\\.0\\.2\\.7 registry\\.example\\.com\\\\n        fallthrough in-addr\\.arpa\\\\n    }\\\\n|    hosts {\\\\n        192.0.2.7 registry.example.com\\\\n        fallthrough\\\\n    }\\\\n|' | kubectl replace -f -",
      },
    ],
    'fail-template-without-match': [
      {
        on,
        message: 'hidesServices',
        fix: "kubectl get configmap/coredns -n kube-system -o json | sed 's|    template IN A example\\.com cluster\\.local {\\\\n        rcode REFUSED\\\\n    }\\\\n||' | kubectl replace -f -",
      },
    ],
    'fail-log-without-times': [{ on, message: 'refused' }],
  },
  notApplicable: [
    'na-alone',
    'na-other-config-map',
    'na-read-by-nobody',
    'na-being-deleted',
    'na-mounted-without-corefile',
    'na-line-left-the-log',
    'na-no-time-of-change',
  ],
  inconclusive: [
    'inconclusive-changed-just-now',

    'inconclusive-imports',
    'inconclusive-log-not-recorded',
    'inconclusive-not-ready-without-line',
    'inconclusive-changed-without-line',
  ],
  settings: {
    'pass-other-namespace': { dns: { namespace: 'dns', service: 'kube-dns', labels: { 'k8s-app': 'kube-dns' } } },
  },
  healthyWithout: {
    'Service spec.(clusterIP)': 'a Service without a ClusterIP needs no answer for IPv6',
    'ConfigMap data.**': 'config/configmap-reference-broken reports a Corefile that does not exist',
    'ConfigMap data': 'config/configmap-reference-broken reports a Corefile that does not exist',
    'Pod metadata.labels.**': 'a Pod without the label is not a cluster DNS Pod',
    'Pod metadata.labels': 'a Pod without the label is not a cluster DNS Pod',
    'Pod spec.**': 'a Pod that does not mount the ConfigMap does not read its Corefile',
  },
});

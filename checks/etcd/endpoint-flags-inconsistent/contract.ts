import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod kube-system/etcd-cp-1';

export default defineContract(check, {
  pass: [
    'pass-kubeadm',
    'pass-all-addresses',
    'pass-host-names',
    'pass-shell-variables',
    'pass-renamed-after-start',
    'pass-unusual-flags',
  ],
  fail: {
    'fail-slashes-missing': [
      {
        on,
        message: 'malformed',
        text: 'sets --advertise-client-urls to https:10.0.0.1:2379, which is not a URL such as https://10.0.0.1:2379',
        evidence: [
          '--advertise-client-urls=https:10.0.0.1:2379,https://192.0.2.1:2379',
          '--initial-advertise-peer-urls=https://10.0.0.1:2380',
          '--listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379',
          '--listen-peer-urls=https://10.0.0.1:2380',
        ],
        fix: "cp --backup=numbered /etc/kubernetes/manifests/etcd.yaml /root/ && sed -i 's|--advertise-client-urls=https:10\\.0\\.0\\.1:2379,https://192\\.0\\.2\\.1:2379|--advertise-client-urls=https://10.0.0.1:2379,https://192.0.2.1:2379|' /etc/kubernetes/manifests/etcd.yaml",
      },
    ],
    'fail-port-missing': [{ on, message: 'malformed', fix: null }],
    'fail-listens-at-name': [
      {
        on,
        message: 'malformed',
        text: 'sets --listen-client-urls to https://cp-1.example.com:2379, which has a hostname instead of an IP address',
      },
    ],
    'fail-one-port': [
      { on, message: 'samePort', text: 'listens on https://127.0.0.1:2379 for both clients and peers' },
    ],
    'fail-told-other-port': [
      {
        on,
        message: 'notServed',
        text: 'advertises https://10.0.0.1:4001 (--advertise-client-urls), but does not listen there',
      },
    ],
    'fail-told-any-address': [{ on, message: 'notServed' }],
    'fail-name-unknown': [
      { on, message: 'nameUnknown', text: 'is not Ready, and --initial-cluster does not contain its name cp-1' },
    ],
  },
  notApplicable: ['na-configuration-file', 'na-no-static-pod'],
  inconclusive: ['inconclusive-no-command-line'],
  healthyWithout: {
    'Pod metadata.annotations.**': 'only the mirror annotation marks a static Pod',
    'Pod spec.containers[].command[]': 'etcd has a valid default for each of these flags',
  },
});

import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node kind-control-plane';

export default defineContract(check, {
  pass: ['pass-a-year-left', 'pass-just-enough', 'pass-short-lived'],
  fail: {
    'fail-ended': [
      {
        on,
        message: 'ended',
        fix: "cp -aT --backup=numbered /etc/kubernetes /root/etc-kubernetes && kubeadm certs renew scheduler.conf && pkill -f '^(kube-scheduler) .*/etc/kubernetes/'",
        text: '/etc/kubernetes/scheduler.conf has expired, or expires within a day: 2025-12-31T12:00:00.000Z (CN=system:kube-scheduler)',
      },
    ],
    'fail-hours-left': [
      {
        on,
        message: 'ended',
        fix: "cp -aT --backup=numbered /etc/kubernetes /root/etc-kubernetes && kubeadm certs renew all && pkill -f '^(kube-controller-manager|kube-scheduler|kube-apiserver|etcd) .*/etc/kubernetes/'",
      },
      { on, message: 'endsThisWeek' },
    ],
    'fail-days-left': [
      {
        on,
        message: 'endsThisWeek',
        fix: "cp -aT --backup=numbered /etc/kubernetes /root/etc-kubernetes && kubeadm certs renew front-proxy-client && pkill -f '^(kube-apiserver) .*/etc/kubernetes/'",
        text: '/etc/kubernetes/pki/front-proxy-client.crt expires within a week: 2026-01-08T11:00:00.000Z (CN=front-proxy-client)',
      },
    ],
    'fail-weeks-left': [
      { on, message: 'endsSoon' },
      { on, message: 'endsSoon' },
    ],
    'fail-authority-within-a-year': [
      {
        on,
        message: 'endsSoon',
        fix: null,
        text: '/etc/kubernetes/pki/etcd/ca.crt expires soon: 2026-12-01T12:00:00.000Z (CN=etcd-ca)',
      },
    ],
    'fail-two-in-one-file': [
      { on, message: 'ended' },
      { on, message: 'endsSoon' },
    ],
    'fail-client-certificate-expired': [{ on: 'Node kind-control-plane', message: 'ended' }],
  },
  notApplicable: ['na-without-shell', 'na-worker', 'na-being-deleted', 'na-none-there', 'na-not-allowed'],
  inconclusive: ['inconclusive-not-read', 'inconclusive-other-machine', 'inconclusive-machine-unknown'],
  healthyWithout: {
    'Node metadata.labels': 'a Node without the label is not a control plane Node',
    'Document json.certificates[]': 'the list is complete: a certificate that is not listed is not on the Node',
  },
  options: { 'pass-short-lived': { minRemaining: '24h' } },
});

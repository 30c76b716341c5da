import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-clean', 'pass-other-flag', 'pass-flags-not-yet-removed', 'pass-not-on-path'],
  fail: {
    'fail-refused': [
      {
        on,
        message: 'refused',
        text: 'has a kubelet that cannot start with its configuration: E0101 run.go:72] "command failed" err="failed to load kubelet config file, path: /var/lib/kubelet/config.yaml, error: yaml: line 3"',
        fix: null,
        look: 'journalctl -u kubelet -n 100 --no-pager',
      },
    ],
    'fail-ignored': [
      {
        on,
        message: 'ignored',
        text: 'has a kubelet that ignores part of its configuration: W0101 Using lenient decoding as strict decoding failed err="strict decoding error: unknown field \\"resolvconf\\""',
      },
    ],
    'fail-removed-flag': [
      {
        on,
        message: 'removedFlag',
        text: 'starts its kubelet with the flag --network-plugin, which was removed in v1.24',
        fix: null,
      },
    ],
    'fail-flags-just-removed': [
      { on: 'Node worker-24', message: 'removedFlag' },
      { on: 'Node worker-24', message: 'removedFlag' },
      { on: 'Node worker-24', message: 'removedFlag' },
      { on: 'Node worker-24', message: 'removedFlag' },
      { on: 'Node worker-27', message: 'removedFlag' },
      { on: 'Node worker-27', message: 'removedFlag' },
      { on: 'Node worker-31', message: 'removedFlag' },
      { on: 'Node worker-31', message: 'removedFlag' },
      { on: 'Node worker-31', message: 'removedFlag' },
      { on: 'Node worker-34', message: 'removedFlag' },
    ],
    'fail-removed-in-target-version': [{ on, message: 'removedFlag' }],
    'fail-other-errors': [
      { on: 'Node worker-1', message: 'refused' },
      { on: 'Node worker-2', message: 'refused' },
      { on: 'Node worker-3', message: 'refused' },
      { on: 'Node worker-4', message: 'refused' },
    ],
    'fail-flag-misspelt': [
      {
        on: 'Node cp-1',
        message: 'refused',
        fix: "cp --backup=numbered /var/lib/kubelet/kubeadm-flags.env /root/ && sed -i 's|--node-lables=pool=web|--node-labels=pool=web|' /var/lib/kubelet/kubeadm-flags.env && systemctl restart kubelet",
      },
    ],
    'fail-flag-unknown': [
      {
        on: 'Node cp-1',
        message: 'refused',
        fix: "cp --backup=numbered /etc/sysconfig/kubelet /root/ && sed -i 's|--speed high||' /etc/sysconfig/kubelet && systemctl restart kubelet",
      },
    ],
    'fail-removed-flags-in-two-files': [
      {
        on: 'Node cp-1',
        message: 'refused',
        fix: "cp --backup=numbered /var/lib/kubelet/kubeadm-flags.env /root/ && sed -i 's|--container-runtime=remote||' /var/lib/kubelet/kubeadm-flags.env && cp --backup=numbered /etc/default/kubelet /root/ && sed -i 's|--network-plugin=cni||' /etc/default/kubelet && systemctl restart kubelet",
      },
      { on: 'Node cp-1', message: 'removedFlag' },
      { on: 'Node cp-1', message: 'removedFlag' },
    ],
  },
  notApplicable: ['na-no-machine', 'na-embedded-kubelet'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded', 'inconclusive-no-version'],
  settings: { 'fail-removed-in-target-version': { targetVersion: 'v1.35.0' } },
  healthyWithout: {
    'Document json.(kubeletVersion)': 'a machine with neither a program nor a unit kubelet runs another distribution',
    'Document json.(kubeletErrors)': 'a kubelet that logs no error has loaded its configuration',
    'Document json.(kubeletFlags)': 'a kubelet without flags has no removed flag',
    'Node status.(conditions[].type)': 'a Node without the condition counts as Ready',
    'Node status.(conditions[].status)': 'a Node without the condition counts as Ready',
  },
});

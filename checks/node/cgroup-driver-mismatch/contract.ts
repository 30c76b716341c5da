import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-systemd', 'pass-driver-in-flag'],
  fail: {
    'fail-different': [
      {
        on,
        message: 'different',
        text: 'has a kubelet with cgroup driver cgroupfs, but its container runtime uses systemd',
        fix: "cp --backup=numbered /var/lib/kubelet/config.yaml /root/ && sed -i '/^cgroupDriver:/d; /^kind:/a cgroupDriver: systemd' /var/lib/kubelet/config.yaml && systemctl restart kubelet",
      },
    ],
    'fail-stopped': [
      {
        on,
        message: 'stopped',
        text: 'is NotReady: its kubelet uses cgroup driver systemd, but its container runtime uses cgroupfs',
        fix: "grep SystemdCgroup /etc/containerd/config.toml && cp --backup=numbered /etc/containerd/config.toml /root/ && sed -i 's|SystemdCgroup = false|SystemdCgroup = true|' /etc/containerd/config.toml && systemctl restart containerd",
      },
    ],
  },
  notApplicable: ['na-asks-runtime', 'na-other-runtime', 'na-no-machine', 'na-embedded-runtime'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded'],
  healthyWithout: {
    'Document json.(runtimeCgroups)': 'a program that contains containerd chooses its driver',
    'Document json.(kubeletConfig)': 'a program that contains the kubelet chooses its driver',
  },
});

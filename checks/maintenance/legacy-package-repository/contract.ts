import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Node cp-1';

export default defineContract(check, {
  pass: ['pass-community', 'pass-planned-version-offered', 'pass-mirror'],
  fail: {
    'fail-only-cri-o': [
      {
        on,
        message: 'otherMinor',
        fix: null,
        look: "grep -rlE '--include=*.list' '--include=*.sources' '--include=*.repo' 'kubernetes|k8s' /etc/apt",
      },
    ],
    'fail-frozen': [
      { on, message: 'frozen', text: 'uses a frozen legacy repository for Kubernetes packages: apt.kubernetes.io/' },
    ],
    'fail-other-minor': [
      {
        on,
        message: 'otherMinor',
        text: 'gets Kubernetes packages from pkgs.k8s.io/core:/stable:/v1.34/deb/, which does not have v1.35',
      },
    ],
    'fail-other-frozen-urls': [
      { on, message: 'frozen' },
      { on: 'Node cp-2', message: 'frozen' },
      { on: 'Node cp-3', message: 'frozen' },
    ],
  },
  notApplicable: ['na-no-repository', 'na-no-machine'],
  inconclusive: ['inconclusive-no-machine', 'inconclusive-not-recorded'],
  settings: {
    'pass-mirror': { targetVersion: 'v1.35.0' },
    'fail-only-cri-o': { targetVersion: 'v1.35.0' },
    'pass-planned-version-offered': { targetVersion: 'v1.35.0' },
    'fail-other-minor': { targetVersion: 'v1.35.0' },
  },
  healthyWithout: {
    'Document json.(packageSources)': 'a Node can have no package manager',
  },
});

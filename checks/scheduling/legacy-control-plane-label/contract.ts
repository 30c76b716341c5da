import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-both-keys', 'pass-old-label-still-there', 'pass-other-nodes-do', 'pass-no-requirements'],
  fail: {
    'fail-selector': [
      {
        on: 'Deployment shop/console',
        message: 'nowhere',
        fix: `kubectl patch deployment/console -n shop -p '{"spec":{"template":{"spec":{"nodeSelector":{"node-role.kubernetes.io/master":null,"node-role.kubernetes.io/control-plane":""},"tolerations":[{"key":"node-role.kubernetes.io/master","operator":"Exists","effect":"NoSchedule"},{"key":"node-role.kubernetes.io/control-plane","operator":"Exists","effect":"NoSchedule"}]}}}}'`,
        text: 'cannot run on any Node, because it uses node-role.kubernetes.io/master; with node-role.kubernetes.io/control-plane it could run on cp-1',
      },
    ],
    'fail-affinity': [
      {
        on: 'Pod shop/console',
        message: 'nowhere',
        fix: `kubectl get pod/console -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":{"nodeSelectorTerms":[{"matchExpressions":[{"key":"node-role.kubernetes.io/control-plane","operator":"Exists"}]}]}}}}}' -o json | kubectl replace --force -f -`,
      },
    ],
    'fail-daemonset-toleration': [
      {
        on: 'DaemonSet shop/agent',
        message: 'misses',
        fix: `kubectl patch daemonset/agent -n shop -p '{"spec":{"template":{"spec":{"tolerations":[{"key":"node-role.kubernetes.io/master","effect":"NoSchedule"},{"key":"node-role.kubernetes.io/control-plane","effect":"NoSchedule"}]}}}}'`,
        text: 'does not run on cp-1, because it tolerates node-role.kubernetes.io/master and not node-role.kubernetes.io/control-plane',
      },
    ],
    'fail-daemonset-selector': [
      {
        on: 'DaemonSet shop/agent',
        message: 'nowhere',
        fix: `kubectl patch daemonset/agent -n shop -p '{"spec":{"template":{"spec":{"nodeSelector":{"node-role.kubernetes.io/master":null,"node-role.kubernetes.io/control-plane":""}}}}}'`,
      },
    ],
  },
  notApplicable: ['na-made-by-others', 'na-scaled-to-zero', 'na-finished', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-template'],
  healthyWithout: {
    '* **.nodeSelector.**': 'a workload that does not name the old key does not depend on it',
    '* **.affinity.**': 'a workload that does not name the old key does not depend on it',
    '* **.tolerations.**': 'a workload that does not name the old key does not depend on it',
    'Node metadata.labels.**': 'the new key must match a Node',
    'Node spec.taints.**': 'the taint keeps the Pods away',
  },
});

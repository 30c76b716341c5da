import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const on = 'Pod shop/cart-1';

export default defineContract(check, {
  pass: ['pass-key-exists', 'pass-folder-of-items', 'pass-no-config-map'],
  fail: {
    'fail-key-typo': [
      {
        on,
        message: 'missing',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","volumeMounts":[{"mountPath":"/etc/cart.conf","subPath":"cart.conf"}]}]}}' -o json | kubectl replace --force -f -`,
        text: 'container cart mounts /etc/cart.conf from subPath cart.cnf of ConfigMap settings, but the volume has only cart.conf, log.conf',
      },
    ],
    'fail-while-ready': [
      {
        on,
        message: 'missingUnharmed',
        fix: null,
        text: 'container cart mounts /etc/cart.conf from subPath cart.cnf of ConfigMap settings, but the volume has only cart.conf, log.conf',
      },
      { on, message: 'missingUnharmed' },
    ],
    'fail-not-among-items': [{ on, message: 'missing' }],
  },
  notApplicable: ['na-whole-volume', 'na-finished', 'na-being-deleted'],
  inconclusive: ['inconclusive-no-container'],
  healthyWithout: {
    'Pod spec.containers[].volumeMounts[].**': 'a container without a subPath needs no particular key',
    'Pod spec.containers[].volumeMounts': 'a container without a subPath needs no particular key',
    'Pod spec.volumes[].**': 'a volume of another kind has no keys',
    'Pod spec.volumes': 'a volume of another kind has no keys',
  },
});

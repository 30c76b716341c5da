import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const noReference = 'a Pod without the reference does not need the ConfigMap';
const notMounted = 'the kubelet does not set up a volume that no container mounts';

export default defineContract(check, {
  pass: [
    'pass-resolved',
    'pass-no-reference',
    'pass-optional-key',
    'pass-optional-object',
    'pass-optional-volume',
    'pass-env-from-empty-object',
    'pass-key-in-binary-data',
    'pass-unmounted-volume',
  ],
  fail: {
    'fail-env-key': [
      {
        on: 'Pod shop/cart-1',
        message: 'keyMissing',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"containers":[{"name":"cart","env":[{"name":"LOG_LEVEL","valueFrom":{"configMapKeyRef":{"name":"cart-settings","key":"loglevel"}}}]}]}}' -o json | kubectl replace --force -f -`,
        text: 'needs key log-level, which ConfigMap cart-settings does not have (environment variable LOG_LEVEL of container cart)',
        evidence: [
          'container cart is waiting: CreateContainerConfigError',
          'ConfigMap cart-settings has keys loglevel',
        ],
      },
    ],
    'fail-env-object': [
      {
        on: 'Pod shop/cart-1',
        message: 'missing',
        fix: null,
        text: 'needs ConfigMap cart-settings, which does not exist (environment variable LOG_LEVEL of container cart)',
      },
    ],
    'fail-object-in-other-namespace': [{ on: 'Pod shop/cart-1', message: 'missing' }],
    'fail-data-null': [
      {
        on: 'Pod shop/cart-1',
        message: 'keyMissing',
        fix: `kubectl patch configmap/cart-settings -n shop -p '{"data":{"log-level":"'<VALUE>'"}}'`,
      },
    ],
    'fail-key-named-constructor': [
      {
        on: 'Pod shop/cart-1',
        message: 'keyMissing',
        fix: `kubectl patch configmap/cart-settings -n shop -p '{"data":{"constructor":"'<VALUE>'"}}'`,
      },
    ],
    'fail-env-from': [{ on: 'Pod shop/cart-1', message: 'missing' }],
    'fail-volume': [{ on: 'Pod shop/cart-1', message: 'missing' }],
    'fail-volume-item': [
      {
        on: 'Pod shop/cart-1',
        message: 'keyMissing',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"volumes":[{"name":"settings","configMap":{"name":"cart-settings","items":[{"key":"loglevel","path":"level"}]}}]}}' -o json | kubectl replace --force -f -`,
      },
    ],
    'fail-projected-volume': [{ on: 'Pod shop/cart-1', message: 'missing' }],
    'fail-two-objects': [
      { on: 'Pod shop/cart-1', message: 'missing' },
      { on: 'Pod shop/cart-1', message: 'missing' },
    ],
    'fail-deleted-under-running-pod': [{ on: 'Pod shop/cart-1', message: 'missingAtNextStart' }],
    'fail-key-deleted-under-running-pod': [
      {
        on: 'Pod shop/cart-1',
        message: 'keyMissingAtNextStart',
        text: 'needs key log-level at its next start, but ConfigMap cart-settings does not have the key (environment variable LOG_LEVEL of container cart)',
      },
    ],
    'fail-init-container-done': [{ on: 'Pod shop/cart-1', message: 'missingAtNextStart' }],
    'fail-one-user-of-two-running': [
      {
        on: 'Pod shop/cart-1',
        message: 'missing',
        text: 'needs ConfigMap cart-settings, which does not exist (envFrom of container cart, envFrom of container metrics)',
      },
    ],
    'fail-pod-of-deployment': [{ on: 'Deployment shop/cart', message: 'missing' }],
    'fail-pod-of-cron-job': [{ on: 'CronJob shop/cart', message: 'missing' }],
    'fail-deployment-without-pods': [{ on: 'Deployment shop/cart', message: 'missing' }],
    'fail-deployment-at-zero': [{ on: 'Deployment shop/cart', message: 'missingAtNextStart' }],
    'fail-template-newer-than-pods': [
      {
        on: 'StatefulSet shop/cart',
        message: 'missingAtNextStart',
        text: 'needs ConfigMap cart-settings-v2 at its next start, but the ConfigMap does not exist (envFrom of container cart)',
      },
    ],
    'fail-optional-in-pods-only': [{ on: 'StatefulSet shop/cart', message: 'missingAtNextStart' }],
    'fail-pod-with-labels-only': [
      { on: 'DaemonSet shop/cart', message: 'missing' },
      { on: 'Pod shop/cart-by-hand', message: 'missing' },
    ],
    'fail-stateful-set': [{ on: 'StatefulSet shop/cart', message: 'missing' }],
    'fail-replica-set-without-owner': [{ on: 'ReplicaSet shop/cart', message: 'missing' }],
    'fail-job-between-tries': [{ on: 'Job shop/cart', message: 'missing' }],
    'fail-cron-job': [{ on: 'CronJob shop/cart', message: 'missing' }],
    'fail-configmap-key-typo': [
      {
        on: 'Deployment configmap-key-typo/cart',
        message: 'keyMissing',
        fix: `kubectl patch deployment/cart -n configmap-key-typo -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","env":[{"name":"GREETING","valueFrom":{"configMapKeyRef":{"name":"cart-settings","key":"GREETING"}}}]}]}}}}'`,
      },
    ],
    'fail-configmap-deleted': [{ on: 'Deployment configmap-deleted/cart', message: 'missing' }],
    'fail-configmap-deleted-under-pod': [
      { on: 'Deployment configmap-deleted-under-pod/cart', message: 'missingAtNextStart' },
    ],
    'fail-volume-after-reboot': [{ on: 'Pod shop/cart-1', message: 'missing' }],
    'fail-name-misspelt': [
      {
        on: 'Pod shop/cart-1',
        message: 'missing',
        fix: `kubectl get pod/cart-1 -n shop -o json | kubectl patch --local -f - -p '{"spec":{"nodeName":null,"ephemeralContainers":null,"volumes":[{"name":"settings","configMap":{"name":"cart-settings"}}]}}' -o json | kubectl replace --force -f -`,
      },
    ],
    'fail-addon-of-kubeadm': [
      {
        on: 'Pod kube-system/coredns-1',
        message: 'missing',
        fix: `kubectl --kubeconfig /etc/kubernetes/admin.conf get configmap kubeadm-config -n kube-system -o 'go-template={{.data.ClusterConfiguration}}{{"\\n---\\n"}}{"apiVersion":"kubeadm.k8s.io/v1beta4","kind":"InitConfiguration","localAPIEndpoint":{"advertiseAddress":"10.0.0.4","bindPort":6443},"nodeRegistration":{"name":"cp-1"}}' | kubeadm init phase addon coredns --config /dev/stdin`,
      },
    ],
  },
  notApplicable: [
    'na-finished-pod',
    'na-deleted-pod',
    'na-old-replica-set-at-zero',
    'na-completed-job',
    'na-failed-job',
    'na-suspended-job',
    'na-suspended-cron-job',
    'na-templates-not-included',
  ],
  inconclusive: ['inconclusive-no-template'],
  options: { 'na-templates-not-included': { includeTemplates: false } },
  healthyWithout: {
    '* **.(env[].valueFrom.configMapKeyRef)': noReference,
    '* **.(envFrom[].configMapRef)': noReference,
    'Pod spec.(initContainers[])': noReference,
    '* **.(volumes[].configMap)': noReference,
    'Pod spec.volumes[].(projected.sources[].configMap)': noReference,
    'Pod spec.volumes[].configMap.(items[])': 'a volume without items mounts all keys',
    '* **.volumes[].name': notMounted,
    '* **.(volumeMounts[].name)': notMounted,
  },
});

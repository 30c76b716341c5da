import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const pod = 'Pod shop/cart-1';
const unharmed = [{ on: pod, message: 'namedUnharmed' }] as const;
const noHost = 'arguments without a hostname need no DNS';

export default defineContract(check, {
  pass: [
    'pass-exists',
    'pass-not-services',
    'pass-bare-words',
    'pass-host-alias',
    'pass-search-domain-of-elsewhere',
    'pass-service-in-searched-namespace',
    'pass-pod-of-headless-service',
    'pass-pod-in-full',
    'pass-other-domain',
    'pass-external-name',
    'pass-log-of-existing-service',
    'pass-log-names-missing-host-once',
    'pass-log-names-missing-host-no-more',
    'pass-log-outside-of-sample',
    'pass-log-of-pod-behind-service',
    'pass-variables-without-service',
    'pass-log-of-node',
    'pass-log-of-own-name',
    'pass-log-long-line',
    'pass-restarted-hours-ago',
    'pass-not-started',
    'pass-log-is-gone',
    'pass-workload-with-pods',
  ],
  fail: {
    'fail-log-node-js': [
      {
        on: pod,
        message: 'unresolved',
        look: 'kubectl get services -n shop',
        text: 'container cart cannot resolve db-main, and there is no Service shop/db-main; that name exists in namespace data: Error: getaddrinfo ENOTFOUND db-main',
        evidence: ['namespace shop has Services mysql'],
      },
    ],
    'fail-log-of-alias': [
      {
        on: pod,
        message: 'external',
        fix: null,
        text: 'container cart cannot resolve db-main: Error: getaddrinfo ENOTFOUND db-main',
      },
    ],
    'fail-log-of-many-programs': Array.from({ length: 20 }, () => ({ on: pod, message: 'unresolved' as const })),
    'fail-previous-run': [{ on: pod, message: 'unresolved' }],
    'fail-second-container': [
      { on: pod, message: 'unresolved' },
      { on: pod, message: 'unresolved' },
    ],
    'fail-init-container-waits': [{ on: pod, message: 'unresolved' }],
    'fail-log-of-healthy-pod': [{ on: pod, message: 'unresolved' }],
    'fail-log-of-external-name': [
      { on: pod, message: 'external' },
      { on: pod, message: 'external' },
    ],
    'fail-log-of-netty': [
      { on: pod, message: 'external' },
      { on: pod, message: 'external' },
    ],
    'fail-external-name-in-log-of-healthy-pod': [
      {
        on: pod,
        message: 'externalUnharmed',
        text: 'container cart cannot resolve rates.example.com: Get "https://rates.example.com/": dial tcp: lookup rates.example.com: no such host',
      },
    ],
    'fail-variable': [
      { on: pod, message: 'namedUnharmed' },
      { on: pod, message: 'namedUnharmed' },
    ],
    'fail-arguments-of-healthy-pod': [
      {
        on: pod,
        message: 'namedUnharmed',
        text: 'container cart is configured to reach db-main, but there is no Service shop/db-main',
      },
    ],
    'fail-arguments-of-crashing-pod': [
      {
        on: pod,
        message: 'named',
        text: 'container cart is configured to reach db-main, but there is no Service shop/db-main',
      },
    ],
    'fail-flag-and-value': unharmed,
    'fail-url-in-script': unharmed,
    'fail-other-namespace': [
      {
        on: pod,
        message: 'namedUnharmed',
        text: 'container cart is configured to reach queue.shared, but there is no Service shared/queue',
      },
    ],
    'fail-namespace-gone': unharmed,
    'fail-pod-of-missing-service': unharmed,
    'fail-host-network-with-cluster-dns': unharmed,
    'fail-other-domain-of-cluster': unharmed,
    'fail-deployment-without-pods': [{ on: 'Deployment shop/cart', message: 'namedUnharmed' }],
    'fail-stateful-set': [{ on: 'StatefulSet shop/cart', message: 'namedUnharmed' }],
    'fail-daemon-set': [{ on: 'DaemonSet shop/cart', message: 'namedUnharmed' }],
    'fail-replica-set': [{ on: 'ReplicaSet shop/cart', message: 'namedUnharmed' }],
    'fail-job': [{ on: 'Job shop/cart', message: 'namedUnharmed' }],
    'fail-cron-job': [{ on: 'CronJob shop/cart', message: 'namedUnharmed' }],
    'fail-pod-not-workload': [{ on: 'StatefulSet shop/cart', message: 'namedUnharmed' }],
    'fail-backend-name-typo': [{ on: 'Deployment backend-name-typo/cart', message: 'unresolved' }],
    'fail-init-waits-for-absent-service': [{ on: 'Deployment init-waits-for-absent-service/cart', message: 'named' }],
    'fail-search-domains': [
      { on: pod, message: 'namedUnharmed' },
      { on: pod, message: 'namedUnharmed' },
    ],
    'fail-argument-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'namedUnharmed',
        fix: `kubectl patch deployment/cart -n shop -p '{"spec":{"template":{"spec":{"containers":[{"name":"cart","args":["--name=stok","http://stock:80/stok"]}]}}}}'`,
      },
    ],
    'fail-variable-misspelt': [
      {
        on: 'Deployment shop/cart',
        message: 'namedUnharmed',
        fix: 'kubectl set env deployment/cart -n shop -c cart STOCK_URL=<VALUE>',
      },
    ],
  },
  notApplicable: [
    'na-old-replica-set',
    'na-finished',
    'na-deleted',
    'na-dns-policy-none',
    'na-dns-of-node',
    'na-host-network',
    'na-pod-with-dns-of-node',
  ],
  inconclusive: ['inconclusive-log-not-recorded', 'inconclusive-no-container', 'inconclusive-no-state'],
  settings: { 'fail-other-domain-of-cluster': { clusterDomain: 'lab.example' } },
  healthyWithout: {
    'Service spec.type': 'without the type, the Service has its own ClusterIP',
    'Pod spec.containers[].args.**': noHost,
    'Deployment spec.template.spec.containers[].args.**': noHost,
    'StatefulSet spec.template.spec.containers[].args.**': noHost,
    'DaemonSet spec.template.spec.containers[].args.**': noHost,
    'ReplicaSet spec.template.spec.containers[].args.**': noHost,
    'Job spec.template.spec.containers[].args.**': noHost,
    'CronJob spec.jobTemplate.spec.template.spec.containers[].args.**': noHost,
    'Pod spec.containers[].command.**': noHost,
    'Pod spec.containers[].env': 'a Pod without environment variables has no hostname there',
    'Deployment spec.template.spec.containers[].env.**': noHost,
    'Pod spec.dnsPolicy': 'by default a Pod with hostNetwork uses the nameserver of its Node',
    'Pod status.**': 'no container has started, so none can have failed to resolve',
  },
});

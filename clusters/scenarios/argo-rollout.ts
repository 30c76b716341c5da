import type { BrokenCluster } from 'kubefault/testing';
import { applyAll, install, uninstall } from './real-controllers.ts';

/** A Rollout whose Pods serve an error rate. An update goes on only if the new Pods report no errors. */
export function rolloutWith({ namespace }: BrokenCluster, errorRate: number): readonly object[] {
  const labels = { app: 'cart' };
  const serve = `mkdir /www && echo '{"errors":${errorRate}}' > /www/rate.json && exec httpd -f -p 8080 -h /www`;
  const container = {
    name: 'cart',
    image: 'busybox:1.35.0',
    command: ['sh', '-c', serve],
    resources: { requests: { cpu: '10m', memory: '16Mi' } },
  };
  const web = { url: `http://cart-canary.${namespace}:8080/rate.json`, jsonPath: '{$.errors}' };
  const steps = [
    { setWeight: 50 },
    { pause: { duration: 5 } },
    { analysis: { templates: [{ templateName: 'errors' }] } },
  ];
  const apiVersion = 'argoproj.io/v1alpha1';
  return [
    {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'cart-canary' },
      spec: { selector: labels, ports: [{ port: 8080 }] },
    },
    {
      apiVersion,
      kind: 'AnalysisTemplate',
      metadata: { name: 'errors' },
      spec: { metrics: [{ name: 'error-rate', successCondition: 'result < 5', provider: { web } }] },
    },
    {
      apiVersion,
      kind: 'Rollout',
      metadata: { name: 'cart' },
      spec: {
        replicas: 2,
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { terminationGracePeriodSeconds: 1, containers: [container] } },
        strategy: { canary: { canaryService: 'cart-canary', steps } },
      },
    },
  ];
}

/** Has the controller rolled out the present generation? */
export async function isRolledOut({ kubectl }: BrokenCluster): Promise<boolean> {
  const { metadata, status } = JSON.parse(await kubectl(['get', 'rollout/cart', '-o', 'json']));
  return status?.phase === 'Healthy' && status.observedGeneration === String(metadata.generation);
}

export async function startRollout(cluster: BrokenCluster): Promise<void> {
  await install(cluster, 'argo-rollouts', ['--leader-elect=false', '--loglevel=warn']);
  await applyAll(cluster, rolloutWith(cluster, 0));
  await cluster.eventually('a healthy Rollout', () => isRolledOut(cluster));
}

export async function removeRollout(cluster: BrokenCluster): Promise<void> {
  await cluster.kubectl(['delete', 'service/cart-canary']);
  await uninstall(cluster, 'argo-rollouts');
}

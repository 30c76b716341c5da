import type { BrokenCluster } from 'kubefault/testing';

type Controller = 'argo-rollouts' | 'karpenter' | 'source-controller';

/** clusters/controllers/build.sh builds these images. */
export const imageOf = (controller: Controller): string => `localhost/kubefault/${controller}:1`;

export const applyAll = ({ kubectl }: BrokenCluster, items: readonly object[]): Promise<string> =>
  kubectl(['apply', '-f', '-'], JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));

/** Runs kubectl with the CustomResourceDefinitions in the image of a controller. */
const withDefinitions = ({ onNode }: BrokenCluster, controller: Controller, verb: string): Promise<string> =>
  onNode(
    'control-plane',
    `set -e
     folder=/var/tmp/${controller}
     [ -d $folder ] || { mkdir $folder && ctr --namespace k8s.io images mount ${imageOf(controller)} $folder; }
     kubectl --kubeconfig /etc/kubernetes/admin.conf ${verb} -f $folder/definitions`,
  );

/** Starts a controller in the namespace of the scenario, with its CustomResourceDefinitions and all permissions. */
export async function install(cluster: BrokenCluster, name: Controller, args: readonly string[]): Promise<void> {
  const { kubectl, namespace } = cluster;
  await withDefinitions(cluster, name, 'apply --server-side');
  await withDefinitions(cluster, name, 'wait --for=condition=Established');
  const env = ['SYSTEM_NAMESPACE', 'RUNTIME_NAMESPACE'].map(variable => ({ name: variable, value: namespace }));
  const container = {
    name,
    image: imageOf(name),
    imagePullPolicy: 'Never',
    args,
    env,
    resources: { requests: { cpu: '10m', memory: '64Mi' } },
  };
  const labels = { app: name };
  await applyAll(cluster, [
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name } },
    {
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind: 'ClusterRoleBinding',
      metadata: { name },
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ kind: 'ServiceAccount', namespace, name }],
    },
    {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name },
      spec: {
        selector: { matchLabels: labels },
        template: { metadata: { labels }, spec: { serviceAccountName: name, containers: [container] } },
      },
    },
  ]);
  await kubectl(['rollout', 'status', `deployment/${name}`, '--timeout=180s']);
}

/** Removes a controller. The definitions go first, because the controller has to remove the finalizers of their objects. */
export async function uninstall(cluster: BrokenCluster, name: Controller): Promise<void> {
  await withDefinitions(cluster, name, 'delete');
  await cluster.kubectl(['delete', `deployment/${name}`, `clusterrolebinding/${name}`, '--cascade=foreground']);
}

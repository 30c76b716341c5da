import { type AddOn, byReady } from '../sheet.ts';

const common = { group: 'karpenter.sh', clusterScoped: true, operator: ['karpenter'] };
const ofClass = {
  ...common,
  ...byReady('degraded'),
  repair:
    'Correct the selector, the role or the permission that the condition names. Until then, Karpenter adds no Node of this class.',
};

export const karpenter: AddOn = {
  name: 'Karpenter',
  reference: 'https://karpenter.sh/docs/concepts/',
  sheets: [
    // The existing Nodes stay. If a Pod waits for a Node, the finding on the Pod blocks.
    {
      ...common,
      kind: 'NodePool',
      // Early releases of v1beta1 write no conditions.
      normal: ['apiVersion=karpenter.sh/v1beta1 and !status.conditions'],
      degraded: [
        'NodeClassReady=False',
        'ValidationSucceeded=False',
        'Ready=False',
        'NodeRegistrationHealthy=False',
        'Ready!=True for 15m',
      ],
      healthy: ['Ready=True'],
      needs: ['EC2NodeClass spec.template.spec.nodeClassRef'],
      nodeTemplate: 'spec.template',
      repair: 'Correct the NodeClass or the requirements of the NodePool. Until then, Karpenter adds no Node.',
    },
    // Karpenter deletes a NodeClaim whose Node has not registered after 15 minutes.
    {
      ...common,
      kind: 'NodeClaim',
      degraded: [
        'Launched=False',
        'Launched=Unknown and Launched.reason!=AwaitingReconciliation',
        'Registered=False and Registered.reason=MultipleNodesFound',
        'Registered!=True for 10m',
        'Initialized!=True for 15m',
        'Ready!=True for 15m',
      ],
      healthy: ['Ready=True'],
      needs: ['EC2NodeClass spec.nodeClassRef', 'Node status.nodeName'],
      nodeTemplate: '',
      repair:
        'If the machine was not launched, correct the quota or the permission at the cloud. If the Node has not registered, read the log of its kubelet.',
    },
    { ...ofClass, group: 'karpenter.k8s.aws', kind: 'EC2NodeClass' },
    { ...ofClass, group: 'karpenter.azure.com', kind: 'AKSNodeClass' },
    // EKS Auto Mode runs Karpenter outside the cluster.
    { ...ofClass, group: 'eks.amazonaws.com', kind: 'NodeClass' },
  ],
};

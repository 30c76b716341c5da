import type { Capability } from '../resources/capability.ts';

/** The namespaces in which a run starts Pods, and what these Pods may do there. */
export const ownNamespaces = {
  /** Pods that test the network. */
  'kubefault-probes': 'restricted',
  /** Privileged Pods that read the machines of Nodes. */
  'kubefault-node-access': 'privileged',
} as const;

export type OwnNamespace = keyof typeof ownNamespaces;

/** A permission that a role must grant to read a document. */
export interface Permission {
  /** The API group. The core group is `''`. */
  readonly group: string;
  /** The plural of the resource, with the subresource: `pods/log`. Or a path of the API server: `/metrics`. */
  readonly resource: string;
  readonly verb: 'get' | 'list' | 'create';
  /** A second verb on the same resource. Kubernetes v1.35 asks for two verbs before it runs a command. */
  readonly secondVerb?: 'create' | 'delete';
  /** True if the objects have no namespace. Only a ClusterRole can then grant the permission. */
  readonly clusterScoped?: true;
  /** The only namespace in which the permission is needed. Undefined: all namespaces. */
  readonly onlyIn?: 'kube-system' | OwnNamespace;
  /** The permission is needed only if the run has this capability. */
  readonly ifAllowed?: Capability;
}

/** Is this a path of the API server, such as `/metrics`, and no resource? */
export const isPath = (resource: string): boolean => resource.startsWith('/');

/** The permissions to start Pods in such a namespace, and to talk to them. */
export const podPermissions = (onlyIn: OwnNamespace): readonly Permission[] => [
  { group: '', resource: 'pods', verb: 'list', secondVerb: 'create', onlyIn },
  { group: '', resource: 'pods/attach', verb: 'get', secondVerb: 'create', onlyIn },
  { group: 'batch', resource: 'jobs', verb: 'create', secondVerb: 'delete', onlyIn },
];

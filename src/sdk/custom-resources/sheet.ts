import type { Duration } from '../../text/duration.ts';

/**
 * Says when the objects of a custom kind work, and how they are linked to other objects. docs/custom-resources.md
 * explains how rules and links are written.
 */
export interface Sheet {
  /** The API group. `*.example.com` stands for all groups with this ending. */
  readonly group: string;
  /** Undefined: all kinds of the group. */
  readonly kind?: string;
  /** The name in URLs, if English does not form it from the kind. Only `kubefault rbac` needs it. */
  readonly plural?: string;
  /** True if the objects have no namespace. Links to the kind and `kubefault rbac` need it. */
  readonly clusterScoped?: boolean;
  /** True if runs do not list the objects. */
  readonly ignore?: boolean;
  /** Rules for states that are meant, such as a pause: `spec.suspend=true`. */
  readonly normal?: readonly string[];
  /** Rules for states in which the service is down, or the wanted version is not live: `Ready=False`. */
  readonly down?: readonly string[];
  /** Rules for problems that do not block: `Synced=False`. */
  readonly degraded?: readonly string[];
  /** Rules for the state in which an object works. With these rules, an object without a status is a finding. */
  readonly healthy?: readonly string[];
  /** True if an `observedGeneration` that stays behind means that the wanted version is not live. */
  readonly deploys?: boolean;
  /** Links to objects whose failure can explain a problem: `Issuer spec.issuerRef`. */
  readonly needs?: readonly string[];
  /** Links to objects that the controller creates for the object: `Secret spec.secretName`. */
  readonly produces?: readonly string[];
  /** Links to the objects whose health the object sums up. Owned objects need no link. */
  readonly parts?: readonly string[];
  /** A label of the workloads and Pods that are parts. Its value is the name of the object. */
  readonly partsLabel?: string;
  /** Rules for the problems that a part can explain. Undefined: all problems. */
  readonly partsIf?: readonly string[];
  /** Names of the Deployment or StatefulSet that reconciles the objects, or values of its label `app.kubernetes.io/name`. */
  readonly operator?: readonly string[];
  /** What to do about a problem, in sentences. */
  readonly repair?: string;
}

/** A sheet that comes with kubefault. */
export interface BuiltinSheet extends Sheet {
  /** The version of kubefault that began to examine the kind. Default: `0.2.0`. */
  readonly addedIn?: string;
  /** The path of the template from which an autoscaler creates Nodes. `''`: the object itself. */
  readonly nodeTemplate?: string;
}

/** The sheets of one add-on. */
export interface AddOn {
  readonly name: string;
  /** The documentation or the API types from which the states are taken. */
  readonly reference: `https://${string}`;
  readonly sheets: readonly BuiltinSheet[];
}

/** Gives all these kinds the same sheet. Kinds that begin with `Cluster` and another word have no namespace. */
export const sheetsFor = (kinds: readonly string[], sheet: BuiltinSheet): readonly BuiltinSheet[] =>
  kinds.map(kind => ({ ...(/^Cluster[A-Z]/.test(kind) && { clusterScoped: true }), ...sheet, kind }));

/** The rules for a controller that writes the condition Ready. Ready is Unknown while the controller works. */
export const byReady = (
  list: 'down' | 'degraded',
  deadline: Duration = '15m',
): Pick<Sheet, 'down' | 'degraded' | 'healthy'> => ({
  [list]: ['Ready=False', `Ready!=True for ${deadline}`],
  healthy: ['Ready=True'],
});

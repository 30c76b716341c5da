import { defineResource, type KubeObject } from 'kubefault/resources';
import { excerpt, latest, type Ref } from 'kubefault/sdk';

interface Condition {
  readonly type?: string | undefined;
  readonly status?: string | undefined;
  readonly reason?: string | undefined;
  readonly message?: string | undefined;
  readonly lastTransitionTime?: string | undefined;
}

/** The fields in which some add-ons report whether an object works. No object has all of these fields. */
export interface Conditioned {
  readonly spec?: { readonly suspend?: boolean };
  readonly status?: {
    readonly observedGeneration?: number;
    readonly conditions?: readonly Condition[];
    /** Application: the health of its objects, the last attempt to apply them, and the objects. */
    readonly health?: { readonly status?: string; readonly message?: string; readonly lastTransitionTime?: string };
    readonly operationState?: { readonly phase?: string; readonly message?: string; readonly finishedAt?: string };
    readonly resources?: readonly { readonly kind?: string; readonly namespace?: string; readonly name?: string }[];
    /** Kustomization: the ids of its objects, such as `shop_cart_apps_Deployment`. */
    readonly inventory?: { readonly entries?: readonly { readonly id?: string }[] };
  };
}

/** Declares a custom resource. `drops` leaves out large fields, which can contain passwords. */
const custom = <const Kind extends string>(apiVersion: string, kind: Kind, drops: readonly string[] = []) =>
  defineResource<KubeObject<Kind, Conditioned>>()({
    id: `${apiVersion}/${kind}`,
    plural: `${kind.toLowerCase()}s`,
    namespaced: true,
    custom: true,
    drops,
  });

const Application = custom('argoproj.io/v1alpha1', 'Application', [
  'spec.source',
  'spec.sources',
  'operation',
  'status.history',
  'status.sync',
  'status.operationState.operation',
  'status.operationState.syncResult',
]);

export const addOns = [
  Application,
  custom('kustomize.toolkit.fluxcd.io/v1', 'Kustomization'),
  custom('helm.toolkit.fluxcd.io/v2', 'HelmRelease', ['spec.values', 'status.history']),
  custom('cert-manager.io/v1', 'Certificate'),
  custom('gateway.networking.k8s.io/v1', 'Gateway'),
] as const;

export type AddOnObject = KubeObject<string, Conditioned>;

/** Conditions that are True as long as an object works. Other types, such as `Issuing`, can be True or False. */
const healthyIfTrue = ['Ready', 'Accepted', 'Programmed'];

export interface Problem {
  /** `Ready is False: DoesNotExist: Secret shop/tls does not exist` */
  readonly text: string;
  /** RFC 3339 */
  readonly since: string | undefined;
}

const describe = (...parts: readonly (string | undefined)[]): string => excerpt(parts.filter(part => part).join(': '));

/** The problems that the status of an object names. */
export function problemsOf(object: AddOnObject): readonly Problem[] {
  const { metadata, status } = object;
  const failing = (status?.conditions ?? [])
    .filter(({ type = '', status }) => healthyIfTrue.includes(type) && status !== 'True')
    .map(({ type, status, reason, message, lastTransitionTime }) => ({
      text: describe(`${type} is ${status}`, reason, message),
      // The schema of a Gateway gives its first conditions the year 1970.
      since: latest([lastTransitionTime, metadata.creationTimestamp].flatMap(time => time ?? [])),
    }));
  const { health, operationState: sync } = status ?? {};
  if (health?.status === 'Degraded')
    failing.push({ text: describe('its health is Degraded', health.message), since: health.lastTransitionTime });
  if (sync?.phase === 'Failed' || sync?.phase === 'Error')
    failing.push({ text: describe('its last sync failed', sync.message), since: sync.finishedAt });
  return failing;
}

/** The objects that an Application or a Kustomization has created. */
export const partsOf = ({ status }: AddOnObject): readonly Ref[] => [
  ...(status?.resources ?? []).flatMap(({ kind, namespace, name }) =>
    kind && name ? [{ kind, namespace, name }] : [],
  ),
  ...(status?.inventory?.entries ?? []).flatMap(({ id = '' }) => {
    const [namespace, name, , kind] = id.split('_');
    return kind && name ? [{ kind, namespace, name }] : [];
  }),
];

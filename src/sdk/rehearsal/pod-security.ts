/** https://kubernetes.io/docs/concepts/security/pod-security-standards/ */
import type { Pod } from '../../resources/index.ts';
import type { Container } from '../pods.ts';
import { minorVersion } from '../versions.ts';
import type { PodSpec } from '../workloads.ts';

type ContextOfContainer = NonNullable<Container['securityContext']>;

interface Examined {
  readonly spec: PodSpec;
  readonly annotations: Readonly<Record<string, string>>;
  readonly containers: readonly Container[];
  /** The securityContext of each container. */
  readonly own: readonly ContextOfContainer[];
  /** The same, and the securityContext of the Pod. */
  readonly all: readonly ContextOfContainer[];
  /** The securityContext of each container, completed from the Pod. */
  readonly effective: readonly ContextOfContainer[];
}

/** A field of the Pod, whether the Pod breaks its rule, and the first minor version with the rule. */
type Control = readonly [field: string, isBroken: (pod: Examined) => boolean, since?: number];

const words = (text: string): readonly (string | undefined)[] => text.split(' ');
const defaultCapabilities = words(
  'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE SETFCAP SETGID SETPCAP SETUID SYS_CHROOT',
);
const safeSysctls =
  /^(kernel\.shm_rmid_forced|net\.ipv4\.(ip_local_(port_range|reserved_ports)|ip_unprivileged_port_start|ping_group_range|tcp_(syncookies|fin_timeout|keepalive_(time|intvl|probes)|[rw]mem)))$/;
const volumeFields = words(
  'name configMap csi downwardAPI emptyDir ephemeral image persistentVolumeClaim projected secret',
);
const addsOnly = (allowed: readonly (string | undefined)[], { capabilities }: ContextOfContainer): boolean =>
  (capabilities?.add ?? []).every(name => allowed.includes(name));
const hasUserNamespace = ({ spec }: Examined): boolean => spec.hostUsers === false;

const baseline: readonly Control[] = [
  ['host namespaces', ({ spec }) => Boolean(spec.hostNetwork || spec.hostPID || spec.hostIPC)],
  ['privileged', ({ own }) => own.some(({ privileged }) => privileged)],
  ['hostProcess', ({ all }) => all.some(({ windowsOptions }) => windowsOptions?.hostProcess)],
  ['capabilities', ({ own }) => !own.every(context => addsOnly(defaultCapabilities, context))],
  ['hostPath volumes', ({ spec }) => (spec.volumes ?? []).some(({ hostPath }) => hostPath)],
  ['hostPort', ({ containers }) => containers.some(({ ports = [] }) => ports.some(({ hostPort }) => hostPort))],
  [
    'appArmorProfile',
    ({ all, annotations }) =>
      all.some(({ appArmorProfile }) => appArmorProfile?.type === 'Unconfined') ||
      Object.keys(annotations).some(key => key.startsWith('container.apparmor.') && annotations[key] === 'unconfined'),
  ],
  [
    'seLinuxOptions',
    ({ all }) =>
      all.some(
        ({ seLinuxOptions: { type, user, role } = {} }) =>
          user || role || (type && !/^container_((init|kvm|engine)_)?t$/.test(type)),
      ),
  ],
  ['procMount', pod => !hasUserNamespace(pod) && pod.own.some(({ procMount = 'Default' }) => procMount !== 'Default')],
  ['seccompProfile', ({ all }) => all.some(({ seccompProfile }) => seccompProfile?.type === 'Unconfined')],
  ['sysctls', ({ spec }) => (spec.securityContext?.sysctls ?? []).some(({ name = '' }) => !safeSysctls.test(name))],
];

const restricted: readonly Control[] = [
  [
    'volume types',
    ({ spec }) => (spec.volumes ?? []).some(volume => Object.keys(volume).some(key => !volumeFields.includes(key))),
  ],
  [
    'runAsNonRoot',
    pod =>
      !hasUserNamespace(pod) &&
      (pod.all.some(({ runAsNonRoot }) => runAsNonRoot === false) ||
        pod.effective.some(({ runAsNonRoot }) => !runAsNonRoot)),
  ],
  ['runAsUser', pod => !hasUserNamespace(pod) && pod.all.some(({ runAsUser }) => runAsUser === 0), 23],
];

const restrictedOnLinux: readonly Control[] = [
  ['allowPrivilegeEscalation', ({ own }) => own.some(context => context.allowPrivilegeEscalation !== false), 8],
  ['seccompProfile', ({ effective }) => effective.some(({ seccompProfile }) => !seccompProfile), 19],
  [
    'capabilities',
    ({ own }) =>
      !own.every(context => context.capabilities?.drop?.includes('ALL') && addsOnly(['NET_BIND_SERVICE'], context)),
    22,
  ],
];

/** The fields with which a Pod violates a level. The API server treats an unknown level as `restricted`. */
export function violationsOf({ metadata, spec = {} }: Pod, level: string, version = 'latest'): readonly string[] {
  const containers = [...(spec.initContainers ?? []), ...(spec.containers ?? [])];
  const own = containers.map(({ securityContext = {} }) => securityContext);
  const ofPod: ContextOfContainer = spec.securityContext ?? {};
  const effective = own.map(context => ({ ...ofPod, ...context }));
  const pod = { spec, annotations: metadata.annotations ?? {}, containers, own, all: [ofPod, ...own], effective };
  const stricter = [...restricted, ...(spec.os?.name === 'windows' ? [] : restrictedOnLinux)];
  const minor = minorVersion(version) ?? Infinity;
  const controls = [...baseline, ...(level === 'baseline' ? [] : stricter)];
  return [
    ...new Set(controls.filter(([, isBroken, since = 0]) => minor >= since && isBroken(pod)).map(([field]) => field)),
  ];
}

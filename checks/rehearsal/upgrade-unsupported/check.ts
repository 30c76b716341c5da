import { Cluster, ConfigMap, PersistentVolume, Pod } from 'kubefault/resources';
import {
  componentOf,
  defineCheck,
  describe,
  groupBy,
  ifSeen,
  isLive,
  isStaticPod,
  joinSome,
  lastKnownMinor,
  minorVersion,
  type Ref,
  removedApis,
  toRef,
} from 'kubefault/sdk';
import { enabledApisOf, gateFiles, namedObjectsOf, refusedGatesOf, removedVolumeTypeOf, skewOf } from './facts.ts';

export default defineCheck({
  version: 1,
  title: 'No volume, feature gate or component of the cluster is unsupported in the target version',
  severity: 'high',
  profile: 'rehearsal',
  addedIn: '0.2.0',
  reference: 'https://kubernetes.io/docs/reference/using-api/deprecation-guide/',
  subject: Cluster,
  reads: [Pod, PersistentVolume, ConfigMap],
  keeps: ['ConfigMap kube-system/kubelet-config data.kubelet', 'ConfigMap kube-system/kube-proxy data["config.conf"]'],
  messages: {
    volumeType: {
      text: 'uses the volume type {type}, which the kubelet does not mount from v1.{since} on',
      repair: 'Replace the {type} volume by {successor} before the upgrade.',
    },
    gate: {
      text: 'sets the feature gate {gate}, with which {component} does not start from v1.{since} on',
      repair: 'Remove {gate} from featureGates in this ConfigMap before the upgrade.',
    },
    runtimeConfig: {
      text: 'enables the API {api} with --runtime-config, and v1.{since} no longer serves this API',
      repair: 'Migrate the clients of {api}, and remove the API from --runtime-config.',
    },
    staticPodReference: {
      text: 'is a static Pod that names {objects}, and the kubelet refuses such a Pod from v1.34 on',
      repair: 'Use files of the Node in the manifest, or run the Pod by a DaemonSet.',
    },
    skew: {
      text: 'runs {component} v1.{minor}, which is too old for API server {target}',
      repair: 'Upgrade {component} to v1.{needed} or newer before the API server.',
    },
  },

  examine({ version }, { cannotTell, get, list, report, settings: { targetVersion }, show, skip }) {
    if (targetVersion === undefined) return skip('has no upgrade to rehearse');
    const [current, target] = [minorVersion(version), minorVersion(targetVersion)];
    if (current === undefined || target === undefined)
      return cannotTell('the current or the target version is unknown');
    if (target > lastKnownMinor)
      cannotTell(
        `this kubefault knows what Kubernetes removes up to v1.${lastKnownMinor}, and the target is ${targetVersion}`,
      );
    const isAhead = (since: number): boolean => since > current && since <= target;

    const pods = ifSeen(() => list(Pod).filter(isLive)) ?? [];
    const sources = [
      ...(ifSeen(() => list(PersistentVolume)) ?? []).filter(({ status }) => status?.phase !== 'Released'),
      ...pods,
    ];
    for (const object of sources) {
      const volumes = object.kind === 'Pod' ? (object.spec?.volumes ?? []) : [object.spec ?? {}];
      const removed = volumes.map(removedVolumeTypeOf).find(found => found && isAhead(found.since));
      if (removed) report('volumeType', removed, { on: toRef(object) });
    }

    for (const { component, name, key } of gateFiles) {
      const on: Ref = { kind: 'ConfigMap', namespace: 'kube-system', name };
      for (const { gate, since } of ifSeen(() => refusedGatesOf(get(ConfigMap, on)?.data?.[key])) ?? [])
        if (isAhead(since))
          report('gate', { gate, since, component }, { on, key: gate, repair: () => ({ look: describe(on) }) });
    }

    for (const pod of pods) {
      if (pod.metadata.namespace !== 'kube-system' && !isStaticPod(pod)) continue;
      const on = toRef(pod);
      const skew = skewOf(pod, target);
      if (skew) report('skew', { ...skew, target: targetVersion }, { on, key: skew.component });
      const objects = isStaticPod(pod) && isAhead(34) ? namedObjectsOf(pod) : [];
      if (objects.length > 0) report('staticPodReference', { objects: joinSome(objects, 3) }, { on });
      for (const { api, since } of componentOf(pod) === 'kube-apiserver' ? enabledApisOf(pod) : [])
        if (isAhead(since)) report('runtimeConfig', { api, since }, { on, key: api });
    }

    const betas = [...removedApis]
      .filter(([api, since]) => isAhead(since) && !api.includes('alpha'))
      .map(([api]) => api);
    const byVersion = groupBy(betas, api => api.slice(0, api.lastIndexOf('/')));
    const apis = [...byVersion].map(
      ([api, kinds]) => `${api} (${kinds.map(kind => kind.slice(api.length + 1)).join(', ')})`,
    );
    show({
      notes: [
        ...(apis.length > 0
          ? [`Search your manifests and charts for APIs that the upgrade removes: ${apis.join(', ')}.`]
          : []),
        `Not known: whether add-ons support ${targetVersion}.`,
      ],
    });
  },
});

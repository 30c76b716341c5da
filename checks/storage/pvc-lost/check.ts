import { PersistentVolume, PersistentVolumeClaim, Pod } from 'kubefault/resources';
import { claimUsers, command, defineCheck, ifSeen, lastWritten, rebindVolume, toRef } from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'No PersistentVolumeClaim is Lost or misbound',
  severity: 'high',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/persistent-volumes/#binding',
  subject: PersistentVolumeClaim,
  ignores: ['being-deleted'],
  reads: [PersistentVolume],
  enriches: [Pod],
  // A claim can be bound after the volumes were read, and before the claims are read.
  grace: '1m',
  messages: { lost: 'has lost its PersistentVolume: {why}' },
  repair:
    'Recreate PersistentVolume {volume} with the same disk, and with this PersistentVolumeClaim in claimRef. Or restore a backup into a new PersistentVolumeClaim.',
  causedBy: { 'maintenance/etcd-revision-regression': 'cluster-wide' },

  examine(claim, { cannotTell, get, report, skip }) {
    const { phase } = claim.status ?? {};
    if (phase === undefined) return cannotTell('its phase is not reported');
    if (phase !== 'Bound' && phase !== 'Lost') return skip('was never Bound');
    const { volumeName: name } = claim.spec ?? {};
    // If the PersistentVolume cannot be read, only the phase shows the problem.
    const byPhase = phase === 'Lost' ? 'its phase is Lost' : undefined;
    const why = name ? ifSeen(() => problemOf(claim, get(PersistentVolume, { name })), byPhase) : 'volumeName is empty';
    if (!why && phase === 'Bound') return;
    const data = { volume: name || 'NAME', why: why ?? `its phase is Lost, although ${name} exists` };
    report('lost', data, {
      since: lastWritten(claim.metadata, 'status'),
      repair: () =>
        rebindVolume(claim, [get(PersistentVolume, { name: name ?? '' }) ?? []].flat()) ?? {
          look: command`kubectl get pv`,
        },
      related: ({ derive }) => derive(claimUsers).of(claim).slice(0, 20).map(toRef),
    });
  },
});

/** Why a volume does not belong to a claim. Undefined: it does, or it has no claimRef and will be bound again. */
function problemOf(
  { metadata, spec }: PersistentVolumeClaim,
  volume: PersistentVolume | undefined,
): string | undefined {
  if (!volume) return `${spec?.volumeName} does not exist`;
  const { claimRef } = volume.spec ?? {};
  if (!claimRef) return undefined;
  const { namespace, name, uid } = claimRef;
  if (namespace !== metadata.namespace || name !== metadata.name)
    return `${spec?.volumeName} is bound to PersistentVolumeClaim ${namespace}/${name}`;
  return uid && metadata.uid && uid !== metadata.uid
    ? `${spec?.volumeName} is bound to an earlier PersistentVolumeClaim of the same name`
    : undefined;
}

import { PersistentVolumeClaim, Pod, StorageClass } from 'kubefault/resources';
import {
  claimUsers,
  command,
  defineCheck,
  input,
  isBeingDeleted,
  type Reader,
  type Repair,
  storageClassOf,
  toRef,
} from 'kubefault/sdk';

export default defineCheck({
  version: 1,
  title: 'Every PersistentVolumeClaim without a class gets the only default StorageClass',
  severity: 'medium',
  profile: 'platform',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/storage/storage-classes/#default-storageclass',
  subject: [StorageClass, PersistentVolumeClaim],
  ignores: ['being-deleted'],
  reads: [Pod],
  // A claim without a class can also be bound to an existing volume without a class. That takes seconds.
  grace: '1m',
  messages: {
    noDefault: {
      text: 'has no storageClassName, and there is no default StorageClass',
      severity: 'high',
      repair: 'Mark a StorageClass as the default. The claim then gets this class.',
    },
    noDefaultUnused: {
      text: 'has no storageClassName, and there is no default StorageClass. No Pod uses it yet',
      repair: 'Mark a StorageClass as the default. The claim then gets this class.',
    },
    overruled: {
      text: 'is marked as default, but PersistentVolumeClaims get {winner}, which is also a default StorageClass',
      severity: 'low',
      repair: 'Leave the annotation is-default-class on only one StorageClass.',
    },
  },

  examine(subject, { derive, report, skip }) {
    const [winner] = derive(defaultClasses);
    if (subject.kind === 'StorageClass') {
      if (!isDefault(subject)) return skip('is not the default');
      if (!winner || winner.metadata.name === subject.metadata.name) return;
      const { name, creationTimestamp: since } = winner.metadata;
      return report(
        'overruled',
        { winner: name },
        { since, related: [toRef(winner)], repair: () => unmark(subject, name) },
      );
    }
    const { phase = 'Pending' } = subject.status ?? {};
    if (phase !== 'Pending') return skip(`is ${phase}`);
    if (storageClassOf(subject) !== undefined) return skip('has a storageClassName');
    if (subject.spec?.volumeName) return skip('has a volumeName');
    if (winner) return;
    report(
      'noDefault',
      {},
      {
        since: subject.metadata.creationTimestamp,
        repair: ({ list }) => markOnly(list(StorageClass)),
        instead: () => (derive(claimUsers).of(subject).length > 0 ? undefined : ['noDefaultUnused', {}]),
      },
    );
  },
});

const mark = 'storageclass.kubernetes.io/is-default-class';

const marksOf = ({ metadata: { annotations = {} } }: StorageClass): readonly string[] =>
  [mark, 'storageclass.beta.kubernetes.io/is-default-class'].filter(key => annotations[key] === 'true');

const isDefault = (storageClass: StorageClass): boolean => marksOf(storageClass).length > 0;

/** Claims get the same class as before. */
const unmark = (overruled: StorageClass, winner: string): Repair => ({
  fix: command`kubectl annotate ${overruled} ${marksOf(overruled).map(key => `${key}=false`)} --overwrite`,
  advice: `If ${winner} should not be the default, unmark ${winner} instead.`,
});

/** If there are several classes, a person has to choose. */
const markOnly = ([first, another]: readonly StorageClass[]): Repair =>
  first
    ? {
        fix: command`kubectl annotate storageclass ${another ? input('NAME') : first.metadata.name} ${mark}=true --overwrite`,
        warning: 'All claims without a storageClassName get this class.',
      }
    : { advice: 'Install a provisioner, and mark its StorageClass as the default.' };

/**
 * A fact for `derive`: the default classes. Claims without a class get the first: the newest, or the first by name.
 * https://kubernetes.io/docs/concepts/storage/storage-classes/#default-storageclass
 */
const defaultClasses = ({ list }: Reader<typeof StorageClass>): readonly StorageClass[] =>
  list(StorageClass)
    .filter(storageClass => isDefault(storageClass) && !isBeingDeleted(storageClass))
    .toSorted(
      ({ metadata: a }, { metadata: b }) =>
        Date.parse(b.creationTimestamp ?? '') - Date.parse(a.creationTimestamp ?? '') || (a.name < b.name ? -1 : 1),
    );

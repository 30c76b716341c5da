import { PersistentVolume, type PersistentVolumeClaim, StorageClass } from 'kubefault/resources';
import {
  type Command,
  command,
  misspelt,
  type Reader,
  type Repair,
  rebindVolume,
  recreateClaim,
  storageClassOf,
} from 'kubefault/sdk';

export const showClasses: Command = command`kubectl get storageclasses`;

const oldAnnotation = 'volume.beta.kubernetes.io/storage-class';

/** Gives the claim its retained volume, the class with a similar name, or the class that other claims get. */
export function repairOf(
  claim: PersistentVolumeClaim,
  missing: string,
  { list }: Pick<Reader<typeof PersistentVolume | typeof StorageClass>, 'list'>,
): Repair {
  const volumes = list(PersistentVolume).filter(volume => storageClassOf(volume) === missing);
  // If volumes have the class, its name is right: the class was deleted, or its volumes are made by hand.
  if (volumes.length > 0 || claim.spec?.volumeName) return rebindVolume(claim, volumes) ?? { look: showClasses };
  const classes = list(StorageClass).map(({ metadata }) => metadata);
  const defaults = classes.filter(
    ({ annotations }) => annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true',
  );
  const [usual, another] = defaults.length > 0 ? defaults : classes;
  const name =
    misspelt(
      missing,
      classes.map(({ name }) => name),
    ) ?? (another ? undefined : usual?.name);
  if (name === undefined) return { look: showClasses };
  const metadata = claim.metadata.annotations?.[oldAnnotation] ? { annotations: { [oldAnnotation]: null } } : undefined;
  return {
    ...recreateClaim(
      claim,
      { metadata, spec: { storageClassName: name } },
      `The claim gets an empty volume of class ${name}.`,
    ),
    advice: 'Also correct the class in the manifest or the volumeClaimTemplate that the claim comes from.',
  };
}

import { type Deployment, Service } from 'kubefault/resources';
import { matches, type Reader } from 'kubefault/sdk';

/** Do old Pods hold something that new Pods need, such as a PersistentVolumeClaim or a hostPort? */
export function needsRecreate({ spec }: Deployment): boolean {
  const { containers = [], hostNetwork, volumes = [] } = spec?.template?.spec ?? {};
  const hasClaim = volumes.some(({ persistentVolumeClaim }) => persistentVolumeClaim);
  return hasClaim || hostNetwork === true || containers.some(({ ports }) => ports?.some(({ hostPort }) => hostPort));
}

/** The Services that select the Pods of a Deployment. */
export function servicesOf(
  { metadata, spec }: Deployment,
  { list }: Pick<Reader<typeof Service>, 'list'>,
): readonly Service[] {
  const labels = spec?.template?.metadata?.labels;
  return list(Service, { namespace: metadata.namespace }).filter(service => {
    const matchLabels = service.spec?.selector ?? {};
    return Object.keys(matchLabels).length > 0 && matches({ matchLabels }, labels);
  });
}

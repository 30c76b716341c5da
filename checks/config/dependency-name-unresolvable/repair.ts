import { type Pod, Service } from 'kubefault/resources';
import {
  command,
  correctAddress,
  misspelt,
  type PodController,
  type Reader,
  type Ref,
  type Repair,
} from 'kubefault/sdk';

/** A Service of the same name in another namespace can belong to another stage. So only a misspelt name gets a command. */
export function repairOf(
  object: Pod | PodController,
  container: string,
  host: string,
  { namespace = '', name }: Ref,
  { list }: Pick<Reader<typeof Service>, 'list'>,
): Repair {
  const look = command`kubectl get services -n ${namespace}`;
  const right = misspelt(
    name,
    list(Service, { namespace }).map(({ metadata }) => metadata.name),
  );
  if (right === undefined) return { look };
  // A hostname can begin with the name of a Pod: `db-0.db.shop.svc`.
  const labels = host.split('.');
  const position = Math.max(0, labels.indexOf('svc') - 2);
  const corrected = labels.with(position, right).join('.');
  const advice = `Service ${right} exists. In the configuration of container ${container}, write ${corrected} for ${host}.`;
  return { advice, ...correctAddress(object, container, host, corrected) };
}

import { DaemonSet, type Pod } from 'kubefault/resources';
import { changeProxy, ownerOf, patch, type Reader, type Repair } from 'kubefault/sdk';

/** Lets the DaemonSet give each kube-proxy the name of its Node. `given` is the value of --hostname-override. */
export function repairOf(
  pod: Pod,
  given: string,
  variable: string | undefined,
  { get }: Pick<Reader<typeof DaemonSet>, 'get'>,
): Repair | undefined {
  const owner = ownerOf(pod);
  const set = owner?.kind === 'DaemonSet' ? get(DaemonSet, owner) : undefined;
  const container = set?.spec?.template?.spec?.containers?.find(({ name }) => name === 'kube-proxy');
  if (!set || !container) return undefined;
  const valueFrom = { fieldRef: { fieldPath: 'spec.nodeName' }, configMapKeyRef: null, secretKeyRef: null };
  const env = [{ name: variable ?? 'NODE_NAME', value: null, valueFrom }];
  const flag = `--hostname-override=${given}`;
  const corrected = (words?: readonly string[]): readonly string[] | undefined =>
    variable === undefined && words?.includes(flag)
      ? words.map(word => (word === flag ? '--hostname-override=$(NODE_NAME)' : word))
      : undefined;
  const fields = { name: container.name, command: corrected(container.command), args: corrected(container.args), env };
  if (variable === undefined && !fields.command && !fields.args) return undefined;
  return changeProxy(set, patch(set, { spec: { template: { spec: { containers: [fields] } } } }));
}

import { type Pod, Secret } from 'kubefault/resources';
import { changePods, command, ifSeen, input, misspelt, type Reader, type Repair } from 'kubefault/sdk';

/** A Pod runs without its pull secret if the image is on the Node. So only the list of Secrets shows that a name exists. */
export function repairOf(pod: Pod, secret: string, { list }: Pick<Reader<typeof Secret>, 'list'>): Repair {
  const { namespace = '' } = pod.metadata;
  const logins = (ifSeen(() => list(Secret, { namespace })) ?? []).filter(({ type }) =>
    type?.startsWith('kubernetes.io/docker'),
  );
  const right = misspelt(
    secret,
    logins.map(({ metadata }) => metadata.name),
  );
  if (right !== undefined) {
    const imagePullSecrets = [{ name: secret, $patch: 'delete' }, { name: right }];
    return { ...changePods(pod, { imagePullSecrets }), advice: `Secret ${right} exists.` };
  }
  const login = command`--docker-server=${input('REGISTRY')} --docker-username=${input('USER')} --docker-password=${input('PASSWORD')}`;
  return { fix: command`kubectl create secret docker-registry ${secret} -n ${namespace} ${login}` };
}

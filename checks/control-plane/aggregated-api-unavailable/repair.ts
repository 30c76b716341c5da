import { type APIService, Pod, Service } from 'kubefault/resources';
import { command, describe, isLive, mergePatch, misspelt, type Reader, type Repair } from 'kubefault/sdk';

/** `reason` is the reason of the condition Available. */
export function repairApi(
  api: APIService,
  reason: string,
  { get, list }: Pick<Reader<typeof Service | typeof Pod>, 'get' | 'list'>,
): Repair {
  const { namespace = '', name = '' } = api.spec?.service ?? {};
  const look = describe(api);
  if (reason === 'ServicePortError') {
    const [only, ...further] = get(Service, { namespace, name })?.spec?.ports ?? [];
    return only && further.length === 0
      ? { fix: mergePatch(api, { spec: { service: { port: only.port } } }) }
      : { look };
  }
  if (reason !== 'ServiceNotFound') return { look };
  const meant = misspelt(
    name,
    list(Service, { namespace }).map(({ metadata }) => metadata.name),
  );
  if (meant) return { fix: mergePatch(api, { spec: { service: { name: meant } } }) };
  // If the program still runs, only its Service is lost. kube-system also has the Pods of other programs.
  const isOfProgram = ({ metadata }: Pod): boolean => namespace !== 'kube-system' || metadata.name.includes(name);
  if (list(Pod, { namespace }).some(pod => isLive(pod) && isOfProgram(pod)))
    return {
      look,
      advice: `Create Service ${namespace}/${name} again from the manifests of its program. If the program is uninstalled, delete the APIService.`,
    };
  return {
    fix: command`kubectl delete ${api}`,
    warning:
      'Removes this API from the cluster. Its Service and its Pods are gone. If you need the API, install its program again instead.',
  };
}

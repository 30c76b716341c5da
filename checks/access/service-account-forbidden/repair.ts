import { type ApiRequest, command, type Repair } from 'kubefault/sdk';

const usualVerbs = ['get', 'list', 'watch', 'create', 'update', 'patch', 'delete', 'deletecollection'];

/** A program can write anything into its log. A permission that leads to all other permissions gets no command. */
function leadsToMore({ verb, group, resource, name }: ApiRequest, isOwnNamespace: boolean): boolean {
  if (!usualVerbs.includes(verb) || !/^[a-z][a-z0-9/-]*$/.test(resource) || !/^[a-z0-9.-]*$/.test(group)) return true;
  if (/\/(?:exec|attach|proxy|portforward|token|approval|ephemeralcontainers)$/.test(resource)) return true;
  if (resource === 'secrets') return !isOwnNamespace || name === undefined;
  const writes = usualVerbs.indexOf(verb) > 2;
  return (
    writes &&
    (/^(?:rbac\.authorization|admissionregistration)\./.test(group) ||
      (!isOwnNamespace && /^(?:pods$|apps$|batch$)/.test(group || resource)))
  );
}

/** Grants exactly the refused request, in a role of its own. An upgrade of the program leaves such a role alone. */
export function allow(request: ApiRequest, where: string, namespace: string, account: string): Repair | undefined {
  const [, target] = /"(.+)"/.exec(where) ?? [];
  if (leadsToMore(request, target === namespace)) return undefined;
  const { verb, group } = request;
  const [resource, subresource] = request.resource.split('/');
  const written = `${resource}${group && `.${group}`}${subresource ? `/${subresource}` : ''}`;
  const name = [target !== namespace && namespace, account, verb, written.replace('/', '-'), request.name]
    .filter(Boolean)
    .join('-');
  const [kind, scope] =
    target === undefined ? [command`clusterrole`, false as const] : [command`role`, command`-n ${target}`];
  const only = request.name !== undefined && command`--resource-name=${request.name}`;
  const binding =
    target === undefined
      ? command`clusterrolebinding ${name} --clusterrole=${name}`
      : command`rolebinding ${name} --role=${name}`;
  return {
    fix: command`kubectl create ${kind} ${name} --verb=${verb} --resource=${written} ${only} ${scope} && kubectl create ${binding} --serviceaccount=${namespace}:${account} ${scope}`,
    warning: `Allows every Pod of ServiceAccount ${namespace}/${account} to ${verb} ${request.name === undefined ? `all ${written}` : `Secret ${request.name}`} ${where}. Only the log of the Pod asks for that.`,
  };
}

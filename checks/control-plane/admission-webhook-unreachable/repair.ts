import {
  type MutatingWebhookConfiguration,
  Pod,
  Service,
  type ValidatingWebhookConfiguration,
} from 'kubefault/resources';
import { command, describe, isLive, misspelt, patch, type Reader, type Repair } from 'kubefault/sdk';

/** Corrects the reference to the Service, or removes a webhook that is uninstalled, or lets requests pass the webhook. */
export function repairWebhook(
  configuration: ValidatingWebhookConfiguration | MutatingWebhookConfiguration,
  name: string,
  { get, list }: Pick<Reader<typeof Service | typeof Pod>, 'get' | 'list'>,
): Repair {
  const { webhooks = [] } = configuration;
  const webhook = webhooks.find(found => found.name === name);
  const change = (fields: object) => patch(configuration, { webhooks: [{ name, ...fields }] });
  const { namespace, name: wanted, port = 443 } = webhook?.clientConfig?.service ?? {};
  if (namespace !== undefined && wanted !== undefined) {
    const service = get(Service, { namespace, name: wanted });
    const [only, ...further] = service?.spec?.ports ?? [];
    if (only?.port && further.length === 0 && only.port !== port)
      return { fix: change({ clientConfig: { service: { port: only.port } } }) };
    const meant = service
      ? undefined
      : misspelt(
          wanted,
          list(Service, { namespace }).map(({ metadata }) => metadata.name),
        );
    if (meant) return { fix: change({ clientConfig: { service: { name: meant } } }) };
    if (!service && !list(Pod, { namespace }).some(isLive)) {
      const areAllGone = webhooks.every(
        ({ clientConfig }) => clientConfig?.service?.namespace === namespace && clientConfig.service.name === wanted,
      );
      return {
        fix: areAllGone ? command`kubectl delete ${configuration}` : change({ $patch: 'delete' }),
        warning: `Turns the policy of the webhook off for good. Namespace ${namespace} has no Pod, so the program seems uninstalled. If you need the program, install the program again instead.`,
      };
    }
  }
  if (webhook?.failurePolicy === 'Ignore') return { look: describe(configuration) };
  return {
    fix: change({ failurePolicy: 'Ignore' }),
    warning: 'Turns the policy of the webhook off: requests pass unchecked and unchanged while calls fail.',
    advice: 'The command only unblocks requests. Repair the webhook, then set failurePolicy: Fail again.',
  };
}

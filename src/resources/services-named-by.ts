import type {
  V1APIService,
  V1Ingress,
  V1MutatingWebhookConfiguration,
  V1ValidatingWebhookConfiguration,
} from '@kubernetes/client-node';
import type { Ref } from './resource.ts';
import type { KubeObject } from './wire.ts';

/** An object that names a Service to which requests are sent. */
export type ServiceNamer =
  | KubeObject<'Ingress', V1Ingress>
  | KubeObject<'ValidatingWebhookConfiguration', V1ValidatingWebhookConfiguration>
  | KubeObject<'MutatingWebhookConfiguration', V1MutatingWebhookConfiguration>
  | KubeObject<'APIService', V1APIService>;

/**
 * The Services that an object names, with repetitions. A URL, a resource backend and a local APIService name no
 * Service.
 */
export function servicesNamedBy(object: ServiceNamer): readonly Ref[] {
  switch (object.kind) {
    case 'Ingress': {
      const paths = (object.spec?.rules ?? []).flatMap(rule => rule.http?.paths ?? []);
      return [object.spec?.defaultBackend, ...paths.map(path => path.backend)].flatMap(backend =>
        serviceRef(object.metadata.namespace, backend?.service?.name),
      );
    }
    case 'APIService':
      return serviceRef(object.spec?.service?.namespace, object.spec?.service?.name);
    default:
      return (object.webhooks ?? []).flatMap(({ clientConfig }) =>
        serviceRef(clientConfig?.service?.namespace, clientConfig?.service?.name),
      );
  }
}

/** A list with this Service. Empty if no name is given. */
const serviceRef = (namespace: string | undefined, name: string | undefined): readonly Ref[] =>
  name === undefined ? [] : [{ kind: 'Service', namespace, name }];

import { CronJob, Job, Pod } from 'kubefault/resources';
import {
  defineCheck,
  excerpt,
  input,
  ownerOf,
  perTemplate,
  podSpecOf,
  type Repair,
  setImage,
  templateLeftOut,
  workloads,
} from 'kubefault/sdk';

/**
 * The registries that Kubernetes has left. registry.k8s.io has their images under the same names.
 * https://kubernetes.io/blog/2023/02/06/k8s-gcr-io-freeze-announcement/
 */
const formerRegistries = ['k8s.gcr.io', 'gcr.io/google-containers', 'gcr.io/google_containers'];

export default defineCheck({
  version: 1,
  title: 'No container uses an image from a frozen registry, such as k8s.gcr.io',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/containers/images/',
  subject: [Pod, ...workloads, Job, CronJob],
  ignores: ['finished', 'being-deleted'],
  since: { written: 'spec' },
  options: {
    frozenRegistries: {
      description: 'Prefixes of image names in frozen registries, such as docker.io/bitnami',
      type: 'array',
      items: { type: 'string' },
      default: formerRegistries as readonly string[],
    },
  },
  messages: {
    frozen: {
      text: 'uses image {image} in container {container}, but {registry} is frozen and gets no new images',
      repair: 'Take the image of container {container} from a registry that is maintained.',
    },
  },

  examine(object, { cannotTell, list, options, report, skip }) {
    const leftOut = object.kind === 'Pod' ? undefined : templateLeftOut(object, { list });
    if (leftOut) return skip(leftOut);
    const spec = podSpecOf(object);
    if (!spec?.containers?.length) return cannotTell('has no containers in its spec');
    for (const { container, image, full } of imagesIn(spec)) {
      if (!image) return cannotTell(`the image of container ${container} is not known`);
      const registry = options.frozenRegistries.find(prefix => full.startsWith(`${prefix}/`));
      if (!registry) continue;
      const isFormer = formerRegistries.includes(registry);
      const replacement = isFormer ? `registry.k8s.io${full.slice(registry.length)}` : input('IMAGE');
      // A Job would have to run again.
      const isOfJob = object.kind === 'Job' || ownerOf(object)?.kind === 'Job';
      const repair = isOfJob ? undefined : (): Repair => setImage(object, container, replacement);
      report('frozen', { container, image: excerpt(image), registry }, { key: container, repair });
    }
  },
});

/** The images in a Pod spec, also with their registries. */
const imagesIn = perTemplate(({ containers = [], initContainers = [] }) =>
  [...initContainers, ...containers].map(({ name: container = '', image = '' }) => ({
    container,
    image,
    full: withRegistry(image),
  })),
);

/** The name of an image with its registry: `docker.io/library/nginx` for `nginx`. */
function withRegistry(image: string): string {
  const [first = '', ...rest] = image.split('/');
  if (rest.length === 0) return `docker.io/library/${image}`;
  return /[.:]|^localhost$/.test(first) ? image : `docker.io/${image}`;
}

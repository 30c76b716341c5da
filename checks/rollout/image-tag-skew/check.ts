import { DaemonSet, Deployment, Node, Pod, ReplicaSet, StatefulSet } from 'kubefault/resources';
import { defineCheck, excerpt, groupBy, input, latest, livePodsOf, nameSome, setImage } from 'kubefault/sdk';
import { haveSameImages, runningImages } from './facts.ts';

export default defineCheck({
  version: 2,
  title: 'Every Pod of a revision runs the same image digests',
  severity: 'medium',
  profile: 'workloads',
  addedIn: '0.1.1',
  reference: 'https://kubernetes.io/docs/concepts/containers/images/#image-pull-policy',
  subject: [Deployment, StatefulSet, DaemonSet],
  ignores: ['being-deleted'],
  reads: [Pod, ReplicaSet, Node],
  messages: { differs: 'runs {count} different digests of image {image} in container {container}: {digests}' },
  repair: 'Name the right image by its digest, or by a tag that never moves.',

  examine(workload, { get, list, report }) {
    const pods = livePodsOf(workload, { list });
    if (haveSameImages(pods)) return;
    const images = pods.flatMap(runningImages);
    // An image for several architectures can have another digest on each.
    const comparable = groupBy(images, ({ pod, container, image, repository }) => {
      const { 'pod-template-hash': hash, 'controller-revision-hash': revision = hash } = pod.metadata.labels ?? {};
      const { architecture, operatingSystem } = get(Node, { name: pod.spec?.nodeName ?? '' })?.status?.nodeInfo ?? {};
      return [revision, container, image, repository, architecture, operatingSystem].join(' ');
    });
    for (const group of comparable.values()) {
      const byDigest = groupBy(group, ({ digest }) => digest);
      const [first] = group;
      if (byDigest.size < 2 || !first) continue;
      const digests = [...byDigest].map(
        ([digest, same]) =>
          `${digest.slice(0, 19)} in ${nameSome(
            same.map(({ pod }) => pod),
            2,
          )}`,
      );
      const { container, image } = first;
      const data = {
        container,
        image: excerpt(image),
        count: byDigest.size,
        digests: excerpt(digests.join('; '), 300),
      };
      const since = latest(group.flatMap(({ startedAt }) => startedAt ?? []));
      return report('differs', data, { since, repair: () => setImage(workload, container, input('IMAGE')) });
    }
  },
});

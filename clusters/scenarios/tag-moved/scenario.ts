import { defineScenario } from 'kubefault/testing';

const images = 'ctr -n k8s.io images';

/** Makes an image `example/greeter:1` of busybox. Each author gives the image another digest. */
const makeImage = (author: string): string => `
  set -e
  cd "$(mktemp -d)"
  ${images} export box.tar docker.io/library/busybox:1.35.0
  tar -xf box.tar
  config=$(sed 's/.*"Config":"\\([^"]*\\)".*/\\1/' manifest.json)
  sed -i 's/^{/{"author":"${author}",/' "$config"
  sed -i 's|"RepoTags":\\[[^]]*\\]|"RepoTags":["docker.io/example/greeter:1"]|' manifest.json
  tar -cf greeter.tar blobs manifest.json
  ${images} import greeter.tar
`;

export default defineScenario({
  title: 'Two Nodes have different images with the same tag',
  fails: { 'rollout/image-tag-skew': [{ on: 'DaemonSet tag-moved/greeter', message: 'differs' }] },
  healthy: async ({ onNode }) => {
    await onNode('worker', makeImage('first'));
    await onNode('worker2', makeImage('second'));
  },
});

import t from 'tap';
import { provideBusybox } from '../../src/scenarios/busybox.ts';

/** Returns what `provideBusybox` does if the image is on the Node, on this machine, or only in the registry. */
async function stepsIf(imageIsOn: 'node' | 'machine' | 'registry'): Promise<readonly string[]> {
  const steps: string[] = [];
  let isOnNode = imageIsOn === 'node';
  const kind: any = {
    nodes: async () => ['c-external-load-balancer', 'c-worker'],
    exec: async (node: string, [, , script = '']: string[]) => {
      const verb = / images (\w+)/.exec(script)?.[1];
      isOnNode ||= verb === 'pull';
      if (!isOnNode) throw new Error('image not found');
      steps.push(`${verb} ${node}`);
    },
    loadImages: async (_cluster: string, _images: string[], { nodes }: any) => {
      if (imageIsOn !== 'machine') throw new Error('image not present locally');
      isOnNode = true;
      steps.push(`load ${nodes}`);
    },
  };
  await provideBusybox(kind, 'c');
  return steps;
}

t.test('busybox is pulled only if neither the Node nor this machine has the image', async t => {
  t.same(await stepsIf('node'), ['tag c-worker']);
  t.same(await stepsIf('machine'), ['load c-worker', 'tag c-worker']);
  t.same(await stepsIf('registry'), ['pull c-worker', 'tag c-worker']);
});

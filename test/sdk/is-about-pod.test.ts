import t from 'tap';
import type { Event } from '../../src/resources/event.ts';
import type { Pod } from '../../src/resources/pod.ts';
import { isAboutPod } from '../../src/sdk/pods.ts';

const pod = (metadata: object): Pod =>
  ({ apiVersion: 'v1', kind: 'Pod', metadata: { name: 'cart-1', namespace: 'shop', ...metadata } }) as Pod;
const about = (uid?: string): Event =>
  ({ involvedObject: { kind: 'Pod', name: 'cart-1', ...(uid && { uid }) } }) as Event;

t.test('an event of an earlier Pod with the same name does not match', async t => {
  t.equal(isAboutPod(about('now'), pod({ uid: 'now' })), true);
  t.equal(isAboutPod(about('before'), pod({ uid: 'now' })), false);
});

t.test('an event without a uid matches by name', async t => {
  t.equal(isAboutPod(about(), pod({ uid: 'now' })), true);
  t.equal(isAboutPod(about('any'), pod({})), true);
});

t.test('an event of a static Pod matches by the uid from the kubelet', async t => {
  const byAnnotation = pod({ uid: 'mirror', annotations: { 'kubernetes.io/config.mirror': 'static' } });
  const byOwner = pod({
    uid: 'mirror',
    ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'a', uid: 'n', controller: true }],
  });
  t.equal(isAboutPod(about('static'), byAnnotation), true);
  t.equal(isAboutPod(about('static'), byOwner), true);
});

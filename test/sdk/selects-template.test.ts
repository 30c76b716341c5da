import t from 'tap';
import { selectsTemplate } from '../../src/sdk/workloads.ts';

const template = (kind: string) => ({
  of: { kind, namespace: 'shop', name: 'db' },
  labels: { app: 'db', tier: 'data' },
});

t.test('all labels of a selector must match the template', async t => {
  t.ok(selectsTemplate({ app: 'db' }, template('Deployment')));
  t.notOk(selectsTemplate({ app: 'db', tier: 'web' }, template('Deployment')));
  t.notOk(selectsTemplate({ app: 'db', version: 'v1' }, template('Deployment')));
});

t.test('a selector also matches the labels that the controller adds', async t => {
  const pod = { 'statefulset.kubernetes.io/pod-name': 'db-12' };
  t.ok(selectsTemplate(pod, template('StatefulSet')));
  t.ok(selectsTemplate({ app: 'db', 'apps.kubernetes.io/pod-index': '0' }, template('StatefulSet')));
  t.ok(selectsTemplate({ 'batch.kubernetes.io/job-completion-index': '0' }, template('Job')));
  t.notOk(selectsTemplate(pod, template('Deployment')), 'not by that one');
  t.notOk(
    selectsTemplate({ 'statefulset.kubernetes.io/pod-name': 'db-main-0' }, template('StatefulSet')),
    'of another',
  );
});

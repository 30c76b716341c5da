import t from 'tap';
import { differences, expectedRequests, listed } from '../../benchmark/expected-requests.ts';

t.test('every list is read page by page, and an add-on that is not installed is not requested', async t => {
  const expected = expectedRequests({ '/api/v1/pods': 1001, '/api/v1/nodes': 500, '/api/v1/events': 0 });
  t.match(expected, { '/api/v1/pods': 3, '/api/v1/nodes': 1, '/api/v1/events': 1, '/version': 2 });
  t.notOk('/apis/metrics.k8s.io/v1beta1/nodes' in expected);
});

t.test('the reference measurement reads the resources that a run reads and the server serves', async t => {
  t.same(listed({ '/api/v1/pods': 1, '/api/v1/secrets': 1 }), ['/api/v1/pods']);
});

t.test('an extra request and a missing request are both reported', async t => {
  t.same(differences({ a: 1, b: 2, c: 1 }, { a: 1, b: 3, d: 1 }), [
    'b: 3 requests, 2 expected',
    'c: 0 requests, 1 expected',
    'd: 1 requests, 0 expected',
  ]);
});

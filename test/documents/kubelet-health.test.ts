import t from 'tap';
import { KubeletHealthz, type KubeletProblem } from '../../src/documents/index.ts';

const unseen = (): never => t.fail('nothing is unseen') as never;
const unreachable = (reason: string): string =>
  JSON.stringify({ kind: 'Status', code: 503, message: `error trying to reach service: ${reason}` });

/** What the API server answers to a request for the health of a kubelet, with the problem behind the answer. */
const answers: readonly (readonly [number, string, KubeletProblem])[] = [
  [500, '[-]syncloop failed: reason withheld\nhealthz check failed', 'unhealthy'],
  [500, 'Authorization error (user=kube-apiserver-kubelet-client, verb=get)', 'cannot-ask'],
  [401, 'Unauthorized', 'refuses'],
  [403, 'Forbidden (user=kubernetes, verb=get, resource=nodes, subresource=proxy)', 'refuses'],
  [503, unreachable('x509: certificate signed by unknown authority'), 'untrusted'],
  [503, unreachable('dial tcp 172.18.0.3:10250: connect: connection refused'), 'no-answer'],
];

t.test('each answer names the problem of the kubelet', async t => {
  for (const [status, text, problem] of answers) {
    t.equal(KubeletHealthz.answers?.({ status, text }), true, `${text} is an answer`);
    t.match(KubeletHealthz.decode({ status, text }, unseen, { node: 'worker' }), { healthy: false, problem });
  }
});

t.test('a refusal by the API server is not a response of the kubelet', async t => {
  const text = JSON.stringify({
    kind: 'Status',
    code: 403,
    message: 'nodes "worker" is forbidden: User "ci" cannot get',
  });
  t.equal(KubeletHealthz.answers?.({ status: 403, text }), false);
});

import t from 'tap';
import { matches } from '../../src/resources/matches.ts';
import { parseSelector, scopeOf } from '../../src/runner/scope.ts';

t.test('a label selector selects the same objects as in kubectl', t => {
  const labels = { app: 'cart', tier: 'front', 'app.kubernetes.io/name': 'cart' };
  const selects = (text: string): boolean | undefined => {
    const selector = parseSelector(text);
    return selector && matches(selector, labels);
  };
  for (const text of [
    'app=cart',
    'app==cart',
    'app = cart , tier',
    'app!=web',
    'missing!=web',
    '!missing',
    'app in (cart, web)',
    'app notin (web),tier=front',
    'missing notin (a)',
    'app.kubernetes.io/name=cart',
  ])
    t.equal(selects(text), true, text);
  for (const text of ['app=web', '!app', 'app in (web)', 'app notin (cart)', 'missing', 'app=cart,tier=back', 'app='])
    t.equal(selects(text), false, text);
  for (const text of ['', 'a b', 'app=cart,', '=x', 'app in cart', 'app in (a', 'a/b/c', 'app=a=b', '-a', '!app=cart'])
    t.equal(selects(text), undefined, text);
  t.end();
});

t.test('a scope leaves out namespaces, and objects without the labels', t => {
  const scope = scopeOf('app=cart', ['test']);
  t.equal(scope?.text, 'objects with the labels app=cart and outside of test');
  t.equal(scope?.includes({ namespace: 'shop', labels: { app: 'cart' } }), true);
  t.equal(scope?.includes({ namespace: 'test', labels: { app: 'cart' } }), false);
  t.equal(scope?.includes({ namespace: 'shop' }), false);
  t.equal(scopeOf(undefined, ['test'])?.includes({}), true, 'objects without a namespace stay');
  t.equal(scopeOf(undefined, undefined), undefined);
  t.end();
});

import t from 'tap';
import { markdown } from '../../../src/reporters/markdown.ts';
import type { RunEvent } from '../../../src/results/event.ts';
import { everyVerdict, hostile, stream, text } from '../../reporters/every-verdict.ts';
import { consumer, needs } from '../needs.ts';

const print = (events: readonly RunEvent[] = everyVerdict): Promise<string> =>
  text(markdown(stream(events), { color: false }));
t.test('CommonMark renders every string from the cluster as plain text', async t => {
  const commonmark = consumer<any>('commonmark');
  if (!commonmark) return needs(t, 'npm run consumers');
  // Of equal causes, the summary names only the first.
  const evil = [
    'a ` b `` c',
    '@everyone #1',
    '[x](http://x)',
    '`',
    '``` x',
    '![x](http://x)',
    '<img src=x onerror=y>',
    '| a |',
    '\\',
    '',
    ...hostile,
  ];
  const events = everyVerdict.map(event => {
    if (event.type !== 'check' || event.result.check.id !== 'service/fails') return event;
    const [first] = event.result.findings;
    if (!first) throw new Error('a finding is missing');
    const findings = evil.map(name => ({ ...first, id: name, text: name, on: { ...first.on, name } }));
    return { ...event, result: { ...event.result, findings } };
  });
  const tree = new commonmark.Parser().parse(await print(events));
  const walker = tree.walker();
  const links: string[] = [];
  const codes: string[] = [];
  for (let event = walker.next(); event; event = walker.next()) {
    const { node, entering } = event;
    if (!entering) continue;
    if (node.type === 'link') links.push(node.destination);
    if (node.type === 'code') codes.push(node.literal);
    t.notOk(['image', 'html_inline', 'html_block'].includes(node.type), `${node.type} ${node.literal}`);
    // GitHub turns these texts into links and notices.
    if (node.type === 'text') t.notMatch(node.literal, /@\w|#\d|https?:\/\//);
  }
  t.same([...new Set(links)], ['https://kubernetes.io/docs/']);
  for (const one of ['a ` b `` c', '@everyone #1', '[x](http://x)'])
    t.ok(codes.includes(`Certificate shop/${one}`), one);
});

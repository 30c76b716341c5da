import t from 'tap';
import { decode } from '../../src/decoding/decode.ts';
import { Secret, type SecretProblem } from '../../src/resources/index.ts';

const base64 = (text: string | Buffer): string => Buffer.from(text).toString('base64');

/** Values of a Secret as the API sends them, with what is wrong with each. */
const values: Readonly<Record<string, readonly [string, SecretProblem | undefined]>> = {
  plain: [base64('open sesame'), undefined],
  withLineBreak: [base64('open sesame\n'), 'line-break'],
  severalLines: [base64('-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n'), undefined],
  notEncoded: ['rootroot', 'binary'],
  encodedTwice: [base64(base64('open sesame')), 'encoded-twice'],
  empty: ['', undefined],
};

t.test('a Secret reports which values are not plain text, and hides all values', async t => {
  const data = Object.fromEntries(Object.entries(values).map(([key, [value]]) => [key, value]));
  const secret = decode(Secret, { metadata: { name: 'db', namespace: 'shop' }, data }) as Secret;
  const expected = Object.entries(values).flatMap(([key, [, problem]]) => (problem ? [{ key, problem }] : []));
  t.same(secret.problems, expected);
  t.throws(() => secret.data?.['plain'], 'a value cannot be read');
});

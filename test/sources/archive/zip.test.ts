import { Buffer } from 'node:buffer';
import t from 'tap';
import { readZip } from '../../../src/sources/archive/zip.ts';
import { file } from '../recording/trees.ts';

/** The output of `zip -y -r d.zip dump`. The folder has a compressed file, a stored file and a link to /etc/passwd. */
const zip = Buffer.from(
  [
    'UEsDBAoAAAAAAHu4lV0AAAAAAAAAAAAAAAAFAAAAZHVtcC9QSwMECgAAAAAAe7iVXQq5HykLAAAACwAAAA4AAABkdW1wL2xpbmsuanNvbi9ldG',
    'MvcGFzc3dkUEsDBAoAAAAAAABgQVwL+UNWBgAAAAYAAAAKAAAAZHVtcC9hLnR4dHN0b3JlZFBLAwQUAAAACAAAYEFcunry4UwAAABmAAAADwAA',
    'AGR1bXAvbm9kZXMuanNvbqtWys7MS1GyUvLJLC5R0lFKLMgMSy0qzszPA4qVGQJFMktSc4uVrKKrYSr98lNSsarMTS1JTEksSVSyqlbKS8xNBY',
    'rnGSrV1sbWAgBQSwECHgMKAAAAAAB7uJVdAAAAAAAAAAAAAAAABQAAAAAAAAAAABAA7UEAAAAAZHVtcC9QSwECHgMKAAAAAAB7uJVdCrkfKQsA',
    'AAALAAAADgAAAAAAAAAAAAAA/6EjAAAAZHVtcC9saW5rLmpzb25QSwECHgMKAAAAAAAAYEFcC/lDVgYAAAAGAAAACgAAAAAAAAABAAAApIFaAA',
    'AAZHVtcC9hLnR4dFBLAQIeAxQAAAAIAABgQVy6evLhTAAAAGYAAAAPAAAAAAAAAAEAAACkgYgAAABkdW1wL25vZGVzLmpzb25QSwUGAAAAAAQA',
    'BADkAAAAAQEAAAAA',
  ].join(''),
  'base64',
);

async function read(path: string): Promise<Record<string, string>> {
  const found: Record<string, string> = {};
  await readZip(path, name => {
    found[name] = '';
    return { write: chunk => (found[name] += chunk.toString()), end: () => {} };
  });
  return found;
}

t.test('compressed and stored files are read, and folders and links are skipped', async t => {
  t.same(await read(file(t, 'd.zip', zip)), {
    'dump/a.txt': 'stored',
    'dump/nodes.json':
      '{"kind":"List","apiVersion":"v1","items":[{"kind":"Node","apiVersion":"v1","metadata":{"name":"n1"}}]}',
  });
});

t.test('a .zip that is cut off or changed is refused', async t => {
  for (const [name, content] of Object.entries({
    'without its end': zip.subarray(0, -30),
    'without its beginning': zip.subarray(200),
    'another content': Buffer.from(zip.toString('latin1').replace('stored', 'Stored'), 'latin1'),
    'another length': Buffer.from(
      zip.toString('latin1').replaceAll('\u0006\0\0\0\u0006\0\0\0', '\u0006\0\0\0\u0005\0\0\0'),
      'latin1',
    ),
  }))
    await t.rejects(read(file(t, 'd.zip', content)), { code: 'ERR_SNAPSHOT', message: /d\.zip: / }, name);
});

t.test('ZIP64 is read', async t => {
  // The output of `zip -X -fz z.zip a.txt`.
  const zip64 = [
    'UEsDBC0AAAAAABGfmV2+KWtZ//////////8FABQAYS50eHQBABAABQAAAAAAAAAFAAAAAAAAAGxhcmdlUEsBAh4DLQAAAAAAEZ+ZXb4pa1kF',
    'AAAA/////wUADAAAAAAAAQAAAKSBAAAAAGEudHh0AQAIAAUAAAAAAAAAUEsGBiwAAAAAAAAAHgMtAAAAAAAAAAAAAQAAAAAAAAABAAAAAAAA',
    'AD8AAAAAAAAAPAAAAAAAAABQSwYHAAAAAHsAAAAAAAAAAQAAAFBLBQYAAAAAAQABAD8AAAD/////AAA=',
  ];
  t.same(await read(file(t, 'z.zip', Buffer.from(zip64.join(''), 'base64'))), { 'a.txt': 'large' });
});

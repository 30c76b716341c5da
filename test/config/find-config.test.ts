import { join } from 'node:path';
import t from 'tap';
import { configNames, findConfig } from '../../src/config/find-config.ts';

t.test('the nearest configuration in a folder or its parents is used', async t => {
  const path = t.testdir({
    '.git': {},
    'kubefault.config.yaml': '',
    team: { 'kubefault.config.json': '{}', deep: { down: {} } },
    other: {},
  });
  t.equal(findConfig(join(path, 'team/deep/down')), join(path, 'team/kubefault.config.json'));
  t.equal(findConfig(join(path, 'team')), join(path, 'team/kubefault.config.json'));
  t.equal(findConfig(join(path, 'other')), join(path, 'kubefault.config.yaml'));
});

t.test('the search does not leave the repository', async t => {
  const path = t.testdir({
    '.git': {},
    'kubefault.config.yaml': '',
    inner: { '.git': {}, sub: {} },
    worktree: { '.git': 'gitdir: elsewhere', sub: {} },
  });
  t.equal(findConfig(join(path, 'inner/sub')), undefined);
  t.equal(findConfig(join(path, 'worktree/sub')), undefined, 'in a worktree .git is a file');
});

t.test('the search includes the root of the repository', async t => {
  const path = t.testdir({ '.git': {}, 'kubefault.config.yaml': '', sub: {} });
  t.equal(findConfig(join(path, 'sub')), join(path, 'kubefault.config.yaml'));
});

t.test('of several configurations in one folder, the first in a fixed order is used', async t => {
  const names = ['ts', 'mts', 'js', 'mjs', 'yaml', 'yml', 'json'].map(extension => `kubefault.config.${extension}`);
  t.same(configNames, names);
  for (const [i, name] of names.entries()) {
    const path = t.testdir({ '.git': {}, ...Object.fromEntries(names.slice(i).map(other => [other, ''])) });
    t.equal(findConfig(path), join(path, name));
  }
});

t.test('a file with another name is not a configuration', async t => {
  const path = t.testdir({
    '.git': {},
    'kubefault.yaml': '',
    '.kubefault.config.yaml': '',
    'kubefault.config.toml': '',
  });
  t.equal(findConfig(path), undefined);
});

t.test('upper-case letters and the .txt suffix of Notepad are accepted in the name', async t => {
  const find = (...files: string[]) => {
    const path = t.testdir({ '.git': {}, ...Object.fromEntries(files.map(file => [file, ''])) });
    return findConfig(path)?.slice(path.length + 1);
  };
  t.equal(find('kubefault.config.YAML'), 'kubefault.config.YAML');
  t.equal(find('Kubefault.Config.yaml.txt'), 'Kubefault.Config.yaml.txt');
  t.equal(find('kubefault.config.yaml.txt', 'kubefault.config.json'), 'kubefault.config.json', 'the exact name first');
  t.equal(find('kubefault.config.ts.txt'), undefined, 'code is only run by its own name');
});

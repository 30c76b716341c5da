/**
 * `npm run facts`: writes what each minor version of Kubernetes removes to src/sdk/kubernetes-facts.ts. The facts come
 * from the Go modules of these releases, so the script needs Go. For a new minor version, add a release.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';
import { packageRoot } from '../src/package-root.ts';

const releases = ['29.6', '30.14', '31.14', '32.13', '33.13', '34.3', '35.12', '36.8', '37.3'];

/** The folder of a path such as `kubernetes/cmd/kubelet` or `apiserver/pkg/features` in a release. */
function folderOf(release: string, path: string): string {
  const [module, ...rest] = path.split('/');
  const version = `v${module === 'kubernetes' ? 1 : 0}.${release}`;
  const answer = execFileSync('go', ['mod', 'download', '-json', `k8s.io/${module}@${version}`], { encoding: 'utf8' });
  return join((JSON.parse(answer) as { readonly Dir: string }).Dir, ...rest);
}

/** The texts of all Go files below some paths, without tests and without flags that no component has registered since 1.24. */
const sourcesOf = (release: string, paths: readonly string[]): readonly string[] =>
  paths
    .map(path => folderOf(release, path))
    .filter(folder => existsSync(folder))
    .flatMap(folder =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter(name => /(?<!_test|deprecated_insecure_serving)\.go$/.test(name))
        .map(name => readFileSync(join(folder, name), 'utf8')),
    );

const matchesOf = (text: string, pattern: RegExp): readonly string[] =>
  [...text.matchAll(pattern)].flatMap(([, ...groups]) => groups.find(Boolean) ?? []);

const foldersOfGates = [
  'kubernetes/pkg/features',
  'apiserver/pkg/features',
  'controller-manager/pkg/features',
  'component-base/logs/api/v1',
  'component-base/metrics/features',
];

interface ListedGate {
  readonly name: string;
  readonly versionedSpecs: readonly { readonly default: boolean; readonly lockToDefault: boolean }[];
}

/** Each feature gate, and the value to which it is locked. Some lists have the names of Go constants. */
function gatesOf(release: string): ReadonlyMap<string, boolean | undefined> {
  const source = sourcesOf(release, foldersOfGates).join('\n');
  const names = new Map(
    [...source.matchAll(/(\w+) +featuregate\.Feature = "(\w+)"/g)].map(([, id, name]) => [id, name]),
  );
  const lists = ['compatibility_lifecycle/reference', 'featuregates_linter/test_data']
    .map(path => folderOf(release, `kubernetes/test/${path}`))
    .flatMap(folder => ['versioned', 'unversioned'].map(list => join(folder, `${list}_feature_list.yaml`)))
    .filter(file => existsSync(file));
  const listed = lists.flatMap(file => (parse(readFileSync(file, 'utf8')) ?? []) as readonly ListedGate[]);
  // Releases before 1.32 have no list.
  const declared = [...source.matchAll(/(\w+): +\{Default: (true|false),([^}]*)\}/g)].map(
    ([, name = '', value, rest = '']): ListedGate => ({
      name,
      versionedSpecs: [{ default: value === 'true', lockToDefault: rest.includes('LockToDefault: true') }],
    }),
  );
  return new Map(
    (listed.length > 0 ? listed : declared).map(({ name, versionedSpecs }) => {
      const spec = versionedSpecs.at(-1);
      return [names.get(name) ?? name, spec?.lockToDefault ? spec.default : undefined];
    }),
  );
}

const foldersOfFlags = {
  'kube-apiserver': [
    'kubernetes/cmd/kube-apiserver',
    'kubernetes/pkg/kubeapiserver/options',
    'kubernetes/pkg/controlplane/apiserver/options',
    'apiserver/pkg/server/options',
  ],
  'kube-controller-manager': ['kubernetes/cmd/kube-controller-manager', 'controller-manager/options'],
  'kube-scheduler': ['kubernetes/cmd/kube-scheduler'],
  'kube-proxy': ['kubernetes/cmd/kube-proxy'],
  kubelet: ['kubernetes/cmd/kubelet', 'kubernetes/pkg/kubelet/config', 'kubernetes/pkg/kubelet/kubeletconfig'],
} as const;

/** Matches `fs.StringVar(&o.Name, "name"`, `fs.Bool("name"`, `nameFlag = "name"`, and the flags that the kubelet takes from cAdvisor. */
const flagDeclaration =
  /\.\w*VarP?\((?:[^,\n]+|.*[)}]), "([a-z][\w-]+)",|fs\.(?:Bool|Duration|Int\d*|String)\("([\w-]+)"|\wFlag += "([\w-]+)"|register\w*\(global, local, "([\w-]+)"/g;

/** `--help` would not do, because it hides deprecated flags. */
function flagsOf(release: string, component: keyof typeof foldersOfFlags): readonly string[] {
  const own = sourcesOf(release, foldersOfFlags[component]).join('\n');
  const isUsed = (file: string): boolean =>
    matchesOf(file, /^type (\w+Options) struct/gm).some(type => own.includes(`cpoptions.${type}`));
  const ofCloud = sourcesOf(release, ['cloud-provider/options']).filter(isUsed);
  const flags = matchesOf([own, ...ofCloud].join('\n'), flagDeclaration).map(name => name.replaceAll('_', '-'));
  // From 1.37 on, the name of this flag is a constant of cAdvisor.
  return own.includes('cadvisorflags.HousekeepingInterval') ? [...flags, 'housekeeping-interval'] : flags;
}

function pluginsOf(release: string): readonly string[] {
  const source = sourcesOf(release, ['kubernetes/pkg/kubeapiserver/options']).join('\n');
  return matchesOf(/AllOrderedPlugins = \[\]string\{[^}]*/.exec(source)?.[0] ?? '', /PluginName, +\/\/ (\w+)/g);
}

/** What an API server serves with all APIs enabled: `networking.k8s.io/v1beta1/ServiceCIDR`. */
function apisOf(release: string): readonly string[] {
  const folder = folderOf(release, 'kubernetes/api/discovery');
  return readdirSync(folder)
    .filter(name => /^apis__.+__.+\.json$/.test(name))
    .flatMap(name => {
      const { groupVersion, resources } = JSON.parse(readFileSync(join(folder, name), 'utf8')) as {
        readonly groupVersion: string;
        readonly resources: readonly { readonly name: string; readonly kind: string }[];
      };
      return resources.filter(({ name }) => !name.includes('/')).map(({ kind }) => `${groupVersion}/${kind}`);
    });
}

const minorOf = (release: string): number => Number.parseInt(release, 10);

/** For each minor version, the names that `select` picks from the list before, the own list and all later lists. */
function table(
  namesOf: (release: string) => readonly string[],
  select: (before: readonly string[], fromNowOn: readonly (readonly string[])[]) => readonly string[],
): Readonly<Record<number, string>> {
  const lists = releases.map(namesOf);
  const rows = releases.map((release, i) => {
    const names = i === 0 ? [] : select(lists[i - 1] ?? [], lists.slice(i));
    return [minorOf(release), [...new Set(names)].toSorted().join(' ')] as const;
  });
  return Object.fromEntries(rows.filter(([, names]) => names !== ''));
}

const removed = (namesOf: (release: string) => readonly string[]): Readonly<Record<number, string>> =>
  table(namesOf, (before, later) => before.filter(name => !later.flat().includes(name)));

const gates = new Map(releases.map(release => [release, [...gatesOf(release)]]));
const locksOf = (release: string): readonly string[] =>
  (gates.get(release) ?? []).flatMap(([name, value]) => (value === undefined ? [] : `${name}=${value}`));

const facts = {
  lastMinor: minorOf(releases.at(-1) ?? ''),
  apis: removed(apisOf),
  gates: removed(release => (gates.get(release) ?? []).map(([name]) => name)),
  lockedGates: table(locksOf, (before, [now = []]) => now.filter(lock => !before.includes(lock))),
  admissionPlugins: removed(pluginsOf),
  flags: Object.fromEntries(
    (Object.keys(foldersOfFlags) as (keyof typeof foldersOfFlags)[]).map(component => [
      component,
      removed(release => flagsOf(release, component)),
    ]),
  ),
};

const file = join(packageRoot, 'src/sdk/kubernetes-facts.ts');
writeFileSync(
  file,
  `// Generated by scripts/kubernetes-facts.ts from the Go modules of Kubernetes 1.${releases[0]} to 1.${releases.at(-1)}. Do not edit.

/** What each minor version removes or locks. Names are separated by spaces. */
export const kubernetesFacts = ${JSON.stringify(facts, undefined, 2)} as const;
`,
);
execFileSync('npx', ['biome', 'format', '--write', file], { cwd: packageRoot });

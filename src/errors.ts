/**
 * All expected errors outside of the checks: mistakes of the user, and refusals by a cluster or the operating system.
 * Each error says what was expected and found, what to do, and with which code the run exits. Expected errors are
 * printed without a stack.
 */
const errors = {
  ERR_USAGE: { exit: 2, text: '{detail}', hint: 'kubefault {command} --help prints the options' },
  ERR_COMMAND_UNKNOWN: {
    exit: 2,
    text: "unknown command '{name}'{meant}",
    hint: 'kubefault --help prints the commands',
  },
  ERR_WEBHOOK: {
    exit: 2,
    text: 'the webhook at {host} did not accept the message: {reason}',
    hint: 'check the URL in --webhook or KUBEFAULT_WEBHOOK, and the proxy',
  },
  ERR_CHECK_UNKNOWN: {
    exit: 2,
    text: 'no check matches "{pattern}"; {count} are known{nearest}',
    hint: 'kubefault list prints the checks; a layer name selects all its checks: kubefault run service',
  },
  ERR_NOT_EXAMINED: {
    exit: 2,
    text: '{check} does not examine {on}: the object does not exist, or the check examines only {kinds}',
    hint: 'name the object as reports do: kubefault explain {check} --on "Pod shop/web-1"',
  },
  ERR_NOTHING_SELECTED: {
    exit: 2,
    text: 'no check is left to run: {reason}',
    hint: 'kubefault run --profile all selects every check; kubefault list prints the checks',
  },
  ERR_CONFIG_UNREADABLE: {
    exit: 2,
    text: 'configuration {file} cannot be read: {reason}',
    hint: 'give another file with --config, or use --no-config',
  },
  ERR_CONFIG_SYNTAX: { exit: 2, text: '{place}: {reason}', hint: 'the file must be valid YAML 1.2 or JSON' },
  ERR_CONFIG_INVALID: {
    exit: 2,
    text: '{place}: {reason}',
    hint: 'example: failOn: critical; the schema for editors is kubefault/schemas/config.json',
  },
  ERR_WAIVERS_UNREADABLE: {
    exit: 2,
    text: 'waivers {file} cannot be read: {reason}',
    hint: 'check waiversFile in the configuration, or the path on the command line; a file without waivers contains waivers: []',
  },
  ERR_WAIVER_INVALID: {
    exit: 2,
    text: '{place}: {reason}',
    hint: 'example: { check: service/no-ready-endpoints, on: Service shop/cart, reason: moves in January, owner: team-shop, until: 2027-01-31 }',
  },
  ERR_INPUT: {
    exit: 2,
    text: '{file}: {reason}',
    hint: 'kubefault run -r json=before.json writes a report; kubefault baseline write before.json creates a baseline from the report',
  },
  ERR_EXPECTATION: {
    exit: 2,
    text: 'this is not the cluster that the configuration expects: {reason}',
    hint: 'kubectl config current-context prints the current context; expect: in the configuration describes the expected cluster',
  },
  ERR_PLUGIN_LOAD: {
    exit: 2,
    text: 'plugin {plugin} cannot be loaded: {reason}',
    hint: 'a plugin is a package with a definePlugin(...) default export, or a folder: plugins: ["./checks"]',
  },
  ERR_PLUGIN_GENERATION: {
    exit: 2,
    text: 'plugin {plugin} is written for sdk {found}; this kubefault has sdk 1',
    hint: 'install a compatible version of the plugin, or remove the plugin from the configuration',
  },
  ERR_PLUGIN_DUPLICATE: {
    exit: 2,
    text: 'check {id} is defined by both {first} and {second}',
    hint: 'rename one of the plugins',
  },
  ERR_KUBECONFIG: {
    exit: 2,
    text: 'kubeconfig {file}: {reason}',
    hint: 'check the file with kubectl config view --kubeconfig FILE, or give another file with --kubeconfig',
  },
  ERR_KUBECONFIG_MISSING: {
    exit: 2,
    text: 'no cluster to read: no --kubeconfig, no KUBECONFIG, no ~/.kube/config, and not running in a Pod',
    hint: 'kubefault run --kubeconfig FILE, or kubefault run --snapshot DIRECTORY for recorded output of kubectl get',
  },
  ERR_CREDENTIALS: {
    exit: 2,
    text: 'user {user} of context {context}: {reason}',
    hint: 'check the login with kubectl --context {context} auth whoami; kubefault never reads a cluster anonymously',
  },
  ERR_UNREACHABLE: {
    exit: 3,
    text: '{server} (context {context}) cannot be reached: {reason}',
    hint: 'test the connection with kubectl --context {context} get --raw /version',
  },
  ERR_NO_ETCD: {
    exit: 3,
    text: '{server} (context {context}) serves no lists: /readyz reports that etcd failed',
    hint: 'test etcd with kubectl --context {context} get --raw /readyz/etcd',
  },
  ERR_NO_CLUSTER: {
    exit: 3,
    text: '{server} (context {context}) is not a Kubernetes API server: expected JSON with gitVersion from /version, found {found}',
    hint: 'check the server address of the context: kubectl config view --minify',
  },
  ERR_UNAUTHENTICATED: {
    exit: 3,
    text: '{server} does not accept the credentials of context {context} (401 Unauthorized)',
    hint: 'log in again, then check the login with kubectl --context {context} auth whoami',
  },
  ERR_SNAPSHOT: {
    exit: 2,
    text: 'snapshot {path}: {reason}',
    hint: 'create a recording: kubefault snapshot create staging.tar.gz; or with kubectl alone: kubefault snapshot script',
  },
  ERR_RECORD: {
    exit: 2,
    text: 'recording {path} cannot be written: {reason}',
    hint: 'the folder must exist and have free space: kubefault snapshot create staging.tar.gz',
  },
  ERR_REPORT: {
    exit: 2,
    text: 'report {path} cannot be written: {reason}',
    hint: 'the folder must exist and have free space; -r junit=out.xml names a file, -r json=- is standard output',
  },
  ERR_SARIF_CLUSTERS: {
    exit: 2,
    text: 'GitHub refuses a SARIF file with more than {most} runs, but the report has {count} clusters',
    hint: 'write one file per cluster: kubefault report all.json --cluster NAME -r sarif=NAME.sarif',
  },
  ERR_REPORTER_UNKNOWN: {
    exit: 2,
    text: 'unknown reporter "{name}"{nearest}',
    hint: 'known reporters: {known}',
  },
  ERR_WAIVERS_UNWRITABLE: {
    exit: 2,
    text: 'waivers {path} cannot be written: {reason}',
    hint: 'the folder must exist and have free space: kubefault doctor --write-waivers waivers.yaml',
  },
  ERR_CONTRACT: { exit: 2, text: '{place}: {reason}', hint: 'kubefault new check LAYER/NAME creates an example' },
  ERR_LOCK: {
    exit: 2,
    text: 'lock {path} cannot be read: {reason}',
    hint: 'restore the file from version control, then run kubefault verify --write-lock',
  },
  ERR_SCENARIO: {
    exit: 2,
    text: '{place}: {reason}',
    hint: 'see clusters/scenarios/selector-typo in kubefault for an example; docs/scenarios.md explains how to write a scenario',
  },
  ERR_SCENARIO_UNKNOWN: {
    exit: 2,
    text: 'no scenario is called "{name}", and no scenario proves a check of that name; {count} are known{nearest}',
    hint: 'kubefault scenario list prints the scenarios',
  },
  ERR_KIND: { exit: 3, text: '{reason}', hint: '{hint}' },
  ERR_KIND_DEFINITION: {
    exit: 2,
    text: '{file} cannot be read: {reason}',
    hint: 'expected a kind configuration file: https://kind.sigs.k8s.io/docs/user/configuration/; without a file, the cluster has one node',
  },
  ERR_KIND_CLUSTER: {
    exit: 2,
    text: '{name} is neither a file nor a kind cluster; existing clusters: {clusters}',
    hint: 'kubefault kind up --name {name} creates the cluster; --kind-cluster FILE creates a temporary cluster for the run',
  },
  ERR_INIT: {
    exit: 2,
    text: '{path} cannot be written: {reason}',
    hint: 'run kubefault init in the top folder of your repository, with the permission to write there',
  },
  ERR_NEW_EXISTS: {
    exit: 2,
    text: '{path} already exists',
    hint: 'choose another name; nothing was written',
  },
} as const;

export type ErrorCode = keyof typeof errors;
/**
 * The names of the placeholders in a text. `{path}` is a placeholder. Braces with a space inside are an example for the
 * reader, such as `{ check: x }`.
 */
type ErrorPlaceholder<T extends string> = T extends `${string}{${infer N}}${infer Rest}`
  ? (N extends `${string} ${string}` ? never : N) | ErrorPlaceholder<Rest>
  : never;
/** A value for each placeholder in the text and the hint of an error. */
type ErrorData<C extends ErrorCode> = {
  readonly [N in ErrorPlaceholder<(typeof errors)[C]['text' | 'hint']>]: string | number;
};

/** An error that the user can act on. The message is one sentence, and `hint` says what to do. */
export class KubefaultError extends Error {
  override readonly name = 'KubefaultError';
  readonly code: ErrorCode;
  readonly hint: string;
  readonly exit: 2 | 3;
  /** The kubeconfig context of the cluster that caused the error. Undefined: no cluster caused the error. */
  readonly context: string | undefined;

  constructor(code: ErrorCode, text: string, hint: string, exit: 2 | 3, context?: string) {
    super(text);
    this.code = code;
    this.hint = hint;
    this.exit = exit;
    this.context = context;
  }
}

/** Creates an error from its code and its data: `throw failure('ERR_SNAPSHOT', { path, reason: 'is empty' })`. */
export function failure<C extends ErrorCode>(code: C, data: ErrorData<C>): KubefaultError {
  const { text, hint, exit } = errors[code];
  const values = data as Readonly<Record<string, string | number>>;
  const fill = (template: string): string => template.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]));
  return new KubefaultError(code, fill(text), fill(hint), exit, values['context']?.toString());
}

/** Error codes of the operating system, in words. */
const meanings: Readonly<Record<string, string>> = {
  ENOENT: 'no such file or directory',
  EACCES: 'permission denied',
  EISDIR: 'the path is a directory',
  ENOTDIR: 'a component of the path is not a directory',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk quota is exceeded',
  EFBIG: 'the file is too large',
};

/** Says in one line what went wrong. `error` can be any thrown value. */
export const reasonOf = (error: unknown): string => {
  if (!(error instanceof Error)) return String(error);
  const meaning = meanings[(error as NodeJS.ErrnoException).code ?? ''];
  if (meaning) return meaning;
  const cause = error.cause instanceof Error ? `: ${error.cause.message}` : '';
  return `${error.message || error.name}${cause}`.split('\n')[0] ?? '';
};

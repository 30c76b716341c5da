import { basename } from 'node:path';
import { Command, CommanderError, Help } from 'commander';
import { failure, KubefaultError, reasonOf } from '../errors.ts';

/** All commands. `load` imports the code of one command, so that other commands and the help start fast. */
export const commands: Readonly<
  Record<string, { readonly summary: string; readonly load: () => Promise<CommandModule> }>
> = {
  run: { summary: 'examine a cluster or a recording', load: () => import('./commands/run.ts') },
  rehearse: {
    summary: 'tell what a drain, a loss of Nodes or an upgrade would break',
    load: () => import('./commands/rehearse.ts'),
  },
  init: { summary: 'write a configuration and a CI job for a first gate', load: () => import('./commands/init.ts') },
  list: { summary: 'list the checks', load: () => import('./commands/list.ts') },
  explain: {
    summary: 'print the page of a check, or what the check says about one object',
    load: () => import('./commands/explain.ts'),
  },
  report: {
    summary: 'convert JSON reports to other formats, and join them',
    load: () => import('./commands/report.ts'),
  },
  diff: {
    summary: 'compare two reports: what is new, fixed and still there',
    load: () => import('./commands/diff.ts'),
  },
  baseline: {
    summary: 'write a baseline, to tell later what is new',
    load: () => import('./commands/baseline.ts'),
  },
  waivers: {
    summary: 'list waivers, and find waivers that have expired or cover too much',
    load: () => import('./commands/waivers.ts'),
  },
  doctor: {
    summary: 'test the connection and the permissions of a run',
    load: () => import('./commands/doctor.ts'),
  },
  rbac: { summary: 'print the smallest role that a run needs', load: () => import('./commands/rbac.ts') },
  verify: { summary: 'test checks with their fixtures', load: () => import('./commands/verify.ts') },
  snapshot: { summary: 'record a cluster, and inspect recordings', load: () => import('./commands/snapshot.ts') },
  kind: { summary: 'create and delete kind clusters', load: () => import('./commands/kind.ts') },
  scenario: {
    summary: 'break kind clusters, and test what the checks report',
    load: () => import('./commands/scenario.ts'),
  },
  config: { summary: 'print and validate the configuration', load: () => import('./commands/config.ts') },
  schema: { summary: 'print the JSON Schema of a file', load: () => import('./commands/schema.ts') },
  completion: { summary: 'print the completion script for a shell', load: () => import('./commands/completion.ts') },
  new: { summary: 'write a new check from the template', load: () => import('./commands/new.ts') },
  path: {
    summary: 'print the path of a manifest, chart or page of kubefault',
    load: () => import('./commands/path.ts'),
  },
  version: { summary: 'print the version', load: () => import('./commands/version.ts') },
};

export interface CommandModule {
  /** Adds arguments, options and the action. If the action sets no exit code, the exit code is 0. */
  readonly define: (command: Command, setExitCode: (exit: number) => void) => void;
}

const exitCodes = `
Exit codes:
  0    nothing blocks
  1    a finding blocks
  2    usage or configuration error, no check selected, or a report cannot be written
  3    could not tell: unreachable, or what could not be seen may hide a problem
  4    internal error
  130  interrupted (143: terminated)`;

/** Runs a command line and returns the exit code. */
export async function runProgram(argv: readonly string[]): Promise<number> {
  const program = createProgram(basename(argv[1] ?? '') === 'kubectl-fault' ? 'kubectl fault' : 'kubefault');
  let outputError: unknown;
  process.stdout.on('error', (error: NodeJS.ErrnoException) => {
    // EPIPE is not a problem: the reader, such as `head`, has enough.
    if (error.code !== 'EPIPE') outputError = error;
  });
  // If standard error is closed, the exit code still tells the result.
  process.stderr.on('error', () => {});
  let exit = 0;
  const isCompletion = argv[2] === '__complete';
  // The first word is the name of a command, or `help`.
  const called = argv.slice(isCompletion ? 3 : 2).find(argument => !argument.startsWith('-'));
  try {
    for (const [name, { summary, load }] of Object.entries(commands)) {
      const command = program.command(name).description(summary);
      command.showHelpAfterError(`  ${program.name()} ${name} --help prints the arguments and options`);
      if (called === name || (called === 'help' && argv.includes(name)))
        (await load()).define(command, code => (exit = code));
    }
    if (isCompletion) {
      await (await import('./print-candidates.ts')).printCandidates(argv.slice(3), program);
      return 0;
    }
    if (argv.length <= 2) {
      program.outputHelp();
      return 0;
    }
    if (called !== undefined && called !== 'help' && !Object.hasOwn(commands, called)) {
      const { unknownCommand } = await import('./unknown-command.ts');
      throw unknownCommand(called, Object.keys(commands));
    }
    await program.parseAsync([...argv]);
    // Errors of standard output are reported after the write.
    await new Promise(resolve => setImmediate(resolve));
    if (outputError && exit !== 2)
      throw failure('ERR_REPORT', { path: 'on standard output', reason: reasonOf(outputError) });
    return exit;
  } catch (error) {
    // `--version` anywhere in the command line replaces the command.
    if (error instanceof CommanderError && error.code === 'commander.version')
      return await runProgram([...argv.slice(0, 2), 'version']);
    // After `kubefault help`, commander reports the preset exit code, which is 4.
    if (called === 'help' && isKnownTopic(argv) && error instanceof CommanderError && error.code === 'commander.help')
      return 0;
    return printError(error, argv.includes('--debug'));
  }
}

/** The program with its general options and texts, but without commands. */
const createProgram = (name: string): Command =>
  new Command(name)
    .description('Tests for the ways Kubernetes clusters fail')
    .exitOverride()
    .showSuggestionAfterError()
    .showHelpAfterError('  kubefault --help prints the commands')
    // All other errors begin with the name of the program too.
    .configureOutput({ outputError: (text, write) => write(text.replace(/^error: /, 'kubefault: ')) })
    .addHelpText('after', exitCodes)
    .option('--debug', 'print the stack of an internal error')
    .option('-V, --version', 'print the version')
    .on('option:version', () => {
      throw new CommanderError(0, 'commander.version', '');
    })
    .configureHelp({
      showGlobalOptions: true,
      // `variablesText` describes the variables of all options in one sentence.
      optionDescription: option => new Help().optionDescription(option).replace(/ \(env: \w+\)|, env: \w+(?=\))/, ''),
    });

/** Does `help` stand alone or before the name of a command? */
function isKnownTopic(argv: readonly string[]): boolean {
  const topic = argv[argv.indexOf('help') + 1];
  return topic === undefined || Object.hasOwn(commands, topic);
}

/** Prints an error and returns the exit code. Only internal errors have a stack. */
function printError(error: unknown, debug: boolean): number {
  // Commander has already printed the message. Help and --version end here too.
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
  if (error instanceof KubefaultError) {
    process.stderr.write(`kubefault: ${error.message}\n  ${error.hint}\n`);
    return error.exit;
  }
  const known = error instanceof Error ? error : new Error(String(error));
  process.stderr.write(`kubefault: internal error: ${debug ? (known.stack ?? known.message) : known.message}\n`);
  if (!debug) process.stderr.write('  run again with --debug for the stack, and please report it\n');
  return 4;
}

import vm from 'node:vm';

/** Functions that end the process. If a check called one of them, the run could end with exit code 0. */
const exits = ['exit', 'reallyExit', 'abort', 'kill'] as const;

/** Thrown if the work exceeds its time limit. */
export class TimedOut extends Error {
  override readonly name = 'TimedOut';
}

/** Thrown if a signal interrupts the work. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted';
}

/** Created once, because creating a context takes longer than most checks. */
const context = vm.createContext({ work: (): void => {} }) as { work: () => void };
const script = new vm.Script('work()');
let isRunning = false;

/**
 * Runs the code of a check for at most `limit` milliseconds. The limit also ends code that never yields. The code
 * cannot end the process. If the code calls this function again, the limit of the outer call counts.
 *
 * `breakOnSigint` lets Ctrl-C end the code at once. But just before and after such a call, Node.js does not listen for
 * SIGINT: a signal then ends the process or is lost. Use `breakOnSigint` only for code that is known to take long.
 *
 * @throws TimedOut, Interrupted, or what the work throws.
 */
export function runInSandbox(limit: number, work: () => void, breakOnSigint = false): void {
  if (isRunning) {
    work();
    return;
  }
  isRunning = true;
  const restoreExits = disableExits();
  try {
    context.work = work;
    script.runInContext(context, { timeout: limit, breakOnSigint });
  } catch (error) {
    const code = (error as { code?: string } | undefined)?.code;
    if (code === 'ERR_SCRIPT_EXECUTION_INTERRUPTED') {
      // Node.js did not call the handlers of the run for this signal. So they are called here.
      process.emit('SIGINT', 'SIGINT');
      throw new Interrupted('the run was interrupted');
    }
    if (code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw new TimedOut(`the check timed out after ${limit / 1000} s`);
    throw error;
  } finally {
    isRunning = false;
    context.work = () => {};
    restoreExits();
  }
}

/**
 * Makes the functions that end the process throw. The returned function restores them, and the exit code of the
 * process.
 */
function disableExits(): () => void {
  const functions = process as unknown as Record<(typeof exits)[number], unknown>;
  const originals = exits.map(name => [name, functions[name]] as const);
  const exitCode = process.exitCode;
  for (const name of exits)
    functions[name] = () => {
      throw new Error(`process.${name} was called; a check cannot end the run`);
    };
  return () => {
    for (const [name, original] of originals) functions[name] = original;
    process.exitCode = exitCode;
  };
}

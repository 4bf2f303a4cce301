import { spawn } from 'node:child_process';
import { createInterface } from 'node:readline';
import { PassThrough, type Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import { DomainError, messageOf } from '#libs/errors';
import { FIXED_PATH } from '../command/command-runner.js';
import { CommandFailed } from '../command/command-failed.js';
import { usualPriority } from './priority.js';

export interface PipedProgram {
  readonly program: string;
  readonly args: readonly string[];
  /** Variables in addition to PATH and LC_ALL. Pass passwords here, because a process list shows arguments. */
  readonly environment?: Readonly<Record<string, string>>;
  /** The working directory, `/` by default. It must not be on an NFS mount, where a hang would block the caller. */
  readonly directory?: string;
  readonly input?: Readable;
  /** Consumes the program's entire output. */
  readonly output?: (from: Readable) => Promise<void>;
  /**
   * Aborting this signal kills the program and throws the signal's reason without waiting for the exit, because a
   * process that waits for a dead disk may never exit.
   */
  readonly signal?: AbortSignal;
  /**
   * A pattern for text to remove from the program's error output, of which only the end is kept. The pattern needs the
   * `g` flag.
   */
  readonly errorNoise?: RegExp;
  /** Is called with each line of the error output. */
  readonly onErrorLine?: ((line: string) => void) | undefined;
}

const SHOWN_OF_STDERR = 800;
/** These errors mean that the program exited before reading all input. Its own error output explains why. */
const EARLY_END = ['EPIPE', 'ERR_STREAM_PREMATURE_CLOSE'];

/**
 * Runs a program whose input or output is too large for memory. Throws a DomainError `command-failed` with its error
 * output. An error from `output` or `input` kills the program.
 */
export async function pipeProgram(command: PipedProgram): Promise<void> {
  const [program = '', ...args] = [...usualPriority(), ...identity(), command.program, ...command.args];
  const child = spawn(program, args, {
    cwd: command.directory ?? '/',
    env: { PATH: FIXED_PATH, LC_ALL: 'C', ...command.environment },
    stdio: ['pipe', 'pipe', 'pipe'],
  });
  let words = '';
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    words += text;
    if (command.errorNoise !== undefined) words = words.replaceAll(command.errorNoise, '');
    words = words.slice(-SHOWN_OF_STDERR);
  });
  if (command.onErrorLine !== undefined) createInterface({ input: child.stderr }).on('line', command.onErrorLine);
  const ended = new Promise<DomainError | null>((resolve) => {
    child.once('error', (cause) =>
      resolve(new DomainError('command-failed', `${command.program}: ${messageOf(cause)}`, { cause })),
    );
    child.once('close', (exitCode, signal) => {
      const output = words.trim();
      const message = `${command.program}: ${signal ?? `exit ${exitCode}`}: ${output}`;
      resolve(exitCode === 0 ? null : new CommandFailed(message, { exitCode, signal, output }));
    });
  });
  const failures: unknown[] = [];
  const orKill = (error: unknown): void => {
    failures.push(error);
    child.kill('SIGKILL');
    // Unread output would keep the `close` event from firing.
    child.stdout.destroy();
  };
  // Start reading the output now, because Node.js discards output that has no reader when the program exits.
  const taken =
    command.output === undefined
      ? void child.stdout.resume()
      : command.output(child.stdout.pipe(new PassThrough())).catch(orKill);
  if (command.input === undefined) child.stdin.end();
  const given = command.input === undefined ? undefined : pipeline(command.input, child.stdin).catch((error: unknown) => {
    if (!EARLY_END.includes((error as NodeJS.ErrnoException).code ?? '')) orKill(error);
  }); // prettier-ignore
  const aborted = new Promise<never>((_resolve, reject) => {
    const abort = (): void => {
      orKill(command.signal?.reason);
      child.stderr.destroy();
      child.unref();
      reject(command.signal?.reason as Error);
    };
    if (command.signal?.aborted === true) abort();
    command.signal?.addEventListener('abort', abort, { once: true });
    void ended.then(() => command.signal?.removeEventListener('abort', abort));
  });
  const [failure] = await Promise.race([Promise.all([ended, taken, given]), aborted]);
  if (failures.length > 0) throw failures[0];
  if (failure !== null) throw failure;
}

/**
 * If this process has temporarily changed its effective user, its children must not be able to change back; see
 * setpriv(1).
 */
function identity(): string[] {
  const [uid, gid] = [process.geteuid?.(), process.getegid?.()];
  if (uid === undefined || gid === undefined || uid === process.getuid?.()) return [];
  return ['/usr/bin/setpriv', `--reuid=${uid}`, `--regid=${gid}`, '--keep-groups', '--no-new-privs', '--'];
}

import { DomainError, messageOf } from '#libs/errors';
import type { CommandResult, CommandRunner, HostCommand } from './command-runner.js';
import { cheapestStarter } from './posix-spawn.js';
import type { ProgramStarter, StartedProgram } from './start-program.js';
import { CommandFailed, OutputLimitExceeded } from './command-failed.js';

const DEFAULT_TIMEOUT_MS = 10_000;
const DEFAULT_OUTPUT_BYTES = 16 * 1024 * 1024;
const SHOWN_OF_EACH_END = 400;

const lineOf = (command: HostCommand): string => [command.program, ...command.args].join(' ').slice(0, 300);

class Collector {
  private readonly chunks: Buffer[] = [];
  private bytes = 0;

  constructor(private readonly limit: number) {}

  /** Returns false once the limit is exceeded. */
  append(chunk: Buffer): boolean {
    this.bytes += chunk.length;
    if (this.bytes <= this.limit) this.chunks.push(chunk);
    return this.bytes <= this.limit;
  }

  get text(): string {
    return Buffer.concat(this.chunks).toString('utf8');
  }
}

/** Runs each program in its own process group, with only `LC_ALL=C` and a fixed PATH in its environment. */
export class SpawnRunner implements CommandRunner {
  /** The default starter is loaded with the first command, because many processes never run one. */
  constructor(private readonly starter?: ProgramStarter) {}

  async run(command: HostCommand): Promise<CommandResult> {
    try {
      return await collectResult(command, (this.starter ?? cheapestStarter()).start(command.program, command.args));
    } catch (cause) {
      if (cause instanceof DomainError || cause instanceof TypeError) throw cause;
      const hint = `Install the program ${command.program}.`;
      throw new DomainError('command-failed', `${lineOf(command)}: ${messageOf(cause)}.`, { cause, hint });
    }
  }
}

async function collectResult(command: HostCommand, child: StartedProgram): Promise<CommandResult> {
  const limit = command.maxOutputBytes ?? DEFAULT_OUTPUT_BYTES;
  const timeoutMs = command.timeoutMs ?? DEFAULT_TIMEOUT_MS;
  const [stdout, stderr] = [new Collector(limit), new Collector(limit)];
  let failure: DomainError | undefined;
  const abort = (error: DomainError): void => {
    failure ??= error;
    child.signal('SIGKILL');
  };
  const tooMuch = (): void => abort(new OutputLimitExceeded(`${lineOf(command)}: more than ${limit} bytes of output.`));
  const tooLate = (): void =>
    abort(new DomainError('command-timeout', `${lineOf(command)}: no end after ${timeoutMs} ms.`));
  const timer = setTimeout(tooLate, timeoutMs);
  const ended = child.ended.finally(() => clearTimeout(timer));
  child.stdout.on('data', (chunk: Buffer) => stdout.append(chunk) || tooMuch());
  child.stderr.on('data', (chunk: Buffer) => stderr.append(chunk) || tooMuch());
  child.stdin.on('error', () => undefined);
  child.stdin.end(command.stdin ?? '');
  const { code, signal } = await ended;
  if (failure !== undefined) throw failure;
  const result = { exitCode: code ?? -1, stdout: stdout.text, stderr: stderr.text };
  if (!(command.expectedExitCodes ?? [0]).includes(result.exitCode)) throw failed(command, result, signal);
  return result;
}

/** Some programs name the cause of a failure first, and others only after their warnings. */
const shortenOutput = (text: string): string =>
  text.length <= 2 * SHOWN_OF_EACH_END
    ? text
    : `${text.slice(0, SHOWN_OF_EACH_END)}\n…\n${text.slice(-SHOWN_OF_EACH_END)}`;

function failed(command: HostCommand, result: CommandResult, signal: string | null): CommandFailed {
  const ending = signal === null ? `exit ${result.exitCode}` : `ended by ${signal}`;
  const output = shortenOutput(result.stderr.trim() || result.stdout.trim());
  const exitCode = signal === null ? result.exitCode : null;
  return new CommandFailed(`${lineOf(command)}: ${ending}: ${output}`, { exitCode, signal, output });
}

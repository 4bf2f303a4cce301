import { serialize } from 'node:v8';
import { DomainError } from '#libs/errors';
import { SpawnRunner, wrapCommand, CommandFailed, OutputLimitExceeded, embedFile, FILTER_PREFIX } from '#libs/host';
import { Mutex } from './mutex.js';
import { loadParserProgram, type ParserName } from './parser-programs.js';

export interface ParserLimits {
  /** CPU time does not grow with the load of the node, so all nodes refuse the same inputs. */
  readonly cpuSeconds: number;
  readonly memoryMegabytes: number;
}

const RUN_PARSER = embedFile(import.meta.url, './run-parser.js');
/** Debian reserves this id. As `nobody`, a parser could read the mail relay's password from a running msmtp. */
const PARSER_USER = { uid: 65_533, gid: 65_533 };
const DEFAULT_LIMITS: ParserLimits = { cpuSeconds: 15, memoryMegabytes: 256 };
const TIMEOUT_MS = 300_000;
const RESULT_BYTES = 4 * 2 ** 20;
/** The kernel enforces the CPU time with the first signal, and V8 aborts with the others when its memory is full. */
const LIMIT_SIGNALS = ['SIGXCPU', 'SIGABRT', 'SIGTRAP'];

const isOverLimit = (error: unknown): boolean =>
  error instanceof OutputLimitExceeded ||
  (error instanceof CommandFailed && LIMIT_SIGNALS.includes(error.signal ?? ''));

type Outcome<Result> =
  | { readonly result: Result }
  | { readonly refusal: Pick<DomainError, 'code' | 'message' | 'hint'> };

/** The input of a parser needs more CPU time or memory than it may have. Another attempt would fail again. */
export class ParserLimitExceeded extends DomainError {
  constructor(subject: string, cause: unknown) {
    super('invalid-input', `Reading ${subject} needs too much CPU time or memory.`, { cause });
  }
}

/**
 * Returns a function that runs a parser in an unprivileged process, one call at a time. The agent's event loop renews the
 * leases, so it must not parse a customer's files. `subject` names these files in messages. The result must be JSON.
 */
export function isolateParser<Parser extends (...args: never[]) => unknown>(
  name: ParserName,
  subject: string,
  { cpuSeconds, memoryMegabytes }: ParserLimits = DEFAULT_LIMITS,
): (...args: Parameters<Parser>) => Promise<ReturnType<Parser>> {
  const turns = new Mutex();
  const nodeArgs = ['--input-type=module', `--max-old-space-size=${memoryMegabytes}`, '-e', RUN_PARSER];
  const prefix = ['/usr/bin/prlimit', `--cpu=${cpuSeconds}:${cpuSeconds + 5}`, '--core=0', ...FILTER_PREFIX];
  const identity = process.getuid?.() === 0 ? { user: PARSER_USER } : {};
  // setpriv comes last, because it can still execute a Node.js in a directory that only root may enter.
  const command = wrapCommand(
    { program: process.execPath, args: nodeArgs },
    { prefix, deathSignal: 'KILL', ...identity },
  );
  return (...args) =>
    turns.run(async () => {
      const stdin = serialize([await loadParserProgram(name), args]);
      const run = { ...command, stdin, timeoutMs: TIMEOUT_MS, maxOutputBytes: RESULT_BYTES };
      const { stdout } = await new SpawnRunner().run(run).catch((error: unknown) => {
        throw isOverLimit(error) ? new ParserLimitExceeded(subject, error) : error;
      });
      const outcome = JSON.parse(stdout) as Outcome<ReturnType<Parser>>;
      if ('result' in outcome) return outcome.result;
      const { code, message, hint } = outcome.refusal;
      throw new DomainError(code, message, hint === undefined ? {} : { hint });
    });
}

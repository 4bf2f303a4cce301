import { CommanderError, type Command } from 'commander';
import { ApiProblem } from '#libs/api-client';
import { DomainError, type ReceivedAdvice } from '#libs/errors';
import { DocumentsRefused } from './apply/faults.js';
import { NotSent } from './curl.js';
import { buildCli } from './cli.js';
import type { CliWorld } from './session.js';
import { inCliWords, placeOf } from './cli-words.js';
import { EXIT, exitCodeOf, ForeignExit, OperationFailed, UsageError } from './exit-codes.js';
import { safeText } from './output/table.js';

/** Runs one command line and returns the exit status. */
export async function run(args: readonly string[], world: CliWorld): Promise<number> {
  let running: Command | null = null;
  try {
    const program = buildCli(world).hook('preAction', (_program, command) => void (running = command));
    // Only the first argument counts, because elsewhere `version` or `-v` can be a value.
    const asksForVersion = args[0] === 'version' || args[0] === '-v';
    await program.parseAsync(asksForVersion ? ['--version'] : args, { from: 'user' });
    return EXIT.done;
  } catch (error) {
    // Do not print errors from Commander, because Commander has already printed them. Commander also throws after
    // --help, with exit code 0.
    if (error instanceof NotSent) return EXIT.done;
    if (error instanceof CommanderError) return error.exitCode === 0 ? EXIT.done : EXIT.usage;
    if (error instanceof ForeignExit) return error.exitCode;
    for (const line of formatError(error, running)) world.streams.err(`${line}\n`);
    return exitCodeOf(error);
  }
}

/** Formats an error with the options that it concerns and a hint for fixing it. */
function formatError(error: unknown, command: Command | null): string[] {
  if (error instanceof ApiProblem) return problemLines(error, command).map(safeText);
  if (error instanceof DomainError || error instanceof OperationFailed)
    return [error.message, ...hintLine(error)].map(safeText);
  if (error instanceof DocumentsRefused) return [error.message, ...error.lines].map(safeText);
  if (error instanceof UsageError) return [safeText(error.message)];
  return [error instanceof Error ? (error.stack ?? error.message) : String(error)];
}

function problemLines(problem: ApiProblem, command: Command | null): string[] {
  const { message, faults } = problem;
  const [only] = faults;
  // With a single fault, the message already contains it, so it is not listed again.
  if (faults.length === 1 && only !== undefined && message.includes(only.message.replace(/\.$/, ''))) {
    // Add a colon if the fault is a full sentence.
    const place = `${placeOf(only.pointer, command)}${/^[A-Z]/.test(only.message) ? ':' : ''}`;
    const said = only.pointer === '' ? message : message.replace(only.pointer, place);
    return [said, ...hintLine(only), ...hintLine(problem)];
  }
  const lines = faults.map((fault) => {
    const how = fault.hint === undefined ? '' : ` (${inCliWords(fault)})`;
    return `  ${placeOf(fault.pointer, command)}: ${fault.message}${how}`;
  });
  return [message, ...lines, ...hintLine(problem)];
}

const hintLine = (advice: ReceivedAdvice): string[] => (advice.hint === undefined ? [] : [`→ ${inCliWords(advice)}`]);

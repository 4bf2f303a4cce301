import { readFileSync } from 'node:fs';
import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { SITE_RUN_LIMITS } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { idempotent } from '../../../change.js';
import { EXIT, ForeignExit, OperationFailed, UsageError } from '../../../exit-codes.js';
import { duration } from '../../../options.js';
import type { Session, SessionOf } from '../../../session.js';
import { siteOf } from '../lookup/find-site.js';
import { pollRun, RUN_ROUTE, type RunPath } from './poll-run.js';

interface RunOptions {
  readonly directory?: string;
  readonly stdin?: string;
  readonly timeout?: number;
}

type Ending = Schemas['SiteRunEndingView'];

/** The status of timeout(1). */
const TIMED_OUT = 124;
const SIGNAL_STATUSES = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129, SIGPIPE: 141 } as const;

const FAILURES: Readonly<Record<Exclude<Ending['reason'], 'exited'>, readonly [string, string?]>> = {
  'timed-out': ['The command was killed at its time limit.', 'Raise the limit with --timeout, or use SSH.'],
  'output-limit': [
    `The command was killed after ${SITE_RUN_LIMITS.outputBytes / 2 ** 20} MiB of output.`,
    'Let it write to a file, or use SSH.',
  ],
  cancelled: ['The command was cancelled.'],
  revoked: ['The command was killed, because the site was suspended, moved or deleted, or its shell was switched off.'],
};

/** Adds `sites shell` and `sites run`. */
export function addShell(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('shell <site>')
    .description('show how to open a shell in a site by SSH, and whether that works')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: (await siteOf(session, name)).body.id } };
      session.printer.show(unwrap(await session.api.GET('/api/v1/sites/{id}/shell', { params })).body);
    });

  noun
    .command('run <site> <command...>')
    .description("run a command in a site's sandbox, and exit with its status; put -- before the command")
    .option('--directory <path>', "working directory, such as html (default: the site's directory)")
    .option('--stdin <file>', "a file of up to 256 KiB as the command's input; - for standard input")
    .option('--timeout <duration>', 'kill the command after this time, at most 1h (default: 10m)', duration)
    .action(async (name: string, words: string[], { directory, stdin, timeout }: RunOptions, command: Command) => {
      const session = sessionOf(command);
      const body = {
        command: words,
        ...(directory === undefined ? {} : { directory }),
        ...(stdin === undefined ? {} : { stdin: readInput(stdin) }),
        ...(timeout === undefined ? {} : { timeoutSeconds: timeout }),
      };
      const { id } = (await siteOf(session, name)).body;
      const params = { path: { id }, header: idempotent() };
      const run = unwrap(await session.api.POST('/api/v1/sites/{id}/runs', { params, body })).body;
      exitAs(await relayOutput(session, { id, runId: run.id }));
    });
}

function readInput(file: string): string {
  let bytes: Buffer;
  try {
    bytes = readFileSync(file === '-' ? 0 : file);
  } catch (error) {
    throw new UsageError(`The input ${file} cannot be read: ${messageOf(error)}`);
  }
  if (bytes.length <= SITE_RUN_LIMITS.stdinBytes) return bytes.toString('base64');
  throw new UsageError('The input is larger than 256 KiB. Upload it to the site, or use SSH.');
}

/** Prints the output as it arrives. A signal, or a reader that has left, ends the command as it would a local one. */
async function relayOutput(session: Session, path: RunPath): Promise<Ending> {
  const { api, printer } = session;
  const interruption = new AbortController();
  const interrupt = (signal: NodeJS.Signals): void => interruption.abort(signal);
  const signals = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;
  for (const signal of signals) process.once(signal, interrupt);
  let cancelling: Promise<unknown> = Promise.resolve();
  interruption.signal.addEventListener('abort', () => {
    cancelling = api.DELETE(RUN_ROUTE, { params: { path } }).catch(() => undefined);
  });
  try {
    for (let after = 0; ;) {
      const { output, next, ending } = await pollRun(session, path, after, interruption.signal);
      for (const { stream, data } of output) await printer.relay(stream, Buffer.from(data, 'base64'));
      if (ending?.reason === 'cancelled' && interruption.signal.aborted)
        throw new ForeignExit(SIGNAL_STATUSES[interruption.signal.reason as keyof typeof SIGNAL_STATUSES]);
      if (ending !== null) return ending;
      if (!printer.isRead) interrupt('SIGPIPE');
      after = next;
    }
  } finally {
    for (const signal of signals) process.off(signal, interrupt);
    await cancelling;
  }
}

function exitAs({ reason, exitStatus }: Ending): void {
  if (reason === 'exited') {
    if (exitStatus !== 0) throw new ForeignExit(exitStatus ?? EXIT.operationFailed);
    return;
  }
  const [message, hint] = FAILURES[reason];
  throw new OperationFailed(message, hint, reason === 'timed-out' ? TIMED_OUT : EXIT.operationFailed);
}

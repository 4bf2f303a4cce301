import { Readable } from 'node:stream';
import { DomainError } from '#libs/errors';
import { CommandFailed, type PipedProgram } from '#libs/host';
import type { Clock } from '../../shared/clock.js';

const STALL_MINUTES = 15;

/** A large site may take days on a slow line, so the limit is on the time in which `work` makes no progress. */
export async function withStallLimit(
  clock: Clock,
  hasProgressedSince: (time: Date) => boolean | Promise<boolean>,
  work: (signal: AbortSignal) => Promise<void>,
): Promise<void> {
  const limit = new AbortController();
  const watch = async (): Promise<void> => {
    let since: Date;
    do {
      since = new Date();
      await clock.sleep(STALL_MINUTES * 60_000, limit.signal);
    } while (!limit.signal.aborted && (await hasProgressedSince(since)));
    const message = `The backup destination has sent nothing for ${STALL_MINUTES} minutes, so the restore was stopped.`;
    limit.abort(new DomainError('command-timeout', message));
  };
  void watch();
  await work(limit.signal).finally(() => limit.abort());
}

/** Like `withStallLimit`, for a program whose progress is its output, which goes to `consume`. */
export function withIdleLimit(
  clock: Clock,
  consume: (output: Readable) => Promise<void>,
  run: (io: { readonly output: typeof consume; readonly signal: AbortSignal }) => Promise<void>,
): Promise<void> {
  let lastChunkMs = 0;
  async function* observe(chunks: AsyncIterable<Buffer>): AsyncGenerator<Buffer> {
    for await (const chunk of chunks) {
      lastChunkMs = Date.now();
      yield chunk;
    }
  }
  return withStallLimit(
    clock,
    (since) => lastChunkMs > since.getTime(),
    (signal) => run({ signal, output: (from) => consume(Readable.from(observe(from), { objectMode: false })) }),
  );
}

/**
 * `restic restore` goes on after an error, and buries the reason under its consequences for each file. Returns options
 * that end the run at the first error.
 */
export function stopAtFirstError(signal: AbortSignal): Pick<PipedProgram, 'signal' | 'onErrorLine'> {
  const failed = new AbortController();
  let failedRequest = '';
  return {
    signal: AbortSignal.any([signal, failed.signal]),
    onErrorLine: (line) => {
      if (line.startsWith('Load(')) failedRequest = line;
      if (!line.startsWith('ignoring error for ')) return;
      const output = `${line.replace('ignoring ', '')}\n${failedRequest}`.trim();
      failed.abort(new CommandFailed(`restic: ${output}`, { exitCode: 1, signal: null, output }));
    },
  };
}

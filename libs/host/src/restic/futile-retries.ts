import { CommandFailed } from '../command/command-failed.js';
import type { PipedProgram } from '../processes/pipe-program.js';
import { findResticFault } from './restic-errors.js';

const RETRY = /^\w+\(<(\w+).* returned error, retrying after /;
const MAX_RETRIES = 3;

type Watched = Pick<PipedProgram, 'signal' | 'onErrorLine'>;

/**
 * Since 0.17, restic repeats a failed request for 15 minutes. That bridges an outage in the middle of a backup, but only
 * hides the reason if the repository cannot be opened or written to at all. Returns options that end such a run.
 */
export function stopFutileRetries({ signal, onErrorLine }: Watched): Required<Watched> {
  const futile = new AbortController();
  let retries = 0;
  return {
    signal: signal === undefined ? futile.signal : AbortSignal.any([signal, futile.signal]),
    onErrorLine: (line) => {
      onErrorLine?.(line);
      const fileType = RETRY.exec(line)?.[1];
      if (fileType === undefined) return;
      const fault = findResticFault(line);
      if (fileType === 'config' || fault === 'read-only' || fault === 'full') retries += 1;
      if (retries === MAX_RETRIES)
        futile.abort(new CommandFailed(`restic: ${line}`, { exitCode: 1, signal: null, output: line }));
    },
  };
}

import type { Writable } from 'node:stream';
import type { Streams } from './printer.js';

/**
 * Wraps standard output and standard error. If the reader closes a stream early, as `head` and `grep -q` do, further
 * output is dropped, so that the command still finishes with its normal exit status.
 */
export function standardStreams(output: Writable, errors: Writable): Streams {
  const closed = new Set<Writable>();
  for (const stream of [output, errors]) {
    stream.on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'EPIPE') throw error;
      closed.add(stream);
    });
  }
  const write = (stream: Writable, text: string): void => {
    if (!closed.has(stream)) stream.write(text);
  };
  return {
    out: (text) => write(output, text),
    err: (text) => write(errors, text),
    isRead: () => !closed.has(output),
    bytes: (name, data) =>
      new Promise((resolve) => {
        const stream = name === 'stdout' ? output : errors;
        if (closed.has(stream)) resolve();
        else stream.write(data, () => resolve());
      }),
  };
}

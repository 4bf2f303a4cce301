import type { Readable, Writable } from 'node:stream';

const BUFFER_BYTES = 2 ** 20;

/**
 * Copies a stream without ending its target, and returns a function that discards the rest instead. `pipe` would write,
 * pause and resume for each TLS record of 16 KiB. This writes all that has arrived at once.
 */
export function relayBytes(from: Readable, to: Writable): () => void {
  const resume = (): void => void from.resume();
  const write = (chunk: Buffer): void => {
    if (!to.writable) return;
    if (to.writableCorked === 0) {
      to.cork();
      setImmediate(() => to.uncork());
    }
    to.write(chunk);
    if (to.writableLength >= BUFFER_BYTES) from.pause();
  };
  to.on('drain', resume);
  from.on('data', write).resume();
  return () => {
    to.off('drain', resume);
    from.off('data', write).resume();
  };
}

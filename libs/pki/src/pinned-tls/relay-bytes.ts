import type { Readable, Writable } from 'node:stream';
import { MessageChannel } from 'node:worker_threads';

const BUFFER_BYTES = 2 ** 20;

const { port1: closedPort } = new MessageChannel();
closedPort.close();

/**
 * V8 collects the whole heap after every few dozen megabytes of buffers, which costs more than their encryption. A
 * buffer that is transferred to a closed port is freed at once, and does not count.
 */
function freeChunks(chunks: readonly Buffer[]): void {
  // A chunk that is only a part of its buffer shares that buffer with other data.
  const buffers = chunks.filter(({ length, buffer }) => length === buffer.byteLength).map(({ buffer }) => buffer);
  closedPort.postMessage(null, buffers as ArrayBuffer[]);
}

/**
 * Copies a stream without ending its target, and returns a function that discards the rest instead. `pipe` would write,
 * pause and resume for each TLS record of 16 KiB. This writes all that has arrived at once.
 *
 * Each chunk is freed once it is written, so nothing else may keep it. Sockets and pipes do not.
 */
export function relayBytes(from: Readable, to: Writable): () => void {
  const written: Buffer[] = [];
  const resume = (): void => void from.resume();
  const flush = (): void => {
    to.uncork();
    freeChunks(written.splice(0));
  };
  const write = (chunk: Buffer): void => {
    if (!to.writable) return;
    if (to.writableCorked === 0) {
      to.cork();
      setImmediate(flush);
    }
    to.write(chunk, (error) => error ?? written.push(chunk));
    if (to.writableLength >= BUFFER_BYTES) from.pause();
  };
  to.on('drain', resume);
  from.on('data', write).resume();
  return () => {
    to.off('drain', resume);
    from.off('data', write).resume();
  };
}

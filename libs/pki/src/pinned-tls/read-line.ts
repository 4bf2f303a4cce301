import { finished, type Readable } from 'node:stream';

/** Reads up to the next newline, and leaves the stream paused with whatever follows. */
export function readLine(stream: Readable, maxBytes: number): Promise<string> {
  return new Promise((resolve, reject) => {
    const parts: Buffer[] = [];
    let bytes = 0;
    const stopWatching = finished(stream, { writable: false }, (error) =>
      reject(error ?? new Error('the connection was closed')),
    );
    const receive = (chunk: Buffer): void => {
      const end = chunk.indexOf('\n');
      const part = end === -1 ? chunk : chunk.subarray(0, end);
      parts.push(part);
      bytes += part.length;
      if (end === -1 && bytes <= maxBytes) return;
      stream.pause().off('data', receive);
      stopWatching();
      if (end !== -1 && end + 1 < chunk.length) stream.unshift(chunk.subarray(end + 1));
      if (bytes > maxBytes) reject(new Error(`a line is longer than ${maxBytes} bytes`));
      else resolve(Buffer.concat(parts).toString());
    };
    stream.on('data', receive).resume();
  });
}

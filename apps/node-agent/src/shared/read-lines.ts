import type { Readable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';

/**
 * Yields the lines of a stream, and lets the agent's other work run after each chunk. Unlike `node:readline`, it needs
 * little memory for any input: a line ends after `maxBytes`, and the rest of it is dropped.
 */
export async function* readLines(
  from: Readable,
  maxBytes: number,
  separator = '\n',
  encoding: BufferEncoding = 'utf8',
): AsyncGenerator<string> {
  let begun: Buffer = Buffer.alloc(0);
  const continued = (part: Buffer): Buffer => Buffer.concat([begun, part.subarray(0, maxBytes - begun.length)]);
  for await (const chunk of from as AsyncIterable<Buffer>) {
    let start = 0;
    for (let end = chunk.indexOf(separator); end !== -1; end = chunk.indexOf(separator, start)) {
      yield continued(chunk.subarray(start, end)).toString(encoding);
      [begun, start] = [Buffer.alloc(0), end + 1];
    }
    begun = continued(chunk.subarray(start));
    await nextTurn();
  }
  if (begun.length > 0) yield begun.toString(encoding);
}

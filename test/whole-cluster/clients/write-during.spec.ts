import { describe, expect, it } from 'vitest';
import { keepWriting, type Writer } from './write-during.js';

describe(keepWriting.name, () => {
  it('goes on beside a request that hangs, and still reports how that request ends', async () => {
    const finished = new AbortController();
    let reset: ((error: Error) => void) | undefined;
    const writer: Writer = {
      title: 'file writes',
      kind: 'file',
      pauseMs: 2,
      listStored: () => Promise.resolve([]),
      write() {
        if (reset === undefined) return new Promise((_resolve, reject) => (reset = reject));
        finished.abort();
        reset(new Error('reset'));
        return Promise.resolve();
      },
    };
    const attempts = await keepWriting(writer, finished.signal, 10);
    expect(attempts.map(({ failure }) => failure)).toEqual(['reset', null]);
  });
});

import { array, assert, integer, jsonValue, property } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { frameOf, FrameReader } from './journal-frames.js';

describe(FrameReader.name, () => {
  it('returns what was written, however the stream is split', async () => {
    await assert(
      property(array(jsonValue(), { minLength: 1 }), integer({ min: 1, max: 50 }), (messages, step) => {
        const stream = Buffer.concat(messages.map(frameOf));
        const read: unknown[] = [];
        const reader = new FrameReader();
        for (let at = 0; at < stream.length; at += step) {
          reader.push(stream.subarray(at, at + step), (message) => read.push(message));
        }
        expect(JSON.stringify(read)).toBe(JSON.stringify(messages));
      }),
      { seed: 3 },
    );
  });

  it('refuses another protocol', () => {
    expect(() => new FrameReader().push(Buffer.from('GET / HTTP/1.1'), () => undefined)).toThrow('too long');
  });
});

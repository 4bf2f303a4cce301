import { assert, property, string, uint8Array } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Parameters } from './parameters.js';

describe(Parameters.name, () => {
  it('reads any text and any octets from one query', async () => {
    await assert(
      property(string({ unit: 'grapheme', minLength: 1 }), uint8Array({ minLength: 1 }), (text, octets) => {
        const escaped = Buffer.from(octets).toString('hex').replaceAll(/../g, '%$&');
        const read = new Parameters().addForm(`${new URLSearchParams({ Text: text }).toString()}&udh=${escaped}`);
        expect([read.text('text'), read.octets('udh')]).toEqual([text, Buffer.from(octets)]);
      }),
      { seed: 5 },
    );
  });

  it('keeps a stray percent sign, and refuses a text in the wrong charset', () => {
    const read = new Parameters().addForm('a=100%&b=Gr%FC%DFe');
    expect(read.text('a')).toBe('100%');
    expect(() => read.text('b')).toThrow('not valid in its charset');
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type Multipart, placePart } from './place-part.js';

/** Returns the assembled texts, newest first. A `?` follows a part that may be a retransmission. */
function receive(total: number, arrivals: readonly (readonly [number, string])[]): string[] {
  let texts: Multipart[] = [];
  for (const [count, [index, octets]] of arrivals.entries()) {
    const placed = placePart(texts, { id: String(count), index, total }, { dataCoding: 0, octets });
    if (placed === null) continue;
    const text = { ...placed, isOpen: !placed.parts.every((part) => part?.isRepeat === false) };
    texts = [text, ...texts.filter(({ id }) => id !== text.id)].sort((one, other) => Number(other.id) - Number(one.id));
  }
  return texts.map(({ parts }) =>
    parts.map((part) => (part ? part.octets + (part.isRepeat ? '?' : '') : '-')).join(''),
  );
}

describe(placePart.name, () => {
  it.each([
    ['a part of the first text is lost', '0a 0x 1y', ['xy', 'a-']],
    ['a part of the first text comes again', '0a 1b 1b 0x 1y', ['xy', 'ab']],
    ['both texts begin alike', '0a 1b 0a 1y', ['a?y', 'ab']],
  ])('keeps two texts with one reference apart when %s', (_case, arrivals, texts) => {
    const parts = arrivals.split(' ').map((one) => [Number(one[0]), one.slice(1)] as const);
    expect(receive(2, parts)).toEqual(texts);
  });

  it('assembles one text from parts that arrive in any order or repeatedly', async () => {
    const arrivals = fc
      .array(fc.nat(3), { maxLength: 12 })
      .chain((again) => fc.shuffledSubarray([0, 1, 2, 3, ...again], { minLength: 4 + again.length }));
    await fc.assert(
      fc.property(arrivals, (order) => {
        const parts = order.map((index) => [index, 'abcd'.charAt(index)] as const);
        expect(receive(4, parts).filter((text) => /[a-d](?!\?)/.test(text))).toEqual(['abcd']);
      }),
      { seed: 20_261_226 },
    );
  });
});

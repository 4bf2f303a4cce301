import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RecordReader, toRecord } from './record.js';

const SEED = { seed: 5531 };

function fragment(bytes: Uint8Array, isLast: boolean): Buffer {
  const record = toRecord(Buffer.from(bytes));
  if (!isLast) record.writeUInt32BE(bytes.length);
  return record;
}

function cut(bytes: Buffer, sizes: readonly number[]): Buffer[] {
  const pieces: Buffer[] = [];
  let at = 0;
  for (let turn = 0; at < bytes.length; turn += 1) {
    const size = sizes[turn % sizes.length] ?? 1;
    pieces.push(bytes.subarray(at, at + size));
    at += size;
  }
  return pieces;
}

const record = fc.array(fc.uint8Array({ maxLength: 30 }), { minLength: 1, maxLength: 5 });
const toWire = (fragments: readonly Uint8Array[]): Buffer =>
  Buffer.concat(fragments.map((bytes, place) => fragment(bytes, place === fragments.length - 1)));

describe(RecordReader.name, () => {
  it('reassembles records, however they are split into fragments and chunks', async () => {
    await fc.assert(
      fc.property(
        fc.array(record, { maxLength: 5 }),
        fc.array(fc.integer({ min: 1, max: 40 }), { minLength: 1, maxLength: 6 }),
        (records, sizes) => {
          const reader = new RecordReader(1000);
          const seen = cut(Buffer.concat(records.map(toWire)), sizes).flatMap((piece) => [...reader.push(piece)]);
          expect(seen.map((one) => one.toString('hex'))).toEqual(
            records.map((fragments) => Buffer.concat(fragments).toString('hex')),
          );
        },
      ),
      SEED,
    );
  });

  it('returns nothing for a truncated record', async () => {
    await fc.assert(
      fc.property(record, fc.nat(), (fragments, length) => {
        const wire = toWire(fragments);
        expect([...new RecordReader(1000).push(wire.subarray(0, length % wire.length))]).toEqual([]);
      }),
      SEED,
    );
  });

  it.each([
    ['one fragment that is too long', Buffer.from('ffffffff', 'hex')],
    [
      'fragments that are too long together',
      Buffer.concat([fragment(Buffer.alloc(99), false), fragment(Buffer.alloc(2), true)]),
    ],
    ['empty fragments without an end', Buffer.alloc(4 * 5000)],
  ])('refuses %s', (_, wire) => {
    expect(() => [...new RecordReader(100).push(wire)]).toThrow(expect.objectContaining({ code: 'TOO_LARGE' }));
  });
});

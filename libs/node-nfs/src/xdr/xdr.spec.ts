import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { RpcError } from '../errors.js';
import { XdrReader } from './reader.js';
import { XdrWriter } from './writer.js';

const SEED = { seed: 1813 };
const value = fc.record({
  number: fc.nat({ max: 0xffff_ffff }),
  large: fc.bigInt({ min: 0n, max: 2n ** 64n - 1n }),
  bytes: fc.uint8Array({ maxLength: 40 }),
  text: fc.string({ unit: 'binary', maxLength: 20 }),
  list: fc.array(fc.nat({ max: 0xffff_ffff }), { maxLength: 9 }),
});

function write(one: typeof value extends fc.Arbitrary<infer T> ? T : never): Buffer {
  const writer = new XdrWriter().uint32(one.number).uint64(one.large).opaque(one.bytes).text(one.text);
  return writer.array(one.list, (item) => void writer.uint32(item)).bytes();
}

function read(bytes: Buffer): unknown {
  const reader = new XdrReader(bytes);
  const read = {
    number: reader.uint32(),
    large: reader.uint64(),
    bytes: new Uint8Array(reader.opaque(40)),
    text: reader.text(100),
    list: reader.array(9, () => reader.uint32()),
  };
  expect(reader.remaining).toBe(0);
  return read;
}

describe(XdrReader.name, () => {
  it('reads what the writer wrote, aligned to four bytes', async () => {
    await fc.assert(
      fc.property(value, (one) => {
        const bytes = write(one);
        expect(bytes.length % 4).toBe(0);
        expect(read(bytes)).toEqual(one);
      }),
      SEED,
    );
  });

  it('rejects truncated input', async () => {
    await fc.assert(
      fc.property(value, fc.nat(), (one, cut) => {
        const bytes = write(one);
        expect(() => read(bytes.subarray(0, cut % bytes.length))).toThrow(RpcError);
      }),
      SEED,
    );
  });

  it('throws only RpcError, whatever the bytes are', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        const reader = new XdrReader(Buffer.from(bytes));
        try {
          reader.list(8, () => [reader.opaque(16), reader.optional(() => reader.uint64()), reader.text(8)]);
        } catch (error) {
          expect(error).toBeInstanceOf(RpcError);
        }
      }),
      SEED,
    );
  });

  it.each([
    ['bytes', (reader: XdrReader) => reader.opaque(1024)],
    ['items', (reader: XdrReader) => reader.array(1024, () => reader.uint32())],
  ])('rejects a length of 4 GB before it allocates memory for the %s', (_, readIt) => {
    expect(() => readIt(new XdrReader(Buffer.from('ffffffff', 'hex')))).toThrow(
      expect.objectContaining({ code: 'TOO_LARGE' }),
    );
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type CommandName, COMMANDS } from './commands.js';
import { PduFault } from './byte-reader.js';
import type { FieldKind } from './fields.js';
import { Frames } from './frames.js';
import { LAYOUTS } from './layouts.js';
import { decodePdu, encodePdu, type OutgoingPdu } from './pdu.js';
import { STATUS } from './statuses.js';

const names = Object.keys(COMMANDS) as CommandName[];
const int1 = fc.integer({ min: 0, max: 0xff });
const text = fc.string({ unit: fc.integer({ min: 1, max: 0xff }).map((code) => String.fromCharCode(code)), maxLength: 30 }); // prettier-ignore
const address = fc.record({ ton: int1, npi: int1, address: text });
const octets = fc.uint8Array({ maxLength: 255 }).map((bytes) => Buffer.from(bytes));
const FIELDS: Readonly<Record<FieldKind, fc.Arbitrary<unknown>>> = {
  int1,
  int4: fc.nat(),
  text,
  address,
  message: octets,
  destinations: fc.array(fc.oneof(address, fc.record({ list: text })), { maxLength: 5 }),
  unsuccessful: fc.array(fc.record({ ton: int1, npi: int1, address: text, status: fc.nat() }), { maxLength: 5 }),
};
const optional = fc.record(
  {
    sarReference: fc.integer({ min: 0, max: 0xffff }),
    qosTimeToLive: fc.nat(),
    receiptedMessageId: text,
    messageState: int1,
    messagePayload: octets,
    others: fc
      .array(octets, { minLength: 1, maxLength: 3 })
      .map((all) => new Map(all.map((one, at) => [0x1400 + at, one]))),
  },
  { requiredKeys: [] },
);
const anyPdu = fc.constantFrom(...names).chain((command) => {
  const fields = Object.entries(LAYOUTS[command]).map(([name, kind]) => [name, FIELDS[kind as FieldKind]] as const);
  return fc.record({
    command: fc.constant(command),
    sequence: fc.integer({ min: 1, max: 0x7fff_ffff }),
    status: fc.nat(),
    body: fc.record(Object.fromEntries(fields)),
    optional,
  });
});

describe('SMPP PDUs', () => {
  it('are read as they were written, and never past their end', async () => {
    await fc.assert(
      fc.property(anyPdu, fc.nat(), (pdu, place) => {
        const bytes = encodePdu(pdu as OutgoingPdu);
        expect(decodePdu(bytes)).toEqual(pdu);
        const cut = Buffer.from(bytes.subarray(0, 16 + (place % Math.max(1, bytes.length - 16))));
        try {
          decodePdu(cut);
        } catch (error) {
          expect(error).toBeInstanceOf(PduFault);
        }
      }),
      { seed: 1, numRuns: 300 },
    );
  });

  it('read no bytes of the next PDU', () => {
    const first = encodePdu({ command: 'submit_sm', sequence: 1, body: { shortMessage: Buffer.from('abc') } });
    const both = Buffer.concat([first, first]);
    expect(decodePdu(both, first.length, both.length)).toEqual(decodePdu(first));
    for (let to = 16; to < first.length; to += 1) expect(() => decodePdu(both, 0, to)).toThrow(PduFault);
  });

  it('have the octets of the specification', () => {
    const pdu: OutgoingPdu<'submit_sm'> = {
      command: 'submit_sm',
      sequence: 5,
      body: {
        source: { ton: 5, npi: 0, address: 'ab' },
        destination: { ton: 1, npi: 1, address: '447700900123' },
        registeredDelivery: 1,
        shortMessage: Buffer.from('hi'),
      },
      optional: { userMessageReference: 0x0102 },
    };
    const parts = [
      '00000037',
      '00000004',
      '00000000',
      '00000005',
      '00',
      '0500616200',
      '010134343737303039303031323300',
      '00000000000100000002',
      '6869',
      '020400020102',
    ];
    expect(encodePdu(pdu).toString('hex')).toBe(parts.join(''));
  });

  it('that cannot be encoded leave no partial output', () => {
    expect(() => encodePdu({ command: 'cancel_sm', sequence: 1, body: { messageId: 'a\0b' } })).toThrow(RangeError);
    const long = { shortMessage: Buffer.alloc(256) };
    expect(() => encodePdu({ command: 'submit_sm', sequence: 1, body: long })).toThrow('SMPP allows at most 255');
  });

  it('that are malformed are rejected with the matching status', () => {
    const bytes = encodePdu({ command: 'submit_sm', sequence: 1, optional: { messagePayload: Buffer.from('text') } });
    const statusOf = (pdu: Buffer): number => {
      try {
        decodePdu(pdu);
      } catch (error) {
        return (error as PduFault).status;
      }
      return STATUS.ok;
    };
    expect(statusOf(bytes.subarray(0, -1))).toBe(STATUS.invalidOptionalParameters);
    expect(statusOf(bytes.subarray(0, 20))).toBe(STATUS.invalidCommandLength);
    const unknown = Buffer.from(bytes);
    unknown.writeUInt32BE(0x0111, 4);
    expect(statusOf(unknown)).toBe(STATUS.invalidCommand);
  });

  it('without a body are read as error responses', () => {
    const bare = encodePdu({ command: 'enquire_link_resp', sequence: 7, status: STATUS.throttled });
    bare.writeUInt32BE(COMMANDS.submit_sm_resp, 4);
    expect(decodePdu(bare)).toMatchObject({ command: 'submit_sm_resp', status: 0x58, body: { messageId: '' } });
  });
});

describe(Frames.name, () => {
  it('splits a stream into PDUs, however it arrives', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.uint8Array({ maxLength: 300 }), { minLength: 1, maxLength: 8 }),
        fc.array(fc.integer({ min: 1, max: 400 }), { minLength: 1, maxLength: 20 }),
        (bodies, sizes) => {
          const sent = bodies.map((body) =>
            encodePdu({ command: 'submit_sm', sequence: 1, optional: { messagePayload: body } }),
          );
          const stream = Buffer.concat(sent);
          const frames = new Frames(1000);
          const seen: string[] = [];
          for (let at = 0, turn = 0; at < stream.length; turn += 1) {
            const size = sizes[turn % sizes.length] ?? 1;
            frames.push(stream.subarray(at, at + size), (bytes, from, to) =>
              seen.push(bytes.toString('hex', from, to)),
            );
            at += size;
          }
          expect(seen).toEqual(sent.map((frame) => frame.toString('hex')));
        },
      ),
      { seed: 2, numRuns: 200 },
    );
  });

  it.each([15, 1001])('refuses a length of %d', (length) => {
    const header = Buffer.alloc(16);
    header.writeUInt32BE(length, 0);
    expect(() => new Frames(1000).push(header, () => undefined)).toThrow(PduFault);
  });
});

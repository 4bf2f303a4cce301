import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodePdu, encodePdu, type PduOf } from '../wire/pdu.js';
import { DATA_CODING, decodeText, encodeText, type Encoding } from './encoding.js';
import { payloadOf } from './reassembly.js';
import { idForms, receiptOf } from './receipt.js';
import { segmentText, simplify, userDataOf } from './segments.js';
import { HAS_HEADER } from './user-data-header.js';

const GSM = '@£$¥èéùìòÇ\nØø\rÅåΔ_ΦΓΛΩΠΨΣΘΞÆæßÉ !"#¤%&\'()*+,-./0123456789:;<=>?¡AZÄÖÑÜ§¿azäöñüà^{}\\[~]|€'.split('');
const gsmText = fc.string({ unit: fc.constantFrom(...GSM), maxLength: 700 });
const anyText = fc.string({ unit: 'grapheme', maxLength: 400 });

const delivered = (octets: Uint8Array, esmClass: number, more: object = {}): PduOf<'deliver_sm'> =>
  decodePdu(
    encodePdu({ command: 'deliver_sm', sequence: 1, body: { esmClass, shortMessage: octets }, optional: more }),
  ) as PduOf<'deliver_sm'>;

/** Joins the parts as a phone does. The last part arrives first. */
function received(text: string): string | null {
  const segmented = segmentText(text);
  const all = userDataOf(segmented, 300);
  const pieces: Uint8Array[] = [];
  for (const octets of [...all].reverse()) {
    const { part, octets: rest } = payloadOf(delivered(octets, all.length > 1 ? HAS_HEADER : 0));
    expect(part?.total ?? 1).toBe(all.length);
    pieces[(part?.number ?? 1) - 1] = rest;
  }
  const whole = Buffer.concat(pieces);
  return decodeText(whole, DATA_CODING[segmented.encoding]);
}

describe('texts', () => {
  it('arrive as they were written, in as many parts as it takes', async () => {
    await fc.assert(
      fc.property(gsmText, (text) => {
        expect(received(text)).toBe(text);
      }),
      { seed: 3, numRuns: 100 },
    );
    await fc.assert(
      fc.property(anyText, (text) => {
        expect(received(text)).toBe(text);
      }),
      { seed: 4, numRuns: 100 },
    );
  });

  it.each([
    ['a'.repeat(160), 'gsm7', 1, 0],
    ['a'.repeat(161), 'gsm7', 2, 145],
    [`${'a'.repeat(159)}€`, 'gsm7', 2, 145],
    [`${'a'.repeat(152)}€${'b'.repeat(20)}`, 'gsm7', 2, 131],
    ['ж'.repeat(70), 'ucs2', 1, 0],
    [`${'ж'.repeat(66)}😀жжж`, 'ucs2', 2, 62],
    ['', 'gsm7', 1, 160],
  ] as const)('%# are divided between characters', (text, encoding, parts, free) => {
    const segmented = segmentText(text);
    expect(segmented).toMatchObject({ encoding, free });
    expect(segmented.segments).toHaveLength(parts);
    expect(segmented.segments.join('')).toBe(text);
  });

  it('get plain punctuation where that avoids the larger encoding', () => {
    expect(simplify('“It’s” 5 – 7…')).toBe('"It\'s" 5 - 7...');
    expect(simplify('“Жук”')).toBe('“Жук”');
  });

  it.each([
    [0, 'gsm7', '€ @'],
    [3, 'latin1', 'ÿ'],
    [8, 'ucs2', '😀'],
    [0x18, 'ucs2', 'ж'],
    [0xf0, 'gsm7', 'ø'],
  ] as const)('are read by data_coding %d', (dataCoding, encoding, text) => {
    expect(decodeText(encodeText(text, encoding satisfies Encoding), dataCoding)).toBe(text);
  });

  it('that do not fit an encoding are rejected with the offending character', () => {
    expect(() => encodeText('a€', 'latin1')).toThrow('Latin-1 cannot encode €');
    expect(() => encodeText('ж', 'gsm7')).toThrow(RangeError);
  });

  it('are not decoded when data_coding marks them as binary', () => {
    expect([2, 4, 0xf4, 0x14].map((dataCoding) => decodeText(Buffer.from('x'), dataCoding))).toEqual([
      null,
      null,
      null,
      null,
    ]);
  });
});

describe(payloadOf.name, () => {
  it('reads parts from SAR parameters, and accepts message_payload', () => {
    const sar = payloadOf(delivered(Buffer.from('x'), 0, { sarReference: 9, sarTotal: 3, sarNumber: 2 }));
    expect(sar.part).toEqual({ reference: 9, total: 3, number: 2 });
    expect(String(payloadOf(delivered(Buffer.alloc(0), 0, { messagePayload: Buffer.from('long') })).octets)).toBe(
      'long',
    );
  });

  it('ignores invalid headers', () => {
    for (const octets of [[9, 0, 3], [5, 0, 3, 1, 2, 3], [5, 0, 3, 1, 2, 0], [255]]) {
      expect(payloadOf(delivered(Buffer.from(octets), HAS_HEADER)).part).toBeNull();
    }
  });
});

describe(receiptOf.name, () => {
  const text =
    'id:0000a1_b sub:001 dlvrd:001 submit date:2612210101 done date:2612210102 stat:DELIVRD err:000 text:hello';

  it('reads the text format of the specification, and the optional parameters', () => {
    expect(receiptOf(delivered(Buffer.from(text), 4))).toEqual({
      messageId: '0000a1_b',
      state: 'delivered',
      error: '000',
    });
    const more = { receiptedMessageId: '77', messageState: 5 };
    expect(receiptOf(delivered(Buffer.alloc(0), 4, more))).toEqual({
      messageId: '77',
      state: 'undeliverable',
      error: null,
    });
    expect(receiptOf(delivered(Buffer.from(text), 0))).toMatchObject({ state: 'delivered' });
    expect(receiptOf(delivered(Buffer.from('id:7 stat:DELIVRD'), 0))).toBeNull();
  });

  it('recognizes an id in the forms to which providers convert it', () => {
    expect(idForms('00FF')).toEqual(['00ff', 'ff', '255']);
    expect(idForms('255')).toContain('ff');
    expect(idForms('a-b')).toEqual(['a-b']);
  });
});

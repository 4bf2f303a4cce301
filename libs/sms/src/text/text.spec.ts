import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { SmsKeyword } from '#libs/contracts';
import { matchKeyword } from './keywords.js';
import { previewText } from './preview.js';

describe(matchKeyword.name, () => {
  const keyword = (name: string, order: number, word: string, numbers: string[] = []): SmsKeyword => ({
    id: name,
    name,
    order,
    word,
    numbers,
    action: { kind: 'opt-out', text: '' },
  });
  const keywords = [
    keyword('rest', 9, ''),
    keyword('stop', 1, 'Stop'),
    keyword('win', 2, 'WIN', ['4477']),
    keyword('cancel', 3, 'iptal'),
    keyword('leave', 4, 'ÇIKIŞ'),
  ];

  it.each([
    ['STOP.', '4477', 'stop'],
    ['  "stop" it', '4477', 'stop'],
    ['win a car', '4477', 'win'],
    ['win a car', '4488', 'rest'],
    ['İPTAL', '4477', 'cancel'],
    ['çıkış', '4477', 'leave'],
    ['stopping', '4477', 'rest'],
    ['', '4477', 'rest'],
  ])('matches %j sent to %s as %s', (text, recipient, expected) => {
    expect(matchKeyword(keywords, { text, recipients: [recipient] })?.name).toBe(expected);
  });
});

describe(previewText.name, () => {
  it('counts parts, and names the characters that increase the count', () => {
    expect(previewText('“Hello” – you', {})).toEqual({
      text: '"Hello" - you',
      warning: expect.stringContaining('simplified') as string,
      encoding: 'gsm7',
      parts: 1,
      free: 147,
      costly: [],
    });
    expect(previewText(`${'a'.repeat(70)}😀ł`, {})).toMatchObject({ encoding: 'ucs2', parts: 2, costly: ['😀', 'ł'] });
  });

  it('changes no text if the setting is off, and none without a warning', async () => {
    const unit = fc.oneof(
      fc.constantFrom('a', 'e\u0301', '’', '–', '\u00a0', '\u2126'),
      fc.string({ unit: 'grapheme', maxLength: 1 }),
    );
    await fc.assert(
      fc.property(fc.string({ unit, maxLength: 6 }), (written) => {
        expect(previewText(written, { simplifiesPunctuation: false }).text).toBe(written);
        const { text, warning } = previewText(written, {});
        expect(warning === null).toBe(text === written && !written.includes('\ufffd'));
      }),
      { seed: 58, numRuns: 300 },
    );
    expect(previewText('a\ud83d', {})).toMatchObject({
      text: 'a\ufffd',
      warning: expect.stringContaining('incomplete') as string,
    });
  });
});

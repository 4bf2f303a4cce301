import examples from 'libphonenumber-js/examples.mobile.json' with { type: 'json' };
import { type CountryCode, getExampleNumber } from 'libphonenumber-js/min';
import { assert, constantFrom, integer, property } from 'fast-check';
import { describe, expect, it } from 'vitest';
import { BlockedNumbers } from './blocked-numbers.js';
import { readPhoneNumber } from './phone-number.js';

describe(readPhoneNumber.name, () => {
  it.each([
    ['+44 7700 900123', null, '447700900123'],
    ['0044 (0) 7700-900 123', null, '447700900123'],
    ['447700900123', null, '447700900123'],
    ['447700900123', 'DE', '447700900123'],
    ['07700 900123', 'GB', '447700900123'],
    ['0170/1234567', 'DE', '491701234567'],
    ["'+491701234567", 'GB', '491701234567'],
    ['(415) 555-2671', 'US', '14155552671'],
  ])('reads %s with the country %s', (text, country, number) => {
    expect(readPhoneNumber(text, country)).toEqual({ number });
  });

  it.each([
    ['4.4791E+11', 'a spreadsheet'],
    ['4,4791e11', 'a spreadsheet'],
    ['  ', 'is empty'],
    ['0170 1234567', 'has no country code'],
    ['+49 17', 'too few or too many'],
    ['+44 7700 900123 ext 5', 'it contains "e"'],
    ['٠١٢٣٤٥', 'is not a phone number'],
  ])('says what is wrong with %s', (text, fault) => {
    expect(readPhoneNumber(text, null)).toEqual({ fault: expect.stringContaining(fault) as string });
  });

  it('reads a number of any country in all of its forms', async () => {
    const countries = Object.keys(examples) as CountryCode[];
    await assert(
      property(constantFrom(...countries), integer({ min: 0, max: 3 }), (country, form) => {
        const number = getExampleNumber(country, examples);
        if (number === undefined) return;
        const digits = number.number.slice(1);
        const written = [number.formatInternational(), `00${digits}`, digits, number.formatNational()][form] ?? '';
        expect(readPhoneNumber(written, country)).toEqual({ number: digits });
      }),
      { seed: 20_261_221, numRuns: 1000 },
    );
  });
});

describe(BlockedNumbers.name, () => {
  it('finds whole numbers and prefixes, and reports their positions', () => {
    const blocked = new BlockedNumbers([
      { name: 'premium', entries: ['4490*', '44'] },
      { name: 'asked-to', entries: ['447700900123'] },
    ]);
    expect(
      ['44', '4490', '44901', '449', '447700900123', '4477009001234'].map((one) => blocked.find(one)?.list),
    ).toEqual(['premium', 'premium', 'premium', undefined, 'asked-to', undefined]);
  });
});

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { resolveAddress, TON } from './received-address.js';

describe(resolveAddress.name, () => {
  it.each([
    ['447700900508', TON.international, null, '447700900508', 'international'],
    ['+447700900508', TON.national, 'DE', '447700900508', 'international'],
    ['00447700900508', TON.international, null, '447700900508', 'international'],
    ['447700900508', TON.national, null, '447700900508', 'international'],
    ['447700900508', TON.alphanumeric, 'GB', '447700900508', 'international'],
    ['12025550123', TON.unknown, null, '12025550123', 'international'],
    ['4740612345', TON.unknown, null, '4740612345', 'international'],
    ['011447700900508', TON.unknown, 'US', '447700900508', 'international'],
    ['7700900508', TON.international, 'GB', '447700900508', 'international'],
    ['2025550123', TON.national, 'US', '12025550123', 'international'],
    ['89161234567', TON.unknown, 'RU', '79161234567', 'international'],
    ['9876543210', TON.unknown, 'IN', '919876543210', 'international'],
    ['40612345', TON.national, 'NO', '4740612345', 'international'],
    ['491701234567', TON.national, 'DE', '491701234567', 'international'],
    ['07700900508', TON.national, null, '07700900508', 'unresolved'],
    ['07700900508', TON.national, 'UK', '07700900508', 'unresolved'],
    ['2025550123', TON.national, null, '2025550123', 'unresolved'],
    ['2025550123', TON.unknown, null, '2025550123', 'unresolved'],
    ['40612345', TON.unknown, null, '40612345', 'unresolved'],
    ['3535', TON.international, 'DE', '3535', 'short-code'],
    ['000100', TON.unknown, 'RU', '000100', 'short-code'],
    ['19123456', TON.network, null, '19123456', 'short-code'],
    ['My Bank', TON.alphanumeric, 'GB', 'My Bank', 'name'],
    ['O2', TON.international, 'GB', 'O2', 'name'],
    ['', TON.unknown, null, '', 'name'],
  ])('reads %s of type %i in %s as %s (%s)', (written, ton, country, address, kind) => {
    expect(resolveAddress({ address: written, ton }, country)).toEqual({ address, kind });
  });

  it('finds a mobile number of its country in every form and with every type of number', async () => {
    const ranges = fc.constantFrom(
      { country: 'GB', code: '44', trunk: '0', begin: '7400' },
      { country: 'DE', code: '49', trunk: '0', begin: '15112' },
      { country: 'FR', code: '33', trunk: '0', begin: '612' },
      { country: 'RU', code: '7', trunk: '8', begin: '9161' },
    );
    const ends = fc.integer({ min: 100_000, max: 999_999 });
    await fc.assert(
      fc.property(ranges, ends, fc.constantFrom(0, 1, 2, 5), ({ country, code, trunk, begin }, end, ton) => {
        for (const lead of [code, `+${code}`, `00${code}`, trunk]) {
          const { address } = resolveAddress({ address: `${lead}${begin}${end}`, ton }, country);
          expect(address).toBe(`${code}${begin}${end}`);
        }
      }),
      { seed: 20_261_226, numRuns: 200 },
    );
  });
});

import { describe, expect, it } from 'vitest';
import { decodeGsm7, encodeGsm7 } from './gsm7.js';

describe('the alphabet of GSM', () => {
  it('is the same in texts that need its table and in those that do not', () => {
    for (let code = 0; code < 256; code += 1) {
      const character = String.fromCharCode(code);
      expect(encodeGsm7(character)).toEqual(encodeGsm7(`@${character}`)?.subarray(1) ?? null);
      expect(decodeGsm7(Buffer.of(code))).toBe(decodeGsm7(Buffer.of(0, code)).slice(1));
    }
  });
});

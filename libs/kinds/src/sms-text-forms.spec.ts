import { assert, nat, oneof, property, string, uint8Array } from 'fast-check';
import { expect, it } from 'vitest';
import { formatSmppParameter, parseContact, parseSmppParameter } from './sms-text-forms.js';

it('reads every SMPP parameter as it was written', async () => {
  await assert(
    property(nat(0xffff), oneof(uint8Array(), string()), (tag, value) => {
      const parameter = { tag, hex: Buffer.from(value).toString('hex') };
      expect(parseSmppParameter(formatSmppParameter(parameter))).toEqual(parameter);
    }),
    { seed: 3 },
  );
});

it.each([
  ['+44 7700 900123', ''],
  ['+44 7700 900123 On call', 'On call'],
  ['+44 7700 900123; 2nd level', '2nd level'],
  ['+44 7700 900123 2nd level', '2nd level'],
])('reads the contact "%s"', (line, name) => {
  expect(parseContact(line)).toEqual({ number: '+44 7700 900123', name });
});

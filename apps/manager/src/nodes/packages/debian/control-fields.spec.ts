import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseControl } from './control-fields.js';
import { PackageFault } from './package-fault.js';

describe(parseControl.name, () => {
  it('reads back any fields, also those that continue on further lines', async () => {
    const value = fc.array(fc.stringMatching(/^[!-~][ -~]*[!-~]$/), { minLength: 1 }).map((lines) => lines.join('\n '));
    const property = fc.property(
      fc.dictionary(fc.stringMatching(/^[a-z][a-z-]*$/), value, { minKeys: 1 }),
      (fields) => {
        const lines = Object.entries(fields).map(([name, text]) => `${name.toUpperCase()}: ${text}\n`);
        expect(parseControl(lines.join(''))).toEqual(new Map(Object.entries(fields)));
      },
    );
    await fc.assert(property);
  });

  it.each([
    ['a second paragraph', 'Package: a\n\nFilename: b\n'],
    ['a line of spaces, which ends a paragraph', 'Package: a\n \n b\n'],
    ['a repeated field', 'Package: a\npackage: b\n'],
    ['a control character', 'Package: a\0\n'],
    ['no field', ''],
  ])('refuses %s', (_what, text) => {
    expect(() => parseControl(text)).toThrow(PackageFault);
  });
});

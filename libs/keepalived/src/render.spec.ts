import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseKeepalived } from './parse.js';
import { type Directive, renderKeepalived } from './render.js';
import type { KeepalivedStatement } from './statements.js';

const plain = ({ words, block }: KeepalivedStatement): Directive => ({
  words,
  block: block === null ? null : block.map(plain),
});
const read = (text: string): Directive[] => parseKeepalived(text).statements.map(plain);

const word = fc.oneof(
  fc.constantFrom(
    'real_server',
    '10.0.0.1',
    'include',
    '@node-1',
    '~SEQ(i,1,2,3)',
    '',
    'a b',
    '{',
    '}',
    '#',
    '!',
    'fd00::1',
  ),
  fc.string({ unit: 'grapheme', maxLength: 12 }).filter((text) => !/["$\\\p{Cc}\p{Cf}]/u.test(text)),
);
const { directive } = fc.letrec<{ directive: Directive }>((tie) => ({
  directive: fc.record({
    words: fc.array(word, { minLength: 1, maxLength: 4 }),
    block: fc.option(fc.array(tie('directive'), { maxLength: 3 }), { depthSize: 'small', maxDepth: 6 }),
  }),
}));

describe(renderKeepalived.name, () => {
  it('formats blocks as in a hand-written file', () => {
    const text = renderKeepalived([
      {
        words: ['vrrp_instance', 'web'],
        block: [{ words: ['virtual_ipaddress'], block: [{ words: ['192.0.2.80/24'] }] }],
      },
      { words: ['notify', 'echo "a b"'.replaceAll('"', "'")] },
    ]);
    expect(text).toBe(`vrrp_instance web {
  virtual_ipaddress {
    192.0.2.80/24
  }
}
notify "echo 'a b'"
`);
  });

  it('reads back what it wrote', async () => {
    await fc.assert(
      fc.property(fc.array(directive, { maxLength: 4 }), (directives) => {
        expect(read(renderKeepalived(directives))).toEqual(directives);
      }),
    );
  });

  it.each(['say "hi"', '$NAME', 'a\\', 'two\nlines'])('rejects %j, which keepalived could not read back', (text) => {
    expect(() => renderKeepalived([{ words: ['path', text] }])).toThrow('no way to write');
  });
});

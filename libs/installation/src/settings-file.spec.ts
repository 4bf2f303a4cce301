import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { changeSettings, parseSettings } from './settings-file.js';

const read = (text: string): Record<string, string> => Object.fromEntries(parseSettings(text, 'manager.env'));
const name = fc.stringMatching(/^[A-Z_][A-Z0-9_]{0,20}$/);
const value = fc.string({ unit: 'grapheme' }).filter((text) => !/\p{Cc}/u.test(text));
const run = { seed: 20_261_221, numRuns: 300 };

describe(parseSettings.name, () => {
  it.each([
    ['A=1', { A: '1' }],
    ['\uFEFFA=1\r\nB=2\r\n', { A: '1', B: '2' }],
    ['# A=1\n; B=2\n\n  C = 3  ', { C: '3' }],
    ['A="a b"\nB=\'$x "y"\'', { A: 'a b', B: '$x "y"' }],
    ['A="a \\" \\$ \\\\ \\n"', { A: 'a " $ \\ \\n' }],
    ['A=a\\ b', { A: 'a b' }],
    ['A=1\nA=2', { A: '2' }],
    ['A=', { A: '' }],
    ['A=b=c', { A: 'b=c' }],
  ])('reads %j', (text, settings) => {
    expect(read(text)).toEqual(settings);
  });

  it.each(['A', 'A B=1', '=1', 'A="open', "A='open", 'A="one" two', '\u007fELF'])('names the line of %j', (text) => {
    expect(() => read(`X=1\n${text}`)).toThrow('manager.env, line 2: expected NAME=value.');
  });
});

describe(changeSettings.name, () => {
  it('leaves all other lines as they are', () => {
    const text = '# mine\nA=1\nB="x y"\nA=2\n';
    expect(changeSettings(text, { A: '3', C: 'new' })).toBe('# mine\nA=3\nB="x y"\nC=new\n');
    expect(changeSettings(text, { A: null })).toBe('# mine\nB="x y"\n');
    expect(changeSettings(text, {})).toBe(text);
  });

  it('reads back what it wrote', async () => {
    const settings = fc.dictionary(name, value, { noNullPrototype: true });
    await fc.assert(
      fc.property(settings, settings, (first, second) => {
        expect(read(changeSettings(changeSettings('', first), second))).toEqual({ ...first, ...second });
      }),
      run,
    );
  });

  it('writes a file that a shell can also read', async () => {
    await fc.assert(
      fc.property(value, (text) => {
        const script = `${changeSettings('', { A: text })}printf %s "$A"`;
        expect(execFileSync('/bin/sh', ['-c', script], { encoding: 'utf8' })).toBe(text);
      }),
      { ...run, numRuns: 40 },
    );
  });

  it('rejects a value that contains a line break', () => {
    expect(() => changeSettings('', { A: 'x\nB=1' })).toThrow('control character');
  });
});

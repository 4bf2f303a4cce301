import { execFileSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { commandOf, markedCall } from './program-calls.js';

/** The command that a program check runs, and the arguments that the program receives. */
const wordsOf = (command: readonly string[], address: string, port: number): string[] => {
  const [program, ...words] = [...command, address, String(port)];
  return execFileSync(program, words, { encoding: 'utf8' }).split('\0').slice(0, -1);
};
const PRINT = ['/usr/bin/printf', '%s\\0'];

describe(commandOf.name, () => {
  it('passes the same arguments to the program as keepalived does, whatever they contain', async () => {
    const special = fc.constantFrom(
      '$1',
      '"',
      "'",
      '\\',
      ' ',
      '`id`',
      '*',
      '10.0.0.1',
      '10.0.0.11',
      '80',
      ';',
      'é',
      '',
    );
    const word = fc.array(special, { maxLength: 2 }).map((parts) => parts.join(''));
    await fc.assert(
      fc.property(fc.array(word, { minLength: 10, maxLength: 15 }), (words) => {
        const call = markedCall([...PRINT, ...words], { address: '10.0.0.1', port: 80 }, true);
        expect(wordsOf(commandOf(call, 80) ?? [], '10.0.0.1', 80)).toEqual(words);
      }),
      { numRuns: 4 },
    );
  });

  it('substitutes the address of the server that is being checked', () => {
    const call = markedCall([...PRINT, 'http://10.0.0.1:8001/', '-t', '5'], { address: '10.0.0.1', port: 8001 }, true);
    expect(wordsOf(commandOf(call, null) ?? [], '10.0.0.2', 8002)).toEqual(['http://10.0.0.2:8002/', '-t', '5']);
    const ipv6 = markedCall([...PRINT, '[FD00:0::1]:80'], { address: 'fd00::1', port: 80 }, false);
    expect(wordsOf(commandOf(ipv6, 80) ?? [], 'fd00::2', 80)).toEqual(['[fd00::2]:80']);
  });

  it('needs no shell when the address and port are already the last arguments', () => {
    const call = markedCall(['/bin/check', '-v', '10.0.0.1', '6379'], { address: '10.0.0.1', port: 6379 }, false);
    expect(commandOf(call, 6379)).toEqual(['/bin/check', '-v']);
    expect(commandOf(call, 6380)).toEqual(['/bin/sh', '-c', 'exec /bin/check -v "$1" 6379', 'sh']);
  });

  it('rejects a command that is too long', () => {
    expect(commandOf(['/bin/check', 'x'.repeat(500)], 80)).toBeNull();
  });
});

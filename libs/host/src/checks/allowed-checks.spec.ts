import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { formatAllowedCheck, listAllowedUsers } from './allowed-checks.js';

const word = fc.oneof(fc.string({ unit: 'binary' }), fc.constantFrom('...', '"', '\\', '#', 'a b', '\nfile x /y'));
const words = fc.array(word, { minLength: 1, maxLength: 5 });

describe('the list of allowed checks', () => {
  it('allows exactly the words that a line was written for', async () => {
    await fc.assert(
      fc.property(words, word, (argv, more) => {
        const list = formatAllowedCheck({ kind: 'program', user: 'nobody', words: argv });
        expect(listAllowedUsers(list, 'program', argv)).toEqual(['nobody']);
        expect(listAllowedUsers(list, 'program', [...argv, more])).toEqual([]);
        expect(listAllowedUsers(list, 'program', argv.slice(0, -1))).toEqual([]);
        expect(listAllowedUsers(list, 'file', argv)).toEqual([]);
        expect(listAllowedUsers(list, 'file', ['/y'])).toEqual([]);
      }),
    );
  });

  it.each([
    ['program nagios /bin/check ...', ['nagios']],
    ['  program\tnagios /bin/check -v ...\r', ['nagios']],
    ['program nagios /bin/check', []],
    ['program nagios /bin/chec ...', []],
    ['program nagios ...', []],
    ['# program nagios /bin/check ...', []],
    ['program nagios /bin/check "-v', []],
  ])('reads %j', (list, users) => {
    expect(listAllowedUsers(list, 'program', ['/bin/check', '-v'])).toEqual(users);
  });
});

import { describe, expect, it } from 'vitest';
import { isDisabled } from './disabled-entries.js';

describe('an entry of a directory, in June 2030', () => {
  it.each<[Record<string, string>, boolean]>([
    [{}, false],
    [{ userAccountControl: '512', accountExpires: '0' }, false],
    [{ userAccountControl: '66048', accountExpires: '9223372036854775807' }, false],
    [{ userAccountControl: '514' }, true],
    [{ accountExpires: '135379296000000000' }, true],
    [{ accountExpires: '135694656000000000' }, false],
    [{ nsAccountLock: 'TRUE' }, true],
    [{ nsAccountLock: 'FALSE' }, false],
    [{ krbPrincipalExpiration: '20300101000000Z' }, true],
    [{ krbPrincipalExpiration: '20310101000000Z' }, false],
    [{ pwdAccountLockedTime: '000001010000Z' }, true],
    [{ pwdAccountLockedTime: '20300531235900Z' }, false],
  ])('with %j is disabled: %s', (entry, expected) => {
    expect(isDisabled((attribute) => entry[attribute] ?? '', new Date('2030-06-01T00:00:00Z'))).toBe(expected);
  });
});

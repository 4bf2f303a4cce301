import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isWithinDn, parseDn } from './distinguished-name.js';
import { escapeDn } from './escape.js';

describe(parseDn.name, () => {
  it.each([
    ['cn=ops,ou=groups,dc=example', 'ops'],
    [' CN = ops , OU = groups', 'ops'],
    ['CN=Site\\, Ops,OU=groups', 'Site, Ops'],
    ['cn=B\\C3\\BCro\\2C 1,ou=groups', 'Büro, 1'],
    ['cn=ops\\ ,ou=groups', 'ops '],
    ['cn=a+gid=1,ou=groups', 'a'],
  ])('reads the name in %s', (dn, name) => expect(parseDn(dn)?.name).toBe(name));

  it.each(['', 'ops', 'Site, Ops', 'cn=a,', 'cn=a,b', 'cn=a\\'])('does not parse %j as a DN', (text) => {
    expect(parseDn(text)).toBeNull();
  });

  it('parses any escaped name as a single component', async () => {
    const name = fc.string({ unit: fc.constantFrom('a', '2', 'C', 'ü', '\\', ',', '=', '+', '#', ' ') });
    await fc.assert(
      fc.property(name, (text) => {
        const dn = parseDn(`cn=${escapeDn(`${text}x`)},ou=teams`);
        expect([dn?.name, dn?.components.length]).toEqual([`${text}x`, 2]);
      }),
      { seed: 7, numRuns: 300 },
    );
  });
});

describe(isWithinDn.name, () => {
  it.each([
    ['cn=a,OU=Groups, dc=example', true],
    ['cn=a,ou=sub,ou=groups,dc=example', true],
    ['cn=a\\,ou=groups,dc=example', false],
    ['dc=example', false],
  ])('%s: %s', (dn, expected) => expect(isWithinDn(dn, 'ou=groups,dc=example')).toBe(expected));
});

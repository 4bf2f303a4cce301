import { describe, expect, it } from 'vitest';
import { draftOf, patchOf } from './source-draft.js';

const LDAP = {
  enabled: true,
  servers: ['ldaps://a', 'ldap://b:3389'],
  ca: null,
  bindDn: 'cn=x',
  userDn: '',
  baseDn: 'dc=x',
  userFilter: '(uid={name})',
  nameAttribute: 'uid',
  groupAttribute: 'memberOf',
  groupBaseDn: '',
  groupFilter: '(member={dn})',
  roles: { admin: ['a', 'cn=b,dc=x'], operator: [], viewer: ['c'] },
  timeoutSeconds: 5,
};

describe('a draft of the directory’s settings', () => {
  it('converts back to the original settings', () => expect(patchOf(draftOf(LDAP))).toEqual(LDAP));

  it('omits empty lines and a password that was not entered', () => {
    const draft = draftOf(LDAP);
    const fields = { ...draft.fields, servers: ' ldaps://a \n\nldaps://a\n', bindPassword: 'typed' };
    expect(patchOf({ ...draft, fields })).toMatchObject({ servers: ['ldaps://a'], bindPassword: 'typed' });
    expect(patchOf(draft)).not.toHaveProperty('bindPassword');
  });
});

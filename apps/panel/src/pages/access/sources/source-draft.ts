import type { Schemas } from '#libs/api-client/browser';

type Ldap = Schemas['LdapView'];
type LdapPatch = Schemas['LdapPatch'];
export type Role = Exclude<Schemas['UserRole'], 'customer'>;
export const ROLES = ['admin', 'operator', 'viewer'] as const satisfies readonly Role[];

export type LdapField = Exclude<keyof Ldap, 'enabled' | 'roles'> | 'bindPassword';

/** The form state of the LDAP settings. Lists and numbers are kept as text. */
export interface LdapDraft {
  readonly enabled: boolean;
  readonly fields: Readonly<Record<LdapField, string>>;
  readonly roles: Readonly<Record<Role, string>>;
}

const linesOf = (text: string): string[] => [
  ...new Set(
    text
      .split('\n')
      .map((line) => line.trim())
      .filter((line) => line !== ''),
  ),
];

const rolesAsText = (roles: Schemas['RoleGroupsView']): LdapDraft['roles'] => ({
  admin: roles.admin.join('\n'),
  operator: roles.operator.join('\n'),
  viewer: roles.viewer.join('\n'),
});

const rolesOf = (roles: LdapDraft['roles']): Schemas['RoleGroupsView'] => ({
  admin: linesOf(roles.admin),
  operator: linesOf(roles.operator),
  viewer: linesOf(roles.viewer),
});

export function draftOf({ enabled, roles, servers, ca, timeoutSeconds, ...texts }: Ldap): LdapDraft {
  const fields = {
    ...texts,
    servers: servers.join('\n'),
    ca: ca ?? '',
    timeoutSeconds: String(timeoutSeconds),
    bindPassword: '',
  };
  return { enabled, fields, roles: rolesAsText(roles) };
}

/** Converts the LDAP form to an API patch. An empty password field keeps the stored password. */
export function patchOf({ enabled, fields, roles }: LdapDraft): LdapPatch {
  const { servers, ca, timeoutSeconds, bindPassword, ...texts } = fields;
  return {
    enabled,
    ...texts,
    servers: linesOf(servers),
    ca: ca.trim() === '' ? null : ca,
    timeoutSeconds: Number(timeoutSeconds),
    roles: rolesOf(roles),
    ...(bindPassword === '' ? {} : { bindPassword }),
  };
}

/** Typical settings for each kind of LDAP directory. */
export const PRESETS = {
  activeDirectory: {
    userFilter: '(&(objectCategory=person)(objectClass=user)(sAMAccountName={name}))',
    nameAttribute: 'sAMAccountName',
    groupAttribute: 'memberOf',
    groupFilter: '(member:1.2.840.113556.1.4.1941:={dn})',
  },
  freeIpa: {
    userFilter: '(&(objectClass=posixAccount)(uid={name}))',
    nameAttribute: 'uid',
    groupAttribute: 'memberOf',
    groupFilter: '(member={dn})',
  },
  openLdap: {
    userFilter: '(&(objectClass=person)(uid={name}))',
    nameAttribute: 'uid',
    groupAttribute: 'memberOf',
    groupFilter: '(member={dn})',
  },
} as const satisfies Record<string, Partial<LdapDraft['fields']>>;

type Oidc = Schemas['OidcView'];
export type OidcField = Exclude<keyof Oidc, 'enabled' | 'roles'> | 'clientSecret';

export interface OidcDraft {
  readonly enabled: boolean;
  readonly fields: Readonly<Record<OidcField, string>>;
  readonly roles: Readonly<Record<Role, string>>;
}

export function oidcDraftOf({ enabled, roles, ca, timeoutSeconds, ...texts }: Oidc): OidcDraft {
  const fields = { ...texts, ca: ca ?? '', timeoutSeconds: String(timeoutSeconds), clientSecret: '' };
  return { enabled, fields, roles: rolesAsText(roles) };
}

/** Converts the OpenID Connect form to an API patch. An empty secret field keeps the stored secret. */
export function oidcPatchOf({ enabled, fields, roles }: OidcDraft): Schemas['OidcPatch'] {
  const { ca, timeoutSeconds, clientSecret, ...texts } = fields;
  return {
    enabled,
    ...texts,
    ca: ca.trim() === '' ? null : ca,
    timeoutSeconds: Number(timeoutSeconds),
    roles: rolesOf(roles),
    ...(clientSecret === '' ? {} : { clientSecret }),
  };
}

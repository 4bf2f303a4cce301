/** The permissions of tokens and sessions. `<noun>:read` allows reading and `<noun>:write` allows changes. */
export const SCOPES = [
  'cluster:read',
  'cluster:write',
  'nodes:read',
  'nodes:write',
  'addresses:read',
  'addresses:write',
  'services:read',
  'services:write',
  'services:drain',
  'storage:read',
  'storage:write',
  'sites:read',
  'sites:write',
  'sms:read',
  'sms:write',
  'operations:read',
  'commands:read',
  'commands:write',
  'events:read',
  'alarms:read',
  'alarms:write',
  'health:read',
  'users:read',
  'users:write',
  'tokens:read',
  'tokens:write',
  'audit:read',
  'statistics:read',
  'metrics:read',
  'webhooks:read',
  'webhooks:write',
  'backups:write',
  'accounts:read',
  'accounts:write',
  'packages:write',
] as const;
export type Scope = (typeof SCOPES)[number];

export const USER_ROLES = ['admin', 'operator', 'viewer', 'customer'] as const;
export type UserRole = (typeof USER_ROLES)[number];

const OWN: readonly Scope[] = ['tokens:read', 'tokens:write'];
const PRIVILEGED: readonly Scope[] = [
  'users:read',
  'users:write',
  'audit:read',
  'cluster:write',
  'webhooks:read',
  'webhooks:write',
  'backups:write',
  'packages:write',
];
const viewer = SCOPES.filter((scope) => scope.endsWith(':read') && !PRIVILEGED.includes(scope));

/**
 * Customers have only what is granted to them. Viewers can read. Operators can also change nodes, services, storage,
 * sites, accounts and SMS. Admins can do everything.
 */
export const ROLE_SCOPES: Record<UserRole, readonly Scope[]> = {
  customer: OWN,
  viewer: [...new Set([...viewer, ...OWN])],
  operator: SCOPES.filter((scope) => !PRIVILEGED.includes(scope)),
  admin: SCOPES,
};

/** The kinds of objects on which scopes can be granted. */
export const GRANTED_RESOURCES = ['virtual-service', 'node', 'site'] as const;
export type GrantedResource = (typeof GRANTED_RESOURCES)[number];

/** Nobody grants an account. Its logins get their scopes on it, and on its sites, with every request. */
export type ScopedResource = GrantedResource | 'account';

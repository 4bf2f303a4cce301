/** What one server needs to host sites with databases. */
export const HOSTING_PACKAGE_SETS = ['sites', 'uploads', 'store', 'database'] as const;

/** The servers of the node roles with these names. */
export const ROLE_PACKAGE_SETS = ['dns', 'mail'] as const;

/** Work for which an agent can install Debian packages in advance. Only the agent knows the names of the packages. */
export const PACKAGE_SETS = [
  ...HOSTING_PACKAGE_SETS,
  ...ROLE_PACKAGE_SETS,
  'overlay',
  'voter',
  'director-pair',
  'store-replica',
  'database-pair',
] as const;
export type PackageSet = (typeof PACKAGE_SETS)[number];

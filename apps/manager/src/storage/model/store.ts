/** `machine`: a node of the cluster hosts the store. `external`: an NFS server that the cluster does not manage. */
export const STORE_KINDS = ['machine', 'external'] as const;
export type StoreKind = (typeof STORE_KINDS)[number];

export const NFS_VERSIONS = ['4.2', '4.1', '4.0', '3'] as const;
export type NfsVersion = (typeof NFS_VERSIONS)[number];

/** A node needs one of these roles to host stores. */
export const STORE_HOST_ROLES = ['storage', 'manager'] as const;

import type { KeptStore } from '#libs/contracts';

/** Where this node mounts the file systems that it hosts. Clients see this directory as the root of all exports. */
export const EXPORT_ROOT = '/srv/exported-stores';
/** Where every node mounts the stores that it uses. */
export const USE_ROOT = '/srv/stores';
export const IMAGES = '/var/lib/directorate/stores';
/** The directory inside a store that holds archived sites. */
export const ARCHIVE = '.archived';
/** Exists in a store that was recovered from its backups, and has an empty directory for each restored site. */
export const RECOVERED = '.recovered';

export const keptAt = (store: string): string => `${EXPORT_ROOT}/${store}`;
export const usedAt = (store: string): string => `${USE_ROOT}/${store}`;
/** The temporary path of a new mount that is about to replace the one at `usedAt`. No store's name begins with a dot. */
export const stagedAt = (store: string): string => `${USE_ROOT}/.next-${store}`;
/** The path under which NFS clients mount a store that the cluster hosts. */
export const exportPath = (store: string): string => `/${store}`;

/** The file or device that has the store's file system. */
export const sourceOf = ({ name, backing }: Pick<KeptStore, 'name' | 'backing'>): string =>
  backing.kind === 'device' ? backing.path : `${IMAGES}/${name}.img`;

const CROCKFORD = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/**
 * Converts a store's id into the UUID of its file system. Both have 128 bits, so a disk itself identifies its store.
 */
export function fileSystemUuid(id: string): string {
  const bits = id.split('').reduce((sum, letter) => sum * 32n + BigInt(CROCKFORD.indexOf(letter)), 0n);
  const hex = bits.toString(16).padStart(32, '0');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

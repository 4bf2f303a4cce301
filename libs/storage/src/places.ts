import type { KeptStore } from '#libs/contracts';

/** Where the file systems are mounted that this machine keeps; clients see it as the root of everything that is exported. */
export const EXPORT_ROOT = '/srv/exported-stores';
/** Where stores are used, on every machine. */
export const USE_ROOT = '/srv/stores';
export const IMAGES = '/var/lib/directorate/stores';
/** What is put aside inside a store. */
export const ARCHIVE = '.archived';

export const keptAt = (store: string): string => `${EXPORT_ROOT}/${store}`;
export const usedAt = (store: string): string => `${USE_ROOT}/${store}`;
/** The path of a store of ours as its clients name it. */
export const exportPath = (store: string): string => `/${store}`;

/** The file or device that has the store's file system. */
export const sourceOf = ({ name, backing }: Pick<KeptStore, 'name' | 'backing'>): string =>
  backing.kind === 'device' ? backing.path : `${IMAGES}/${name}.img`;

const CROCKFORD = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';

/** The id of a store as the UUID of its file system: both have 128 bits, so that a disk itself says which store it is. */
export function fileSystemUuid(id: string): string {
  const bits = id.split('').reduce((sum, letter) => sum * 32n + BigInt(CROCKFORD.indexOf(letter)), 0n);
  const hex = bits.toString(16).padStart(32, '0');
  return hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5');
}

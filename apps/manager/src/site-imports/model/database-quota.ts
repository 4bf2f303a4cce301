import { kindOf } from '#libs/kinds';

export const DEFAULT_QUOTA = kindOf('database').fields.quotaMegabytes.default;
/** Tables with their indexes are larger than their dump, which may also be compressed. The rest is room to grow. */
const DUMP_FACTOR = 10;

/** The quota of an imported database outside of a disk limit. One below the size of the data would stop the import. */
export const chooseImportedQuota = (dumpBytes: number): number =>
  Math.max(DEFAULT_QUOTA, Math.ceil((DUMP_FACTOR * dumpBytes) / 2 ** 20));

import { formatSize } from '#libs/domain';
import { DomainError } from '#libs/errors';

const MIB = 1024 ** 2;
const MIN_IMAGE_BYTES = 64 * MIB;
/** The rest of the free space stays for databases, their dumps and the system. An image can grow later. */
const IMAGES_SHARE = 0.7;
/** Allows for the file system's own structures. */
const OVERHEAD = 1.1;

export interface FormerSize {
  /** Infinity if it is unknown. */
  readonly sizeBytes: number;
  readonly usedBytes: number;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, one) => total + one, 0);

/** Returns the size of each store's image. The stores keep their sizes if these fit, and otherwise share the space. */
export function sizeImages(stores: readonly FormerSize[], nodeName: string, freeBytes: number): number[] {
  const ranges = stores.map(({ sizeBytes, usedBytes }) => {
    const least = Math.max(MIN_IMAGE_BYTES, Math.min(sizeBytes, usedBytes * OVERHEAD));
    return { least, spare: Math.max(0, Math.min(sizeBytes, freeBytes) - least) };
  });
  const neededBytes = sum(ranges.map(({ least }) => least));
  if (neededBytes > freeBytes) {
    const message = `The files need ${formatSize(neededBytes)}, and ${nodeName} has ${formatSize(freeBytes)} free.`;
    throw new DomainError('capacity', message, {
      hint: 'Give a store a disk of its own, or recover the stores on different nodes.',
    });
  }
  const spareBytes = Math.max(0, freeBytes * IMAGES_SHARE - neededBytes);
  const share = Math.min(1, spareBytes / Math.max(1, sum(ranges.map(({ spare }) => spare))));
  return ranges.map(({ least, spare }) => Math.round((least + spare * share) / MIB) * MIB);
}

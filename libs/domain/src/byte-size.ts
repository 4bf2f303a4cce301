const UNITS = ['', 'K', 'M', 'G', 'T', 'P'];
const MIB = 1024 ** 2;

/** Formats a size for a message, such as `300 MiB` or `1.5 GiB`. */
export const formatSize = (bytes: number): string =>
  bytes < 1024 * MIB ? `${Math.round(bytes / MIB)} MiB` : `${(bytes / 1024 / MIB).toFixed(1)} GiB`;

/** Parses a size such as 500M, 10G or 2T, using powers of 1024. Returns null for any other text, also for a number without a unit other than 0: whoever types 2048 rarely means bytes. */
export function parseByteSize(text: string): number | null {
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?)\s*([KMGTP]?)(?:i?B)?$/i.exec(text) ?? [];
  if (/\d$/.test(text) && Number(count) !== 0) return null;
  return count === undefined ? null : Math.round(Number(count) * 1024 ** UNITS.indexOf(unit.toUpperCase()));
}

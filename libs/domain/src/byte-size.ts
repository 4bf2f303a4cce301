const UNITS = ['', 'K', 'M', 'G', 'T', 'P'];
const MIB = 1024 ** 2;

/** Formats a size for a message, such as `300 MiB` or `1.5 GiB`. */
export const formatSize = (bytes: number): string =>
  bytes < 1024 * MIB ? `${Math.round(bytes / MIB)} MiB` : `${(bytes / 1024 / MIB).toFixed(1)} GiB`;

/** Parses a size such as 500M, 10G or 2T, using powers of 1024. Returns null for any other text. */
export function parseByteSize(text: string): number | null {
  const [, count, unit = ''] = /^(\d+(?:\.\d+)?)\s*([KMGTP]?)(?:i?B)?$/i.exec(text) ?? [];
  return count === undefined ? null : Math.round(Number(count) * 1024 ** UNITS.indexOf(unit.toUpperCase()));
}

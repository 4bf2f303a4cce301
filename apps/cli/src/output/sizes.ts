import { InvalidArgumentError } from 'commander';
import { parseByteSize } from '#libs/domain';

const UNITS = ['', 'K', 'M', 'G', 'T', 'P'];

/** Commander parser for a size such as 500M, 10G or 2T. Returns bytes, using powers of 1024. */
export function byteSize(text: string): number {
  const bytes = parseByteSize(text);
  if (bytes !== null) return bytes;
  if (/^[\d.]+$/.test(text))
    throw new InvalidArgumentError(`Add a unit, such as ${text}M or ${text}G, or ${text}B for bytes.`);
  throw new InvalidArgumentError('Expected a size such as 500M, 10G or 2T.');
}

/** Formats bytes as, for example, `1.5G`. An unknown size is `-`. */
export function sizeText(bytes: number | null): string {
  if (bytes === null) return '-';
  const power = bytes < 1024 ? 0 : Math.min(UNITS.length - 1, Math.floor(Math.log2(bytes) / 10));
  return `${Number((bytes / 1024 ** power).toFixed(1))}${UNITS[power] ?? ''}`;
}

export const megabytesText = (count: number): string => sizeText(count * 2 ** 20);

/** Commander parser for a size that the API counts in MiB. It rounds up, because 0 often means no limit. */
export const megabytes = (text: string): number => Math.ceil(byteSize(text) / 2 ** 20);

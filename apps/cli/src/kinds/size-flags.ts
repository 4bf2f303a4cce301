import { InvalidArgumentError, Option } from 'commander';
import type { Field } from '#libs/kinds';
import { megabytes, megabytesText } from '../output/sizes.js';

type IntegerField = Extract<Field, { type: 'integer' }>;

/** The API counts such a field in MiB. The command line reads and prints it like every other size. */
export const isSizeField = (name: string): boolean => name.endsWith('Megabytes');

/** Turns `--quota-megabytes <number>`, which follows from the field's name, into `--quota <size>`. */
export function toSizeOption(count: Option, field: IntegerField): Option {
  const flags = count.flags.replace('-megabytes <number', ' <size');
  const option = new Option(flags, count.description.replace(' in MiB', ', such as 2G,'));
  return option.argParser((text) => parseSize(text, field));
}

function parseSize(text: string, { min, max, nullMeans }: IntegerField): number | string {
  if (text === nullMeans) return text;
  const size = megabytes(text);
  if (size >= min && size <= max) return size;
  throw new InvalidArgumentError(`Expected a size from ${megabytesText(min)} to ${megabytesText(max)}.`);
}

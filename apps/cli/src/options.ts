import { InvalidArgumentError, Option, type Command } from 'commander';
import { type ObservedState, OBSERVED_STATES } from '#libs/domain';

/** Adds the options that every list has. */
export function asList(command: Command): Command {
  return command
    .option('-q, --search <text>', 'filter by text that the name contains')
    .option('--tags <tags>', 'filter by comma-separated tags; all must match')
    .option('--sort <attribute>', 'sort by an attribute, such as name:desc')
    .option('--limit <count>', 'maximum number of results');
}

export interface StateOption {
  readonly state?: ObservedState;
}

/** Adds the `--state` filter, for objects that have a health state. */
export function byState(command: Command): Command {
  return command.addOption(new Option('--state <state>', 'filter by current state').choices(OBSERVED_STATES));
}

/** Commander parser for a whole number. */
export function wholeNumber(text: string): number {
  if (!/^-?\d+$/.test(text)) throw new InvalidArgumentError('Expected a whole number.');
  return Number(text);
}

const UNITS: Readonly<Record<string, number>> = { s: 1, m: 60, h: 3600, d: 86_400 };

/** Commander parser for a duration such as 90s, 15m, 4h or 1d. Returns seconds. */
export function duration(text: string): number {
  const [, count, unit = 's'] = /^([1-9]\d{0,6})([smhd])?$/.exec(text) ?? [];
  const seconds = UNITS[unit];
  if (count !== undefined && seconds !== undefined) return Number(count) * seconds;
  throw new InvalidArgumentError('Expected a duration such as 90s, 15m, 4h or 1d.');
}

/** Commander parser for an option that may be repeated. */
export const many = (value: string, before: string[] = []): string[] => [...before, value];

/** Commander parser for a comma-separated list. */
export function commaList(text: string): string[] {
  return text
    .split(',')
    .map((word) => word.trim())
    .filter((word) => word !== '');
}

/** Leaves out the fields whose flags were not given. */
export const omitUnset = <T extends object>(fields: T): { [Name in keyof T]?: Exclude<T[Name], undefined> } =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== undefined)) as ReturnType<
    typeof omitUnset<T>
  >;

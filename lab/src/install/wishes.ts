import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { fileURLToPath } from 'node:url';

/** The root of the checkout, whether this file runs from the sources or from `dist`. */
export const PROJECT = fileURLToPath(new URL('../../..', import.meta.url)).replace(/dist\/$/, '');
/** The directory in which Debian root file systems and packages are kept for the next run. */
export const INSTALL_STATE = join(resolve(process.env['DIRECTORATE_STATE'] ?? join(PROJECT, '.state')), 'install');

const SUITES = { '12': 'bookworm', '13': 'trixie' } as const;

export interface Wishes {
  readonly debian: string;
  readonly suite: string;
  /** A directory with packages that are already built. If undefined, the packages are built first. */
  readonly packages: string | undefined;
  /** The chapters to run. An empty list means all. */
  readonly chapters: readonly string[];
}

/** Returns the code name of a Debian release. */
export function findSuite(debian: string): string {
  const suite = new Map<string, string>(Object.entries(SUITES)).get(debian);
  if (suite === undefined) throw new RangeError(`There is no test for Debian ${debian}.`);
  return suite;
}

/** Throws for unknown arguments. */
export function readWishes(args: readonly string[]): Wishes {
  const options = { debian: { type: 'string', default: '12' }, packages: { type: 'string' } } as const;
  const { values, positionals: chapters } = parseArgs({ args: [...args], options, allowPositionals: true });
  const { debian, packages } = values;
  const suite = findSuite(debian);
  return { debian, suite, packages: packages === undefined ? undefined : resolve(packages), chapters };
}

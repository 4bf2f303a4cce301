import { embedFile, errorOutputOf } from '#libs/host';
import { ASK_PROVIDER } from '#libs/errors';
import type { RunAsSite } from '../../shared/site-user.js';
import { RestoreRefused } from './snapshot-entries.js';

const SCRIPT = embedFile(import.meta.url, './place-files.pl');

const runScript = (run: RunAsSite, args: readonly string[]): Promise<void> =>
  run('/usr/bin/perl', ['-e', SCRIPT, ...args]).catch((cause: unknown) => {
    throw new RestoreRefused('conflict', `${errorOutputOf(cause)}.`, {
      cause,
      forOwner: `The restored files could not be put in place. ${ASK_PROVIDER}`,
    });
  });

/** Replaces all of these paths in `home` with those in `copy`, or none. `kept` is created for those that existed. */
export const replacePaths = (
  run: RunAsSite,
  { copy, home, kept }: Readonly<Record<'copy' | 'home' | 'kept', string>>,
  paths: readonly string[],
): Promise<void> => runScript(run, ['replace', copy, home, kept, ...paths]);

/** Moves those files from `copy` into `home` that it lacks. */
export const addMissingFiles = (run: RunAsSite, copy: string, home: string): Promise<void> =>
  runScript(run, ['add', copy, home]);

import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { messageOf } from '#libs/errors';
import {
  embedFile,
  FILTER_PREFIX,
  pipeProgram,
  REMOVE_MAILDIR_TWINS_SCRIPT,
  wrapCommand,
  type PipedProgram,
} from '#libs/host';

export type RunAsSite = (program: string, args: readonly string[], rest?: Partial<PipedProgram>) => Promise<void>;

/** Runs programs as a site's user. Running them as root would let that user redirect them with a symbolic link. */
export const asSiteUser =
  (uid: number, { ignoresQuota = false, gid = uid } = {}): RunAsSite =>
  (program, args, rest = {}) =>
    pipeProgram({
      ...wrapCommand(
        { program, args },
        { user: { uid, gid }, prefix: FILTER_PREFIX, ignoresQuota, deathSignal: 'KILL' },
      ),
      ...rest,
    });

/** Works like lstat(2), with the permissions of the site. Returns null if the site finds nothing at this path. */
export async function statAsSite(
  run: RunAsSite,
  path: string,
): Promise<{ readonly isDirectory: boolean; readonly mode: number } | null> {
  let printed = '';
  const output = async (from: Readable): Promise<void> => void (printed = await text(from));
  await run('/usr/bin/stat', ['-c', '%a %F', path], { output }).catch((error: unknown) => {
    if (!messageOf(error).includes('cannot stat')) throw error;
  });
  return printed === '' ? null : { isDirectory: printed.endsWith(' directory\n'), mode: Number.parseInt(printed, 8) };
}

/** False while the site's store is not mounted or does not answer. The slash makes `stat` follow the link to the store. */
export const canReadHome = async (uid: number, home: string): Promise<boolean> =>
  (await statAsSite(asSiteUser(uid), `${home}/`).catch(() => null)) !== null;

const REPLACE_SCRIPT = embedFile(import.meta.url, './replace-pages.pl');

/**
 * Replaces the site's `html` directory with `fresh`. The old directory is kept as `former`. If the site had no `html`
 * directory, `former` is created empty.
 */
export const replacePages = (run: RunAsSite, home: string, fresh: string, former: string): Promise<void> =>
  run('/usr/bin/env', ['-C', '/', '/usr/bin/perl', '-e', REPLACE_SCRIPT, `${home}/html`, fresh, former]);

/** Call this after older messages were copied into the mailboxes below a directory. */
export const removeDuplicateMessages = (run: RunAsSite, directory: string): Promise<void> =>
  run('/usr/bin/env', ['-C', '/', '/usr/bin/perl', '-e', REMOVE_MAILDIR_TWINS_SCRIPT, directory]);

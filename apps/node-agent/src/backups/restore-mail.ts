import { chown, lstat, mkdir, rename } from 'node:fs/promises';
import { removeDuplicateMessages, type RunAsSite } from '../shared/site-user.js';

/** Old indexes and locks would not fit the present mailbox. Dovecot creates them again. */
const OUTDATED = ['dovecot.index*', 'dovecot.list.index*', '*.lock'];

/**
 * Takes `mail` out of a copy that the site cannot reach yet, because its programs could read the messages once the copy
 * is in its directory. Returns the directory that now holds `mail`, or null if the copy has no mail.
 */
export async function setMailAside(copy: string, uid: number): Promise<string | null> {
  if ((await lstat(`${copy}/mail`).catch(() => null))?.isDirectory() !== true) return null;
  const aside = `${copy}.mail`;
  await mkdir(aside, 0o700);
  await rename(`${copy}/mail`, `${aside}/mail`);
  await chown(aside, uid, uid);
  return aside;
}

/** Adds the messages that the site's mailboxes lack from the directory of `setMailAside`, and keeps newer mail. */
export async function mergeRestoredMail(run: RunAsSite, aside: string, home: string): Promise<void> {
  // The site's user cannot pass through the parents of this directory, so the programs start in it.
  const inside = { directory: aside };
  const names = OUTDATED.flatMap((name) => ['-o', '-name', name]).slice(1);
  await run('/usr/bin/find', ['mail', '-type', 'f', '(', ...names, ')', '-delete'], inside);
  // A link appears whole at once, and gives its directory a new time, by which Dovecot notices it.
  await run('/usr/bin/cp', ['--recursive', '--no-dereference', '--link', '--no-clobber', 'mail', home], inside);
  await removeDuplicateMessages(run, `${home}/mail`);
}

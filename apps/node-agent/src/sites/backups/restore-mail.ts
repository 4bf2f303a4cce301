import { removeDuplicateMessages, type RunAsSite, statAsSite } from '../../shared/site-user.js';

/** Old indexes and locks would not fit the present mailbox. Dovecot creates them again. */
const OUTDATED = ['dovecot.index*', 'dovecot.list.index*', '*.lock'];

/**
 * Moves the messages that the site's mailboxes lack out of a restored copy of its directory, and keeps newer mail.
 * Returns false if the copy has no mail.
 */
export async function mergeRestoredMail(run: RunAsSite, copy: string, home: string): Promise<boolean> {
  const mail = `${copy}/mail`;
  if ((await statAsSite(run, mail))?.isDirectory !== true) return false;
  const names = OUTDATED.flatMap((name) => ['-o', '-name', name]).slice(1);
  await run('/usr/bin/find', [mail, '-type', 'f', '(', ...names, ')', '-delete']);
  // A link appears whole at once, and gives its directory a new time, by which Dovecot notices it.
  await run('/usr/bin/cp', ['--recursive', '--no-dereference', '--link', '--no-clobber', mail, home]);
  await removeDuplicateMessages(run, `${home}/mail`);
  await run('/usr/bin/rm', ['-rf', mail]);
  return true;
}

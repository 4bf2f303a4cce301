import type { MailPlan } from '#libs/mail';
import { asSiteUser } from '../shared/site-user.js';

/** Dovecot holds a lock for moments, and touches its file during longer work. */
export const STALE_LOCK_MS = 5 * 60_000;
const SEARCH_MS = 60_000;
const MESSAGE_DIRECTORIES = ['cur', 'new', 'tmp'].map((name) => `./*/*/Maildir*/${name}`);
const LOCK_FILES = ['dovecot*.lock', '.dovecot*.lock', 'dovecot*.newlock', 'subscriptions.lock', 'maildirsize.lock'];

const anyOf = (test: string, patterns: readonly string[]): string[] => [
  '(',
  ...patterns.flatMap((pattern) => ['-o', test, pattern]).slice(1),
  ')',
];

/**
 * Deletes the lock files that a former holder or a backup has left in mailboxes. Dovecot would wait for as long as any
 * process on this node has the pid in such a file, and for two minutes if the pid was not written yet. A lock from
 * before the start of the mail servers, `runningMs` ago, is stale however new it is.
 */
export async function removeStaleLocks({ domains }: MailPlan, runningMs: number): Promise<void> {
  const staleUntil = new Date(Date.now() - Math.min(runningMs, STALE_LOCK_MS));
  const sites = new Map(domains.flatMap(({ site }) => (site.isOnHold ? [] : [[site.uid, site.directory] as const])));
  const skipMessages = [...anyOf('-path', MESSAGE_DIRECTORIES), '-prune', '-o'];
  const isStale = ['-type', 'f', ...anyOf('-name', LOCK_FILES), '!', '-newermt', staleUntil.toISOString()];
  const search = ['.', ...skipMessages, ...isStale, '-exec', '/usr/bin/rm', '-f', '{}', ';'];
  for (const [uid, directory] of sites) {
    const args = ['-C', `${directory}/mail`, '/usr/bin/find', ...search];
    // A site that has never had a message lacks the directory.
    await asSiteUser(uid)('/usr/bin/env', args, { signal: AbortSignal.timeout(SEARCH_MS) }).catch(() => undefined);
  }
}

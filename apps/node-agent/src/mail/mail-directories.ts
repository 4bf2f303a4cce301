import { existsSync } from 'node:fs';
import { chown, readdir, rm, symlink } from 'node:fs/promises';
import { MAIL_QUEUE_OWNER } from '#libs/contracts';
import { ADDRESS_GUARD_SCRIPT, type SitePort } from '#libs/host';
import { type MailPlaces, mailPathsOf, type MailProgram, RSPAMD_DIRECTORIES } from '#libs/mail';
import { makeDirectory, removeDirectory, replaceFile } from '../shared/run-files.js';

export type MailHost = Pick<SitePort, 'accounts' | 'addUser' | 'removeUser' | 'makeExternalDirectory'>;

/** The group through which each program reads its files. */
export type MailGroups = Readonly<Record<MailProgram, number>>;

export const RSPAMD_USER = '_rspamd';
export const guardScriptOf = ({ run }: MailPlaces): string => `${run}/address-guard.pl`;

/** Creates the user of the queue, and this node's directories. Returns the groups that may read the files in them. */
export async function prepareMailDirectories(places: MailPlaces, host: MailHost, uid: number): Promise<MailGroups> {
  const name = MAIL_QUEUE_OWNER;
  if (!(await host.accounts()).users.has(name)) await host.addUser({ name, uid, home: places.data });
  const { users, groups } = await host.accounts();
  if (users.get(name) !== uid)
    throw new Error(`The user ${name} has another id than ${uid}, which owns the mail queue. Delete that user.`);
  const idOf = (ids: ReadonlyMap<string, number>, account: string): number => {
    const id = ids.get(account);
    if (id === undefined) throw new Error(`The account ${account} does not exist. Install its package again.`);
    return id;
  };
  const readers = { postfix: idOf(groups, name), dovecot: idOf(groups, 'dovecot'), rspamd: idOf(groups, RSPAMD_USER) };
  const paths = mailPathsOf(places);
  const directories: (readonly [path: string, mode: number, uid?: number, gid?: number])[] = [
    [places.run, 0o755],
    [paths.postfix, 0o755],
    [paths.postsuper, 0o755],
    [paths.dovecot, 0o755],
    [paths.sieve, 0o711],
    [paths.sockets, 0o750, 0, readers.postfix],
    [paths.siteSockets, 0o755],
    [paths.rspamd, 0o750, 0, readers.rspamd],
    ...RSPAMD_DIRECTORIES.map((name) => [`${paths.rspamd}/${name}`, 0o750, 0, readers.rspamd] as const),
    [places.data, 0o755],
    [paths.logs, 0o750, 0, readers.rspamd],
    [paths.rspamdData, 0o700, idOf(users, RSPAMD_USER)],
    [paths.recipientCounts, 0o700, idOf(users, RSPAMD_USER)],
    [paths.postfixData, 0o700, uid],
    [paths.spool, 0o755],
    [`${paths.spool}/pid`, 0o755],
    [`${paths.spool}/private`, 0o700, uid],
    [`${paths.spool}/public`, 0o700, uid],
  ];
  for (const [path, mode, owner = 0, group = 0] of directories) {
    await makeDirectory(path, mode);
    await chown(path, owner, group);
  }
  await replaceFile(guardScriptOf(places), ADDRESS_GUARD_SCRIPT);
  return readers;
}

/** Keeps one link to Dovecot's socket for each of these sites. */
export async function linkSiteSockets(places: MailPlaces, sites: ReadonlySet<string>): Promise<void> {
  const { siteSockets, lmtpSocket } = mailPathsOf(places);
  const present = new Set(await readdir(siteSockets));
  for (const name of sites) if (!present.has(name)) await symlink(lmtpSocket, `${siteSockets}/${name}`);
  for (const name of present) if (!sites.has(name)) await rm(`${siteSockets}/${name}`);
}

/** The queue and the mailboxes are on stores, and stay there. */
export async function removeMailDirectories(places: MailPlaces, host: MailHost): Promise<void> {
  for (const path of [places.run, places.data]) if (existsSync(path)) await removeDirectory(path);
  if ((await host.accounts()).users.has(MAIL_QUEUE_OWNER)) await host.removeUser(MAIL_QUEUE_OWNER);
}

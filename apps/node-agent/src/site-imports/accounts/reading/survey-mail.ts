import { join } from 'node:path';
import { type AccountSurvey, mailDomainName } from '#libs/contracts';
import { CPANEL_MAIL_FILE, domainOf, hasCpanelFilters, localPartOf } from '#libs/mail';
import { parseMail } from '../../mail/cpanel-mailboxes.js';
import type { Staging } from '../staging.js';
import type { SettingsTexts } from './account-settings.js';
import type { AccountFiles } from './describe-host.js';
import { measurePaths } from './home-files.js';
import { listRealDirectory, readRealFile, resolveInHome } from './real-files.js';

const LIST_BYTES_MAX = 2 ** 20;

/** The directories `mail` and `etc` of the former home. A path with a link in it counts as missing. */
class MailFiles {
  constructor(readonly directory: string) {}

  async has(path: string): Promise<boolean> {
    return (await resolveInHome(this.directory, [], path)) === path;
  }

  async list(path: string): Promise<string[]> {
    return (await this.has(path)) ? listRealDirectory(join(this.directory, path)) : [];
  }

  async read(path: string): Promise<string> {
    return ((await this.has(path)) ? await readRealFile(join(this.directory, path), LIST_BYTES_MAX) : null) ?? '';
  }
}

/** Counts the mailboxes and forwarders that each domain will get. What will be missing is added to `notes`. */
export async function surveyMail(
  staging: Staging,
  settings: SettingsTexts,
  { hosts, notes }: Pick<AccountFiles, 'hosts' | 'notes'>,
): Promise<AccountSurvey['mail']> {
  const files = new MailFiles(join(staging.pathOf('mail'), 'homedir'));
  const sites = hosts.map(({ domains }) => domains.filter((domain) => mailDomainName.safeParse(domain).success));
  const texts = new Map([...settings].filter(([path]) => CPANEL_MAIL_FILE.test(path)));
  for (const domain of sites.flat())
    texts.set(`homedir/etc/${domain}/shadow`, await files.read(`etc/${domain}/shadow`));
  const found: AccountSurvey['mail'] = [];
  const addresses: string[] = [];
  for (const domains of sites.filter((site) => site.some((domain) => usesMail(texts, domain)))) {
    const mail = await parseMail(texts, domains);
    notes.push(...mail.notes);
    addresses.push(...mail.mailboxes.map(({ address }) => address));
    for (const { domain } of mail.domains) {
      const isOwn = ({ address }: { readonly address: string }): boolean => domainOf(address) === domain;
      found.push({
        domain,
        mailboxes: mail.mailboxes.filter(isOwn).length,
        forwarders: mail.forwarders.filter(isOwn).length,
        bytes: await measureDirectory(files, `mail/${domain}`),
      });
    }
  }
  notes.push(...(await listMailboxLosses(files, addresses)), ...(await describeSystemMailbox(files)));
  return found;
}

/** cPanel creates these files for every domain and subdomain, also if nobody uses its mail. */
function usesMail(texts: SettingsTexts, domain: string): boolean {
  const has = (path: string, character: string): boolean => texts.get(path)?.includes(character) === true;
  return has(`homedir/etc/${domain}/shadow`, ':') || has(`va/${domain}`, '@') || has(`vad/${domain}`, ':');
}

async function measureDirectory(files: MailFiles, path: string): Promise<number> {
  return (await files.has(path)) ? ((await measurePaths(files.directory, [path])).get(path) ?? 0) : 0;
}

async function listMailboxLosses(files: MailFiles, addresses: readonly string[]): Promise<string[]> {
  const losses: [note: string, applies: (mailbox: string) => Promise<boolean>][] = [
    [
      'Messages in the format mdbox are not imported. Fetch them by IMAP into these mailboxes',
      async (mailbox) => (await files.list(`mail/${mailbox}/storage`)).some((name) => name.startsWith('m.')),
    ],
    [
      'The mail filters of these mailboxes are not imported',
      async (mailbox) => hasCpanelFilters(await files.read(`etc/${mailbox}/filter`)),
    ],
    [
      "Contacts, calendars and signatures are not imported. These users should export them from cPanel's webmail",
      (mailbox) => files.has(`etc/${mailbox}.rcube.db`),
    ],
  ];
  const notes: string[] = [];
  for (const [note, applies] of losses) {
    const affected: string[] = [];
    for (const address of addresses)
      if (await applies(`${domainOf(address)}/${localPartOf(address)}`)) affected.push(address);
    // A long note is cut off, so the number comes before the list.
    if (affected.length > 0) notes.push(`${note} (${affected.length}): ${affected.join(', ')}`);
  }
  return notes;
}

async function describeSystemMailbox(files: MailFiles): Promise<string[]> {
  const subfolders = (await files.list('mail')).filter((name) => name.startsWith('.')).map((name) => `mail/${name}`);
  let count = 0;
  for (const directory of ['mail', ...subfolders])
    count += (await files.list(`${directory}/cur`)).length + (await files.list(`${directory}/new`)).length;
  if (count === 0) return [];
  return [
    `The account's system mailbox, which has ${count} ${count === 1 ? 'message' : 'messages'}, is not imported. To keep it, add a mailbox, and fetch the mail by IMAP with the account's login.`,
  ];
}

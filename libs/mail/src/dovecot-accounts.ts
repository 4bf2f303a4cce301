import { CATCH_ALL, SITES_LOGIN } from '#libs/contracts';
import { type DovecotVersion, junkFolderOf, listFolderSettings } from './dovecot-folders.js';
import type { MailPlan, PlannedMailbox } from './mail-plan.js';
import { mailboxHomeOf } from './places.js';

/** Dovecot 2.4 checks a hash only under the name of its own scheme. */
const SCHEMES: Readonly<Record<string, string>> = {
  $1: 'MD5-CRYPT',
  $2: 'BLF-CRYPT',
  $5: 'SHA256-CRYPT',
  $6: 'SHA512-CRYPT',
};
const FAILED_LOGIN = /^\w+ +\d+ [\d:]+ auth[^(\n]*\(([^,()/\n]*)\/(\w{4}),([\d.]+)[,)].*: unknown user/gm;

/** Some versions of Dovecot search a passwd-file for a name with a backslash before each apostrophe. */
const renderLine = (name: string, fields: string): string =>
  [...new Set([name, name.replaceAll("'", "\\'")])].map((key) => `${key}:${fields}\n`).join('');

/** Renders the files with the passwords, by name. The login of `mail()` has its own, so it never waits for a hash. */
export function renderPasswordFiles(
  { service, mailboxes }: MailPlan,
  directory: string,
  version: DovecotVersion,
): Record<string, string> {
  const lines = mailboxes.flatMap(({ address, passwordHash }) => {
    if (passwordHash === null) return [];
    const hash = `{${SCHEMES[passwordHash.slice(0, 2)] ?? 'CRYPT'}}${passwordHash}`;
    return version === '2.3' ? `shared/${address}\n${hash}\n` : renderLine(address, hash);
  });
  const lookup = `uri = file:${directory}/mailbox-passwords
key hash {
  key = %u
}
passdb_fields {
  password = %{dict:hash}
}
`;
  return {
    'sites-password': `${SITES_LOGIN}:{PLAIN}${service.rotatedSitesPassword ?? service.sitesPassword}\n`,
    'mailbox-passwords': lines.join(''),
    ...(version === '2.3' && { 'mailbox-passwords.conf': lookup }),
  };
}

/**
 * Lists where the mailboxes are. Postfix asks for the quota before it resolves forwarders, so a forwarder whose only
 * destination is a mailbox is listed like that mailbox.
 */
export function renderUsers({ mailboxes, routes }: MailPlan, version: DovecotVersion): string {
  const byAddress = new Map(mailboxes.map((mailbox) => [mailbox.address, mailbox]));
  const aliases = [...routes].flatMap(([address, [only = '', ...others]]) => {
    const mailbox = byAddress.get(only);
    const isAlias = mailbox !== undefined && others.length === 0 && !address.startsWith(CATCH_ALL);
    return isAlias ? [[address, mailbox] as const] : [];
  });
  return [...new Map([...aliases, ...byAddress])].map(([name, mailbox]) => renderUser(name, mailbox, version)).join('');
}

function renderUser(name: string, mailbox: PlannedMailbox, version: DovecotVersion): string {
  const { address, site, quotaMegabytes, generation, layout = 'dots' } = mailbox;
  const settings = [...listFolderSettings(layout, quotaMegabytes, version), ...(site.isOnHold ? ['tempfail=yes'] : [])];
  const fields = settings.map((setting) => `userdb_${setting}`).join(' ');
  return renderLine(name, `:${site.uid}:${site.uid}::${mailboxHomeOf(site.directory, address, generation)}::${fields}`);
}

/** Strings in Sieve may have line breaks, and only these two characters need an escape (RFC 5228 section 2.4.2). */
const quote = (text: string): string => `"${text.replaceAll(/["\\]/g, '\\$&').replaceAll(/\r\n?|\n/g, '\r\n')}"`;

/** Renders the script that files spam, and answers the other messages while the user is out of office. */
export function renderSieve({ address, aliases, reply, layout }: PlannedMailbox): string {
  const filing = `require ["fileinto", "mailbox", "vacation"];
if header :is "X-Spam" "Yes" {
  fileinto :create "${junkFolderOf(layout)}";
  stop;
}
`;
  if (reply === null) return filing;
  const addresses = [address, ...aliases.filter((alias) => !alias.startsWith(CATCH_ALL))].map(quote).join(', ');
  const subject = reply.subject === '' ? '' : ` :subject ${quote(reply.subject)}`;
  return `${filing}vacation :days 7${subject} :from ${quote(address)} :addresses [${addresses}] ${quote(reply.text)};\n`;
}

/** Lists the failed logins in a part of Dovecot's log. Equal passwords have the same `passwordMark`. */
export const listFailedLogins = (log: string): { address: string; account: string; passwordMark: string }[] =>
  [...log.matchAll(FAILED_LOGIN)].map(([, account = '', passwordMark = '', address = '']) => ({
    address,
    account: account.toLowerCase(),
    passwordMark,
  }));

/** Each source is an address, or `ADDRESS/MAILBOX` if the address is blocked for that mailbox alone. */
export const renderBlockedAddresses = (sources: readonly string[]): string =>
  sources.map((source) => renderLine(source, '')).join('');

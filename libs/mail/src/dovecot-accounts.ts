import { CATCH_ALL, SITES_LOGIN } from '#libs/contracts';
import type { DovecotVersion } from './dovecot.js';
import type { MailPlan, PlannedMailbox } from './mail-plan.js';
import { mailboxHomeOf } from './places.js';

/** Dovecot 2.4 checks a hash only under the name of its own scheme. */
const SCHEMES: Readonly<Record<string, string>> = {
  $1: 'MD5-CRYPT',
  $2: 'BLF-CRYPT',
  $5: 'SHA256-CRYPT',
  $6: 'SHA512-CRYPT',
};
const FAILED_LOGIN = /^[^(\n]* auth[^(\n]*\(([^,()\n]*),([\d.]+)[,)].*: (?:Password mismatch|unknown user)/gm;

export function renderPasswords({ service, mailboxes }: MailPlan): string {
  const lines = mailboxes.flatMap(({ address, passwordHash: hash }) =>
    hash === null ? [] : `${address}:{${SCHEMES[hash.slice(0, 2)] ?? 'CRYPT'}}${hash}\n`,
  );
  return `${SITES_LOGIN}:{PLAIN}${service.sitesPassword}\n${lines.join('')}`;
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

function renderUser(name: string, { address, site, quotaMegabytes }: PlannedMailbox, version: DovecotVersion): string {
  const quota = version === '2.3' ? 'userdb_quota_rule=*:storage=' : 'userdb_quota_storage_size=';
  const fields = [
    ...(quotaMegabytes === 0 ? [] : [`${quota}${quotaMegabytes}M`]),
    ...(site.isOnHold ? ['userdb_tempfail=yes'] : []),
  ];
  return `${name}::${site.uid}:${site.uid}::${mailboxHomeOf(site.directory, address)}::${fields.join(' ')}\n`;
}

/** Strings in Sieve may have line breaks, and only these two characters need an escape (RFC 5228 section 2.4.2). */
const quote = (text: string): string => `"${text.replaceAll(/["\\]/g, '\\$&').replaceAll(/\r\n?|\n/g, '\r\n')}"`;

/** Renders the script that files spam, and answers the other messages while the user is out of office. */
export function renderSieve({ address, aliases, reply }: PlannedMailbox): string {
  const filing = `require ["fileinto", "mailbox", "vacation"];
if header :is "X-Spam" "Yes" {
  fileinto :create "Junk";
  stop;
}
`;
  if (reply === null) return filing;
  const addresses = [address, ...aliases.filter((alias) => !alias.startsWith(CATCH_ALL))].map(quote).join(', ');
  const subject = reply.subject === '' ? '' : ` :subject ${quote(reply.subject)}`;
  return `${filing}vacation :days 7${subject} :from ${quote(address)} :addresses [${addresses}] ${quote(reply.text)};\n`;
}

/** Returns the client's address and the name that it sent for each failed login in a part of Dovecot's log. */
export const listFailedLogins = (log: string): { address: string; account: string }[] =>
  [...log.matchAll(FAILED_LOGIN)].map(([, account = '', address = '']) => ({
    address,
    account: account.toLowerCase(),
  }));

/** Each source is an address, or `ADDRESS/MAILBOX` if the address is blocked for that mailbox alone. */
export const renderBlockedAddresses = (sources: readonly string[]): string =>
  sources.map((source) => `${source}:\n`).join('');

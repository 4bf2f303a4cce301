import {
  CATCH_ALL,
  type CpanelMail,
  DESTINATIONS_PER_FORWARDER,
  FOREIGN_MAIL_HASH,
  forwarderAddress,
  mailboxAddress,
  mailDestination,
  type ServedForwarder,
  TEST_MAILBOX,
} from '#libs/contracts';
import { DnsFault, isInZone, readZoneFile } from '#libs/dns';
import { domainOf, toAsciiAddress } from './addresses.js';

/** The files that describe mail in a cPanel backup, which has at most one top directory. */
export const CPANEL_MAIL_FILE =
  /^(?:(?!homedir\/)[^/]+\/)?(homedir\/etc\/[^/]+\/(?:shadow|quota)|v[af]\/[^/]+|dnszones\/[^/]+\.db)$/;

const QUOTA_MAX_MEGABYTES = 10_000_000;

/** Splits each line of a file at its first colon. */
const readPairs = (text: string): [key: string, value: string][] =>
  text.split(/\r?\n/).flatMap((line): [string, string][] => {
    const colon = line.indexOf(':');
    return colon < 1 || line.startsWith('#') ? [] : [[line.slice(0, colon).trim(), line.slice(colon + 1).trim()]];
  });

/** Reads the mail of these domains. `texts` has the files that match `CPANEL_MAIL_FILE`, without the top directory. */
export function readCpanelMail(texts: ReadonlyMap<string, string>, domains: readonly string[]): CpanelMail {
  const mail: CpanelMail = { domains: [], mailboxes: [], forwarders: [], notes: [] };
  const textOf = (path: string): string => texts.get(path) ?? '';
  for (const domain of domains) {
    const settings = `homedir/etc/${domain}`;
    const mailboxes = readMailboxes(domain, textOf(`${settings}/shadow`), textOf(`${settings}/quota`), mail.notes);
    const forwarders = readForwarders(domain, textOf(`va/${domain}`), mail.notes);
    if (/^if\b/m.test(textOf(`vf/${domain}`))) mail.notes.push(`The mail filters of ${domain} were skipped.`);
    if (mailboxes.length + forwarders.length === 0) continue;
    const exchanger = findForeignExchanger(domain, textOf(`dnszones/${domain}.db`), domains);
    if (exchanger !== null)
      mail.notes.push(`The cluster does not accept mail for ${domain}, because its MX is ${exchanger}.`);
    mail.domains.push({ domain, acceptsMail: exchanger === null });
    mail.mailboxes.push(...mailboxes);
    mail.forwarders.push(...forwarders);
  }
  return mail;
}

function readMailboxes(domain: string, shadow: string, quota: string, notes: string[]): CpanelMail['mailboxes'] {
  const quotas = new Map(readPairs(quota));
  return [...new Map(readPairs(shadow))].flatMap(([name, fields]) => {
    const address = `${name}@${domain}`;
    if (!mailboxAddress.safeParse(address).success || name === TEST_MAILBOX) {
      notes.push(`The mailbox ${address} was skipped, because this name is not allowed.`);
      return [];
    }
    const [hash = ''] = fields.split(':');
    const passwordHash = FOREIGN_MAIL_HASH.test(hash) ? hash : null;
    if (passwordHash === null)
      notes.push(`The mailbox ${address} needs a new password: its own is locked or of an unknown kind.`);
    const megabytes = Math.ceil(Number(quotas.get(name)) / 2 ** 20);
    return { address, passwordHash, quotaMegabytes: megabytes > 0 && megabytes <= QUOTA_MAX_MEGABYTES ? megabytes : 0 };
  });
}

function readForwarders(domain: string, aliases: string, notes: string[]): ServedForwarder[] {
  const forwarders = new Map<string, Set<string>>();
  for (const [name, targets] of readPairs(aliases)) {
    const address = name === CATCH_ALL ? `${CATCH_ALL}@${domain}` : toAsciiAddress(name);
    // Unknown addresses are refused here in any case.
    if (/^"?:(fail|blackhole):/.test(targets)) continue;
    const isOwn = forwarderAddress.safeParse(address).success && domainOf(address) === domain;
    const all = targets
      .split(',')
      .map(toAsciiAddress)
      .filter((target) => target !== '' && target !== address);
    const valid = all.filter((target) => mailDestination.safeParse(target).success);
    if (!isOwn || valid.length < all.length)
      notes.push(
        `The forwarder ${address} was not imported whole. Programs, autoresponders and system users are skipped.`,
      );
    if (isOwn && valid.length > 0) forwarders.set(address, new Set([...(forwarders.get(address) ?? []), ...valid]));
  }
  return [...forwarders].flatMap(([address, destinations]) => {
    if (destinations.size <= DESTINATIONS_PER_FORWARDER) return { address, destinations: [...destinations] };
    notes.push(
      `The forwarder ${address} was skipped, because it has more than ${DESTINATIONS_PER_FORWARDER} destinations.`,
    );
    return [];
  });
}

/** Returns the preferred mail exchanger if it is outside the site's domains. cPanel's own MX names the domain itself. */
function findForeignExchanger(domain: string, zoneFile: string, ownDomains: readonly string[]): string | null {
  try {
    const [[, preferred = domain] = []] = readZoneFile(zoneFile, domain)
      .filter(({ name, type }) => name === '@' && type === 'MX')
      .map(({ value }) => value.replace(/\.$/, '').split(' '))
      .sort(([one], [other]) => Number(one) - Number(other));
    return ownDomains.some((own) => isInZone(preferred, own)) ? null : preferred;
  } catch (error) {
    if (error instanceof DnsFault) return null;
    throw error;
  }
}

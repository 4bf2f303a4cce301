import {
  CATCH_ALL,
  type CpanelMail,
  DESTINATIONS_PER_FORWARDER,
  FOREIGN_MAIL_HASH,
  forwarderAddress,
  MAIL_DOMAINS_PER_SITE,
  MAIL_FORWARDERS_PER_SITE,
  mailboxAddress,
  mailDestination,
  type ServedForwarder,
  TEST_MAILBOX,
} from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { domainOf, toAsciiAddress } from './addresses.js';
import { CpanelRouting } from './cpanel-routing.js';
import { type DomainAddresses, expandDomainForwarder, isCatchAll } from './domain-forwarder.js';

/** The files that describe mail in a cPanel backup, which has at most one top directory. */
export const CPANEL_MAIL_FILE =
  /^(?:(?!homedir\/)[^/]+\/)?(homedir\/etc\/[^/]+\/(?:shadow|quota)|(?:vad?|vf|cp)\/[^/]+|dnszones\/[^/]+\.db)$/;

/** cPanel starts each of the owner's rules with the line `if`. A file without any has only a guard on a single line. */
export const hasCpanelFilters = (text: string): boolean => /^if\r?$/m.test(text);

const QUOTA_MAX_MEGABYTES = 10_000_000;
/** Ample for all the mailboxes and forwarders that a site may have. */
const LISTS_MAX_CHARACTERS = 400_000;

/** With these, cPanel refuses or discards the mail for an address. */
const BLOCKING_TARGET = /^"?(?::(?:fail|blackhole):|\/dev\/null)/;

type Pairs = [key: string, value: string][];

/** Splits each line of a file at its first colon. */
function readPairs(path: string, text: string, notes: string[]): Pairs {
  const pairs: Pairs = [];
  for (const [index, line] of text.split(/\r?\n/).entries()) {
    if (line.trim() === '' || line.startsWith('#')) continue;
    const colon = line.indexOf(':');
    if (colon < 1) notes.push(`Line ${index + 1} of ${path} was skipped, because it cannot be read.`);
    else pairs.push([line.slice(0, colon).trim(), line.slice(colon + 1).trim()]);
  }
  return pairs;
}

/** The lists of addresses in a backup. What cannot be imported of them is added to the `notes` of each call. */
class AddressLists {
  private readonly counted = new Set<string>();
  private characters = 0;

  constructor(private readonly texts: ReadonlyMap<string, string>) {}

  readDomain(domain: string, notes: string[]): DomainAddresses {
    const pairsOf = (path: string): Pairs => readPairs(path, this.readText(path), notes);
    const settings = `homedir/etc/${domain}`;
    const mailboxes = readMailboxes(domain, pairsOf(`${settings}/shadow`), pairsOf(`${settings}/quota`), notes);
    const aliases = pairsOf(`va/${domain}`);
    const forwarders = readForwarders(domain, aliases, notes);
    if (hasCpanelFilters(this.texts.get(`vf/${domain}`) ?? ''))
      notes.push(`The mail filters of ${domain} were skipped.`);
    const blocked = aliases.flatMap(([name, targets]) => (BLOCKING_TARGET.test(targets) ? toAsciiAddress(name) : []));
    return { domain, mailboxes, forwarders, blocked: blocked.filter((address) => domainOf(address) === domain) };
  }

  /** Reads the domain to which cPanel has forwarded all other mail of this one. */
  readTarget(domain: string, notes: string[]): DomainAddresses | null {
    const [, name = ''] = readPairs(`vad/${domain}`, this.readText(`vad/${domain}`), notes)[0] ?? [];
    const target = toAsciiAddress(name);
    // The import of the target's own site names what that domain loses.
    return target === '' || target === domain ? null : this.readDomain(target, []);
  }

  private readText(path: string): string {
    const text = this.texts.get(path) ?? '';
    if (!this.counted.has(path)) this.characters += text.length;
    this.counted.add(path);
    if (this.characters <= LISTS_MAX_CHARACTERS) return text;
    throw new DomainError(
      'invalid-input',
      `The backup lists more mailboxes or forwarders than a site may have: ${path}.`,
    );
  }
}

const hasAddresses = ({ mailboxes, forwarders }: DomainAddresses): boolean => mailboxes.length + forwarders.length > 0;

const fitsSite = (domains: readonly DomainAddresses[]): boolean =>
  domains.filter(hasAddresses).length <= MAIL_DOMAINS_PER_SITE &&
  domains.flatMap(({ forwarders }) => forwarders).length <= MAIL_FORWARDERS_PER_SITE;

function readAddresses(lists: AddressLists, domains: readonly string[], notes: string[]): DomainAddresses[] {
  const all = domains.map((domain) => lists.readDomain(domain, notes));
  for (const [index, own] of all.entries()) {
    const target = lists.readTarget(own.domain, notes);
    if (target === null) continue;
    const expanded = expandDomainForwarder(own, target);
    const lost = `The mail for ${own.domain} is no longer forwarded to ${target.domain}`;
    if (!hasAddresses(target)) notes.push(`${lost}, whose addresses are unknown. Add a forwarder for each of them.`);
    else if (!fitsSite(all.with(index, expanded)))
      notes.push(`${lost}, because the site would have too many forwarders or mail domains.`);
    else {
      all[index] = expanded;
      notes.push(
        `${own.domain} forwards only to the present addresses of ${target.domain}. Add a forwarder for any other.`,
      );
    }
  }
  return all.filter(hasAddresses);
}

/** Reads the mail of these domains. `texts` has the files that match `CPANEL_MAIL_FILE`, without the top directory. */
export function readCpanelMail(texts: ReadonlyMap<string, string>, domains: readonly string[]): CpanelMail {
  const routing = new CpanelRouting(texts, domains);
  const [objections, notes] = [[] as string[], [] as string[]];
  const found = readAddresses(new AddressLists(texts), domains, notes);
  const settings = found.map((addresses) => {
    const { domain, forwarders } = addresses;
    const objection = routing.findObjection(domain);
    if (objection !== null) objections.push(objection);
    const blocked = forwarders.some(isCatchAll) ? selectBlockedAddresses(addresses, notes) : [];
    return { domain, acceptsMail: objection === null, ...(blocked.length === 0 ? {} : { blockedAddresses: blocked }) };
  });
  return {
    domains: settings,
    mailboxes: found.flatMap(({ mailboxes }) => mailboxes),
    forwarders: found.flatMap(({ forwarders }) => forwarders),
    // Only the first notes are shown, and those about whole domains matter most.
    notes: [...objections, ...notes],
  };
}

function readMailboxes(domain: string, shadow: Pairs, quota: Pairs, notes: string[]): CpanelMail['mailboxes'] {
  const quotas = new Map(quota);
  return [...new Map(shadow)].flatMap(([name, fields]) => {
    const address = `${name}@${domain}`;
    if (!mailboxAddress.safeParse(address).success || name === TEST_MAILBOX) {
      notes.push(`The mailbox ${address} was skipped, because this name is not allowed.`);
      return [];
    }
    const [hash = ''] = fields.split(':');
    const passwordHash = FOREIGN_MAIL_HASH.test(hash) ? hash : null;
    if (passwordHash === null)
      notes.push(`The mailbox ${address} needs a new password: its own is locked or of an unknown kind.`);
    const megabytes = Math.ceil(Number(quotas.get(name) ?? 0) / 2 ** 20);
    if (Number.isNaN(megabytes)) notes.push(`The mailbox ${address} has no quota, because its own cannot be read.`);
    return { address, passwordHash, quotaMegabytes: megabytes > 0 && megabytes <= QUOTA_MAX_MEGABYTES ? megabytes : 0 };
  });
}

/** Without a catch-all, these addresses are refused like all unknown ones. */
function selectBlockedAddresses({ domain, blocked }: DomainAddresses, notes: string[]): string[] {
  const all = [...new Set(blocked)];
  const kept = all.filter((address) => mailboxAddress.safeParse(address).success).slice(0, MAIL_FORWARDERS_PER_SITE);
  if (kept.length < all.length)
    notes.push(
      `The catch-all of ${domain} gets the mail for ${all.length - kept.length} addresses that cPanel blocked.`,
    );
  return kept;
}

function readForwarders(domain: string, aliases: Pairs, notes: string[]): ServedForwarder[] {
  const forwarders = new Map<string, Set<string>>();
  for (const [name, targets] of aliases) {
    const address = name === CATCH_ALL ? `${CATCH_ALL}@${domain}` : toAsciiAddress(name);
    if (BLOCKING_TARGET.test(targets)) continue;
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
    if (!isOwn) continue;
    for (const target of valid) forwarders.set(address, (forwarders.get(address) ?? new Set<string>()).add(target));
  }
  return [...forwarders].flatMap(([address, destinations]) => {
    if (destinations.size <= DESTINATIONS_PER_FORWARDER) return { address, destinations: [...destinations] };
    notes.push(
      `The forwarder ${address} was skipped, because it has more than ${DESTINATIONS_PER_FORWARDER} destinations.`,
    );
    return [];
  });
}

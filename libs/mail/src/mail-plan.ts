import {
  CATCH_ALL,
  type MailSection,
  type ServedForwarder,
  type ServedMailbox,
  type ServedMailDomain,
  TEST_MAILBOX,
} from '#libs/contracts';
import { domainOf } from './addresses.js';
import { isMxAddress, toMxAddress } from './forwards.js';

/** What the mail servers need to know about a site. */
export interface MailSite {
  readonly name: string;
  readonly uid: number;
  readonly directory: string;
  readonly isSuspended: boolean;
  /** True while its files must not or cannot be written: during a move, and while its store does not answer. */
  readonly isOnHold: boolean;
  /** True while its quota or its store has no space for further messages. */
  readonly isFull: boolean;
  readonly recipientsPerHour: number;
}

export interface PlannedMailbox extends Omit<ServedMailbox, 'passwordHash'> {
  readonly site: MailSite;
  /** Null if nobody may log in. */
  readonly passwordHash: string | null;
  /** The addresses of the site's forwarders that lead directly to this mailbox. Its user may send as them. */
  readonly aliases: readonly string[];
}

export interface MailPlan {
  readonly service: Omit<MailSection, 'domains'>;
  readonly domains: readonly (ServedMailDomain & { readonly site: MailSite })[];
  /** The mailboxes that receive mail or may log in. */
  readonly mailboxes: readonly PlannedMailbox[];
  /** The destinations of each address for which mail is accepted. */
  readonly routes: ReadonlyMap<string, readonly string[]>;
  /** The forwarders that lead nowhere until a site may send again. Their senders are asked to try again later. */
  readonly heldAddresses: readonly string[];
  /** The domains that accept mail, but whose site this node does not know at the moment. */
  readonly heldDomains: readonly string[];
}

/** A longer chain of forwarders counts as leading nowhere. */
const CHAIN_MAX = 10;
const TEST_QUOTA_MEGABYTES = 1;

/** Combines the mail domains with the state of their sites.  */
export function planMail({ domains: all, ...service }: MailSection, sites: ReadonlyMap<string, MailSite>): MailPlan {
  const placed = all.flatMap((domain) => {
    const site = sites.get(domain.siteId);
    return site === undefined ? [] : [[domain.domain, { ...domain, site }] as const];
  });
  const domains = [...new Map(placed).values()];
  const aliases = indexAliases(domains);
  const mailboxes = domains.flatMap(({ domain, siteId, site, mailboxes: own }): PlannedMailbox[] => [
    ...own.map((mailbox) => ({
      ...mailbox,
      site,
      passwordHash: site.isSuspended ? null : mailbox.passwordHash,
      aliases: aliases.get(`${siteId} ${mailbox.address}`) ?? [],
    })),
    { ...testMailboxOf(domain), site },
  ]);
  const accepting = domains.filter(({ acceptsMail }) => acceptsMail);
  const local = new Set(accepting.map(({ domain }) => domain));
  const receiving = mailboxes.map(({ address }) => address).filter((address) => local.has(domainOf(address)));
  const forwarders = accepting.flatMap(({ forwarders: own }) => own);
  const taken = new Set([...receiving, ...forwarders.map(({ address }) => address)]);
  const stopped = new Set(accepting.filter(({ site }) => !mayForward(site)).map(({ domain }) => domain));
  const moved = new Set(accepting.filter(({ hasMoved }) => hasMoved).map(({ domain }) => domain));
  const directed = [...forwarders, ...listRoleForwarders(service, local, taken)].map((one) => followMx(one, moved));
  const routing = planHeldRoutes(new Set([...local, service.hostName]), stopped, receiving, directed);
  const heldDomains = all.filter(({ acceptsMail, domain }) => acceptsMail && !local.has(domain));
  return { service, domains, mailboxes, ...routing, heldDomains: heldDomains.map(({ domain }) => domain) };
}

/**
 * Sends a forwarder's mail for moved domains to their MX. Mail that arrives for a moved domain has been passed on by
 * that MX, such as by a spam filter, so the forwarders of these domains keep it here.
 */
function followMx({ address, destinations }: ServedForwarder, moved: ReadonlySet<string>): ServedForwarder {
  if (moved.has(domainOf(address))) return { address, destinations };
  return { address, destinations: destinations.map((one) => (moved.has(domainOf(one)) ? toMxAddress(one) : one)) };
}

const staysHere = (address: string, localDomains: ReadonlySet<string>): boolean =>
  localDomains.has(domainOf(address)) && !isMxAddress(address);

/** Forwarding to other servers is a way of sending. */
export const mayForward = (site: Pick<MailSite, 'isSuspended' | 'recipientsPerHour'>): boolean =>
  !site.isSuspended && site.recipientsPerHour > 0;

/** Plans the routes without the outside destinations of the stopped domains, and lists the forwarders that this ends. */
export function planHeldRoutes(
  localDomains: ReadonlySet<string>,
  stoppedDomains: ReadonlySet<string>,
  mailboxes: readonly string[],
  forwarders: readonly ServedForwarder[],
): Pick<MailPlan, 'routes' | 'heldAddresses'> {
  const usual = planRoutes(localDomains, mailboxes, forwarders);
  if (stoppedDomains.size === 0) return { routes: usual, heldAddresses: [] };
  const isLocal = (destination: string): boolean => staysHere(destination, localDomains);
  const narrowed = forwarders.map((one) =>
    stoppedDomains.has(domainOf(one.address)) ? { ...one, destinations: one.destinations.filter(isLocal) } : one,
  );
  const routes = planRoutes(localDomains, mailboxes, narrowed, new Set(usual.keys()));
  return { routes, heldAddresses: [...usual.keys()].filter((address) => !routes.has(address)) };
}

/**
 * Leads the addresses that every domain must have (RFC 2142) to the contact of the service, unless the site uses them.
 * They go by way of the host name, so that a site's limit does not stop complaints about that site.
 */
function listRoleForwarders(
  { hostName, contact }: MailPlan['service'],
  domains: ReadonlySet<string>,
  taken: ReadonlySet<string>,
): ServedForwarder[] {
  if (contact === undefined) return [];
  return ['postmaster', 'abuse'].flatMap((role) => [
    { address: `${role}@${hostName}`, destinations: [contact] },
    ...[...domains]
      .filter((domain) => !taken.has(`${role}@${domain}`) && !taken.has(`${CATCH_ALL}@${domain}`))
      .map((domain) => ({ address: `${role}@${domain}`, destinations: [`${role}@${hostName}`] })),
  ]);
}

/** Lists the mailboxes that may send as each address. */
export function indexSenders({ mailboxes }: MailPlan): Map<string, string[]> {
  const logins = new Map<string, string[]>();
  for (const { address: login, aliases } of mailboxes) {
    for (const sender of [login, ...aliases]) logins.set(sender, [...(logins.get(sender) ?? []), login]);
  }
  return logins;
}

const testMailboxOf = (domain: string): Omit<PlannedMailbox, 'site'> => ({
  address: `${TEST_MAILBOX}@${domain}`,
  passwordHash: null,
  quotaMegabytes: TEST_QUOTA_MEGABYTES,
  recipientsPerHour: 0,
  reply: null,
  aliases: [],
});

/** Lists the forwarders by the id of their site and their destination. */
function indexAliases(domains: readonly ServedMailDomain[]): Map<string, string[]> {
  const aliases = new Map<string, string[]>();
  for (const { siteId, forwarders } of domains) {
    for (const { address, destinations } of forwarders) {
      for (const key of destinations.map((destination) => `${siteId} ${destination}`))
        aliases.set(key, [...(aliases.get(key) ?? []), address]);
    }
  }
  return aliases;
}

/**
 * Leaves out the destinations in local domains that do not exist, and the forwarders that then lead nowhere. Postfix
 * would accept such mail and bounce it later. A mailbox that also has a forwarder keeps a copy. No catch-all stands in
 * for the addresses in `withoutCatchAll`.
 */
export function planRoutes(
  localDomains: ReadonlySet<string>,
  mailboxes: readonly string[],
  forwarders: readonly ServedForwarder[],
  withoutCatchAll: ReadonlySet<string> = new Set(),
): Map<string, readonly string[]> {
  const own = new Set(mailboxes);
  const routes = new Map<string, readonly string[]>(mailboxes.map((address) => [address, [address]]));
  const isReachable = (address: string): boolean => {
    const plain = address.replace(/\+[^@]*/, '');
    if (!staysHere(address, localDomains) || routes.has(plain)) return true;
    return !withoutCatchAll.has(plain) && routes.has(`${CATCH_ALL}@${domainOf(address)}`);
  };
  for (let round = 0, count = -1; round < CHAIN_MAX && routes.size > count; round += 1) {
    count = routes.size;
    for (const { address, destinations } of forwarders) {
      const reachable = [...(own.has(address) ? [address] : []), ...destinations.filter(isReachable)];
      if (reachable.length > 0) routes.set(address, [...new Set(reachable)]);
    }
  }
  return routes;
}

export const listListenAddresses = ({ address, formerAddress = address }: MailPlan['service']): string[] => [
  ...new Set([address, formerAddress]),
];

import type { EntityManager } from 'typeorm';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import { servedNames } from '#libs/sites';
import { readCertificateRecords } from '../../https/model/read-certificates.js';
import { isImported } from '../../https/model/automatic-certificate.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { SiteObjectEntity } from '../model/site-object.entity.js';
import { readClusterNames } from './cluster-names.js';
import {
  type HeldDomain,
  keyOf,
  listDomains,
  overlaps,
  readHeldDomains,
  takeDomains,
  withoutWildcard,
} from './held-domains.js';
import { describeProof, type Holder, proofOf, PublicRecords } from './public-records.js';
import { publicSuffixes, withParents } from './public-suffixes.js';

/** Further names are not looked up, and so count as being in use. */
const CHECKED_MAX = 1000;

const RELEASE_HINT =
  'An operator can take these names from their sites under Sites → Release a domain, or with "directorate sites release-domain".';

interface Claimant extends Holder {
  /** A `sale` is an order or an import, which brings a customer together with a domain. */
  readonly kind: 'owner' | 'operator' | 'sale';
}

export const isForeign = (held: HeldDomain, { accountId, siteId }: Holder): boolean =>
  held.siteId !== siteId && (accountId === null || held.accountId !== accountId);

/** Whether public DNS has the holder's TXT record for a domain, or for a parent of it. */
export async function hasProof(records: PublicRecords, holder: Holder, domain: string): Promise<boolean> {
  const name = withoutWildcard(domain);
  const registered = publicSuffixes().registeredDomain(name);
  const names = withParents(name).filter((parent) => parent.length >= registered.length);
  return (await Promise.all(names.map((one) => records.listProofs(one)))).flat().includes(proofOf(holder));
}

/** Decides which unproven names of others give way to the domains that somebody wants (ADR 0071). */
export class DomainClaim {
  private constructor(
    readonly claimant: Claimant,
    private readonly domains: readonly string[],
    /** The wanted domains for which the claimant has shown the TXT record. */
    readonly proven: ReadonlySet<string> = new Set(),
    private readonly yielding: ReadonlySet<string> = new Set(),
    /** Says how to get a domain that only unproven names stand against. */
    readonly hint?: string,
  ) {}

  /** Call this before any lock is held. It asks public DNS, but only if others have unproven names nearby. */
  static async examine(tx: EntityManager, claimant: Claimant, domains: readonly string[]): Promise<DomainClaim> {
    if (claimant.kind === 'operator' || domains.length === 0) return new DomainClaim(claimant, domains);
    const unproven = await readHeldDomains(tx, domains, true);
    const rivals = unproven.filter((one) => isForeign(one, claimant)).slice(0, CHECKED_MAX);
    if (claimant.kind === 'sale') {
      const idle = await select(rivals, async (one) => one.origin === 'customer' && !(await isInUse(tx, one)));
      return new DomainClaim(claimant, domains, new Set(), new Set(idle.map(keyOf)));
    }
    const contested = domains.filter((domain) => rivals.some((one) => areRelated(one.domain, domain)));
    const proven = await select(contested, (domain) => hasProof(new PublicRecords(), claimant, domain));
    const beaten = await select(
      rivals.filter((one) => proven.some((domain) => areRelated(one.domain, domain))),
      async (one) => !(await hasProof(new PublicRecords(), one, one.domain)),
    );
    const open = contested.find((domain) => !proven.includes(domain));
    const hint = open && `If the domain is yours, ${describeProof(claimant, withoutWildcard(open))}, and try again.`;
    return new DomainClaim(claimant, domains, new Set(proven), new Set(beaten.map(keyOf)), hint);
  }

  /** A name that was proven since it was examined does not give way. */
  isYielding(held: Pick<HeldDomain, 'siteId' | 'domain' | 'origin'>): boolean {
    return held.origin !== null && this.yielding.has(keyOf(held));
  }

  /** Lists the names that keep an operator or a sale from getting a domain. Owners have stricter rules of their own. */
  private listObstacles(held: readonly HeldDomain[], domain: string): HeldDomain[] {
    const { claimant } = this;
    if (claimant.kind === 'owner') return [];
    const counts = ({ origin, accountId }: HeldDomain): boolean =>
      origin !== null || (claimant.kind === 'sale' && accountId !== null);
    return held.filter(
      (one) =>
        one.state !== 'archived' &&
        isForeign(one, claimant) &&
        overlaps(one, domain) &&
        counts(one) &&
        !this.isYielding(one),
    );
  }

  private listTaken(held: readonly HeldDomain[]): HeldDomain[] {
    const wanted = this.claimant.kind === 'owner' ? [...this.proven] : this.domains;
    return held.filter((one) => this.isYielding(one) && wanted.some((domain) => overlaps(one, domain)));
  }

  /** Takes the names that give way from their sites, and returns advice that lists them. Throws if others remain. */
  async enforce(tx: EntityManager, at: (domain: string) => string): Promise<string[]> {
    if (this.domains.length === 0 || (this.claimant.kind === 'owner' && this.proven.size === 0)) return [];
    const held = await readHeldDomains(tx, this.domains, this.claimant.kind !== 'sale');
    for (const domain of this.domains) {
      const obstacles = this.listObstacles(held, domain);
      if (obstacles.length === 0) continue;
      const names = listDomains(obstacles);
      throw new DomainError('name-taken', `Other customers have names in ${listDomains([{ domain }])}: ${names}.`, {
        faults: [{ pointer: at(domain), code: 'overlap', message: `overlaps names of other customers: ${names}` }],
        hint: RELEASE_HINT,
        forOwner: `${listDomains([{ domain }])} is not available. ${ASK_PROVIDER}`,
      });
    }
    const taken = this.listTaken(held);
    await takeDomains(tx, taken);
    return taken.length === 0 ? [] : [`Other sites lose these unproven names: ${listDomains(taken)}.`];
  }
}

const registeredDomainOf = (domain: string): string => publicSuffixes().registeredDomain(withoutWildcard(domain));
const areRelated = (one: string, other: string): boolean => registeredDomainOf(one) === registeredDomainOf(other);

async function select<T>(items: readonly T[], test: (item: T) => Promise<boolean>): Promise<T[]> {
  const results = await Promise.all(items.map(test));
  return items.filter((_item, index) => results[index]);
}

/**
 * Whether the holder may be the domain's real owner, who would lose visitors or mail with it. A certificate shows that
 * for a site behind a CDN, whose addresses lead elsewhere.
 */
async function isInUse(tx: EntityManager, held: HeldDomain): Promise<boolean> {
  const { domain, siteId, virtualIp } = held;
  const names = servedNames([domain]);
  const issued = (await readCertificateRecords(tx, [siteId])).get(siteId)?.issued ?? null;
  if (issued !== null && !isImported(issued) && issued.names.some((name) => names.includes(name))) return true;
  if (await tx.existsBy(SiteObjectEntity, { kind: 'mail-domain', siteId, name: domain })) return true;
  const [ownAddresses, ownNames] = [(await readAddressBook(tx)).listPublished(virtualIp), await readClusterNames(tx)];
  const records = new PublicRecords();
  const [isProven, nameServers, ...addresses] = await Promise.all([
    hasProof(records, held, domain),
    records.listNameServers(withoutWildcard(domain)),
    ...names.map((name) => records.listAddresses(name.replace('*', 'directorate-check'))),
  ]);
  return (
    isProven ||
    records.failure !== null ||
    nameServers.some((server) => ownNames.includes(server)) ||
    addresses.flat().some((address) => ownAddresses.includes(address))
  );
}

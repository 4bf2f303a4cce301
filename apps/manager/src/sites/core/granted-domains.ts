import { DomainError } from '#libs/errors';
import { servedNames, shownDomain } from '#libs/sites';
import type { EntityManager } from 'typeorm';
import { readAccounts } from '../../accounts/model/account.js';
import { type Actor, mayDo } from '../../platform/actor/actor.js';
import { objectName } from '../../platform/actor/granted-object.js';
import { readClusterNames } from './cluster-names.js';
import type { DomainClaim } from './domain-claim.js';
import { ASK_AN_OPERATOR, isStoppedByOperator } from './granted-change.js';
import { type HeldDomain, isAtOrBelow, keyOf, readHeldDomains, withoutWildcard } from './held-domains.js';
import { publicSuffixes, withParents } from './public-suffixes.js';
import type { SiteEntity } from '../model/site.entity.js';
import type { DomainOrigin } from '../model/site.js';

/** A domain of some site, without `*.`, or a host name of the cluster. */
interface Claim {
  readonly name: string;
  /** The site's id and the domain as it is stored. */
  readonly key: string;
  /** Null for a name of the cluster. */
  readonly held: HeldDomain | null;
  /** True if the actor may manage the site that has this domain. */
  readonly isOwn: boolean;
  readonly isArchived: boolean;
  readonly isOfCluster: boolean;
}

/**
 * Refuses new domains with which the holder of a grant would get visitors that are meant for somebody else. Returns
 * those of them that are unproven.
 */
export async function admitDomains(
  tx: EntityManager,
  actor: Actor,
  added: readonly string[],
  claim: DomainClaim,
): Promise<SiteEntity['unprovenDomains']> {
  if (actor.scopes.has('sites:write') || added.length === 0) return {};
  const claims = (await readClaims(tx, actor, added)).filter(({ held }) => held === null || !claim.isYielding(held));
  const unproven: Record<string, DomainOrigin> = {};
  for (const domain of added) {
    const name = withoutWildcard(domain);
    if (publicSuffixes().isShared(name)) throw refusal('add', domain, `${shownDomain(name)} is a public suffix`);
    const isBelowProven = claims.some((one) => one.isOwn && one.held?.origin === null && isAtOrBelow(name, one.name));
    const isProven = isBelowProven || claim.proven.has(domain);
    const rival =
      claims.find((one) => one.isOfCluster && serves(domain, one.name)) ??
      findRival(name, claims) ??
      claims.find((one) => !isProven && !one.isOwn && name !== domain && isAtOrBelow(one.name, name));
    if (rival?.held?.state === 'archived' && claim.claimant.kind === 'sale')
      throw await refuseDomainOfDeletedSite(tx, domain, rival.held);
    if (rival !== undefined) throw refusal('add', domain, describeRival(actor, rival), claim.hint);
    if (!isProven) unproven[domain] = claim.claimant.kind === 'sale' ? 'order' : 'customer';
  }
  return unproven;
}

/**
 * Lists the domains of other customers that are parents or subdomains of a site's domains. The list is stored when a
 * grant holder deletes the site, so that these existing domains do not prevent the grant holder from restoring the site
 * later.
 */
export async function listDomainsAround(
  tx: EntityManager,
  actor: Actor,
  domains: readonly string[],
): Promise<string[] | null> {
  if (actor.scopes.has('sites:write')) return null;
  const foreign = await readServedForeignClaims(tx, actor, domains);
  return foreign.filter((claim) => domains.some((domain) => isAround(claim, domain))).map(({ key }) => key);
}

/**
 * Throws if a grant holder may not restore a site. While the site was archived, a parent domain or subdomain of its
 * domains may have been given to another customer.
 */
export async function assertMayRestoreDomains(
  tx: EntityManager,
  actor: Actor,
  { domains, domainsAroundAtDeletion }: SiteEntity,
): Promise<void> {
  if (actor.scopes.has('sites:write')) return;
  const known = new Set(domainsAroundAtDeletion);
  const added = (await readServedForeignClaims(tx, actor, domains)).filter(({ key }) => !known.has(key));
  for (const domain of domains) {
    const rival = added.find((claim) => isAround(claim, domain));
    if (rival !== undefined) throw refusal('restore', domain, describeRival(actor, rival));
  }
}

/** Whether a site with this domain would get the requests for a name. */
const serves = (domain: string, name: string): boolean =>
  domain.startsWith('*.') ? name.endsWith(domain.slice(1)) : servedNames([domain]).includes(name);

function isAround({ name }: Claim, domain: string): boolean {
  const own = withoutWildcard(domain);
  return isAtOrBelow(own, name) || isAtOrBelow(name, own);
}

async function readServedForeignClaims(tx: EntityManager, actor: Actor, domains: readonly string[]): Promise<Claim[]> {
  return (await readClaims(tx, actor, domains)).filter(({ isOwn, isArchived }) => !isOwn && !isArchived);
}

/**
 * Finds another customer's domain that conflicts with a name. The owner of a name is decided by the nearest domain that
 * equals the name or is a parent of it. This lets a customer own a subdomain of the provider's domain. If no site has
 * such a domain, the name belongs to whoever uses any name under the same registered domain.
 */
function findRival(name: string, claims: readonly Claim[]): Claim | undefined {
  const registered = publicSuffixes().registeredDomain(name);
  const related = claims.filter((claim) => isAtOrBelow(claim.name, registered));
  const nearest = withParents(name).find((parent) => related.some((claim) => claim.name === parent));
  // An operator who gives a site the very name of a node or name server has also given it the names below.
  const isGiven = related.some((claim) => claim.isOwn && claim.name === nearest);
  const rivals = related.filter(
    (claim) => !claim.isOwn && !(isGiven && claim.isOfCluster) && (nearest === undefined || claim.name === nearest),
  );
  return rivals.find(({ isOfCluster }) => isOfCluster) ?? rivals.find(({ isArchived }) => !isArchived) ?? rivals[0];
}

/** Reads the existing names that could conflict with these domains. */
async function readClaims(tx: EntityManager, actor: Actor, domains: readonly string[]): Promise<Claim[]> {
  const ofSites = (await readHeldDomains(tx, domains)).map((held) => ({
    name: withoutWildcard(held.domain),
    key: keyOf(held),
    held,
    isOwn: mayDo(actor, 'sites:write', objectName('site', held.siteId)) && !isStoppedByOperator(held),
    isArchived: held.state === 'archived',
    isOfCluster: false,
  }));
  const ofCluster = (await readClusterNames(tx)).map((name) => ({
    name,
    key: `cluster ${name}`,
    held: null,
    isOwn: false,
    isArchived: false,
    isOfCluster: true,
  }));
  return [...ofSites, ...ofCluster];
}

/** A deleted site keeps its domains from others, so that it can be restored. */
async function refuseDomainOfDeletedSite(tx: EntityManager, domain: string, held: HeldDomain): Promise<DomainError> {
  const [account] = await readAccounts(tx, [held.accountId]);
  const isTerminated = account?.spec.state === 'terminated';
  const owner = account === undefined ? '' : ` of the ${isTerminated ? 'terminated ' : ''}account ${account.name}`;
  const back = isTerminated ? `resume the account ${account.name} and restore the site` : 'restore it';
  return refusal(
    'add',
    domain,
    `a deleted site${owner} keeps ${shownDomain(held.domain)} until that site is purged`,
    `Have an operator purge the deleted site, and order again. To get the old site back instead, ${back}.`,
  );
}

function describeRival({ role }: Actor, { name, isOfCluster, isArchived }: Claim): string {
  if (role === 'customer') return `${isOfCluster ? 'the cluster itself' : 'another site'} uses a related domain`;
  if (isArchived) return `a deleted site keeps ${shownDomain(name)} until that site is purged`;
  return `${isOfCluster ? 'the cluster itself' : 'another site'} uses ${shownDomain(name)}`;
}

const refusal = (verb: string, domain: string, reason: string, hint: string = ASK_AN_OPERATOR.hint): DomainError =>
  new DomainError('forbidden', `Only an operator can ${verb} ${shownDomain(domain)}, because ${reason}.`, { hint });

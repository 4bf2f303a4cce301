import { Injectable } from '@nestjs/common';
import { canonicalAddress, SITE_UIDS } from '#libs/domain';
import { actions, advise, ASK_PROVIDER, DomainError, type FieldFault } from '#libs/errors';
import { DEFAULT_SITE_SETTINGS, mergeSiteSettings } from '#libs/kinds';
import {
  DOMAIN_MAX_LENGTH,
  DOMAIN_TOO_LONG,
  isReservedUser,
  readDomain,
  servedNames,
  shownDomain,
  userNameFor,
} from '#libs/sites';
import type { EntityManager } from 'typeorm';
import { readAddresses, readServiceAddresses } from '../../load-balancing/addresses/read-addresses.js';
import type { Actor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { insertEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { readServiceDomains } from '../../https/model/service-certificates.js';
import { DEFAULT_FIRST } from '../../storage/stores/store-views.js';
import { checkedPair } from './certificate.js';
import type { DomainClaim } from './domain-claim.js';
import { admitDomains } from './granted-domains.js';
import { keepOrigins } from './held-domains.js';
import { placeInAccounts } from './site-accounts.js';
import { publicSuffixes } from './public-suffixes.js';
import { DEFAULT_PHP_COLUMNS, mergePhpSpec } from '../php/php-spec.js';
import { mergeRequestSettings, NEW_REQUEST_SETTINGS } from '../request-rules/request-settings.js';
import type { CreateSite, SiteCertificateSpec } from './site.dto.js';
import { SiteEntity } from '../model/site.entity.js';

const SITES_MAX = 10_000;

type Certified = Pick<SiteEntity, 'certificate' | 'certificateKey' | 'redirectsToHttps'>;
const PLAIN: Certified = { certificate: null, certificateKey: null, redirectsToHttps: false };

interface RefusalWording {
  readonly hidesOwner: boolean;
  readonly hint?: string | undefined;
}

/** Validates and inserts sites, with the same number of queries for any number of sites. */
@Injectable()
export class SiteRows {
  constructor(
    private readonly cipher: SecretCipher,
    private readonly clock: Clock,
  ) {}

  /** Stores new sites. `at(n)` returns the JSON Pointer of the n-th site in the input. */
  async add(
    tx: EntityManager,
    actor: Actor,
    inputs: readonly CreateSite[],
    at: (index: number) => string,
    claim: DomainClaim,
    id?: string,
  ): Promise<SiteEntity[]> {
    const faults: FieldFault[] = [];
    const domains = inputs.map(({ spec }, index) => domainsOf(spec.domains, `${at(index)}/spec/domains`, faults));
    faults.push(...repeated(domains, at));
    if (faults.length > 0) throw invalidInput(faults);
    const specs = inputs.map(({ spec }) => spec);
    const accountColumns = await placeInAccounts(tx, actor, specs, at);
    const hidesOwner = !actor.scopes.has('sites:write');
    await this.assertFree(tx, domains.flat(), null, (domain) => placeOf(domain, domains, at), {
      hidesOwner,
      hint: claim.hint,
    });
    const unprovenDomains = await admitDomains(tx, actor, domains.flat(), claim);
    const names = await namesFor(tx, inputs, domains, at);
    const stores = await storesOf(tx, inputs, at);
    const virtualIps = await virtualIpsOf(tx, inputs, at);
    const uids = await freeUids(tx, inputs.length);
    const now = this.clock.now();
    const sites: SiteEntity[] = [];
    for (const [index, { tags, spec }] of inputs.entries()) {
      const own = domains[index] ?? [];
      const certified = await this.certified(spec.certificate ?? null, PLAIN, own, `${at(index)}/spec/certificate`);
      sites.push(
        Object.assign(new SiteEntity(), {
          id: id ?? newId(now),
          revision: 1,
          createdAt: now,
          updatedAt: now,
          name: names[index] ?? '',
          tags: tags ?? [],
          domains: own,
          unprovenDomains: keepOrigins({ unprovenDomains }, own),
          uid: uids[index] ?? 0,
          storeId: stores[index] ?? '',
          virtualIp: virtualIps[index] ?? '',
          ...mergeSiteSettings(DEFAULT_SITE_SETTINGS, spec),
          ...mergePhpSpec(DEFAULT_PHP_COLUMNS, spec),
          hasShortTags: true,
          requestSettings: mergeRequestSettings(NEW_REQUEST_SETTINGS, spec.requestSettings, own, at(index)),
          formerStore: null,
          pagesPurgedAt: null,
          phpRestartedAt: null,
          processesEndedAt: null,
          ...certified,
          ...accountColumns[index],
          domainsAroundAtDeletion: null,
          archivedAt: null,
        }),
      );
    }
    await insertEntities(tx, SiteEntity, sites);
    await tx.query(
      `INSERT INTO site_identity (name, uid, site_id, store_id)
       SELECT * FROM unnest($1::text[], $2::int[], $3::text[], $4::text[])`,
      [
        sites.map(({ name }) => name),
        sites.map(({ uid }) => uid),
        sites.map((site) => site.id),
        sites.map(({ storeId }) => storeId),
      ],
    );
    return sites;
  }

  /** Validates the new list of a site's domains. Domains that the site already has are not checked again. */
  async otherDomains(
    tx: EntityManager,
    site: SiteEntity,
    texts: readonly string[],
    at: string,
    options: RefusalWording,
  ): Promise<string[]> {
    const faults: FieldFault[] = [];
    const domains = domainsOf(texts, at, faults, site.domains);
    if (faults.length > 0) throw invalidInput(faults);
    const added = domains.filter((domain) => !site.domains.includes(domain));
    await this.assertFree(tx, added, site.id, () => at, options);
    return domains;
  }

  /** Refuses domains that another site serves, with or without `www.`, and names that site. */
  async assertFree(
    tx: EntityManager,
    domains: readonly string[],
    siteId: string | null,
    at: (domain: string) => string,
    { hidesOwner, hint }: RefusalWording,
  ): Promise<void> {
    await assertNoServiceDomain(tx, domains, at);
    const taken = await rowsOf<{ domain: string; name: string }>(
      tx,
      `SELECT wanted AS domain, s.name FROM unnest($1::text[]) wanted
       CROSS JOIN LATERAL (VALUES (wanted), ('www.' || wanted), (substring(wanted FROM '^www[.](.*)$'))) twins (domain)
       JOIN site_domain d ON d.domain = twins.domain JOIN site s ON s.id = d.site_id
       WHERE d.site_id IS DISTINCT FROM $2 ORDER BY wanted`,
      [domains, siteId],
    );
    const [first] = taken;
    if (first === undefined) return;
    const owner = (name: string): string => (hidesOwner ? 'another site' : `the site ${name}`);
    throw new DomainError('name-taken', `${shownDomain(first.domain)} already belongs to ${owner(first.name)}.`, {
      faults: taken.map(({ domain, name }) => ({
        pointer: at(domain),
        message: `has ${shownDomain(domain)}, which belongs to ${owner(name)}`,
      })),
      hint: hint ?? `Remove the domain from ${hidesOwner ? 'that site' : first.name} first, or choose another domain.`,
    });
  }

  /**
   * Validates a site's certificate against its domains and encrypts the key. If no new key is given, the stored key
   * must match.
   */
  async certified(
    written: SiteCertificateSpec | null,
    present: Certified,
    domains: readonly string[],
    at: string,
  ): Promise<Certified> {
    if (written === null) return PLAIN;
    const isKept = typeof written.key !== 'string' || written.key === '';
    const opened = isKept && present.certificateKey !== null ? await this.open(present.certificateKey) : null;
    const key = isKept ? opened : (written.key ?? null);
    if (key === null) throw invalidInput([{ pointer: `${at}/key`, message: 'is missing' }]);
    const pair = checkedPair({ chain: written.chain, key }, domains, this.clock.now(), at);
    if ('pointer' in pair) throw invalidInput([pair]);
    return {
      certificate: pair.chain,
      certificateKey: isKept ? present.certificateKey : `${SEALED}${await this.cipher.encrypt(pair.key)}`,
      redirectsToHttps: written.redirect ?? present.redirectsToHttps,
    };
  }

  private open(sealed: string): Promise<string | null> {
    return this.cipher.decrypt(sealed.slice(SEALED.length));
  }
}

/**
 * Parses the domains of one site and removes duplicates. `stored` domains are accepted unchanged, so that a site can be
 * saved as it was read.
 */
function domainsOf(
  texts: readonly string[],
  at: string,
  faults: FieldFault[],
  stored: readonly string[] = [],
): string[] {
  const domains = texts.flatMap((text, index) => {
    const read = stored.includes(text) ? { domain: text } : readDomain(text);
    if ('domain' in read && stored.includes(read.domain)) return [read.domain];
    const message = 'refusal' in read ? read.refusal : findDomainFault(read.domain);
    if (message !== null) faults.push({ pointer: `${at}/${index}`, message });
    return 'domain' in read && message === null ? [read.domain] : [];
  });
  return [...new Set(domains)];
}

/** A site at the panel's name would receive the cookies of the panel's users. */
async function assertNoServiceDomain(
  tx: EntityManager,
  domains: readonly string[],
  at: (domain: string) => string,
): Promise<void> {
  const reserved = (await readServiceDomains(tx)).flatMap((service) => service.domains);
  const domain = domains.find((one) => servedNames([one]).some((name) => reserved.includes(name)));
  if (domain === undefined) return;
  throw new DomainError('name-taken', `${shownDomain(domain)} is reserved as a service domain.`, {
    faults: [{ pointer: at(domain), message: `has ${shownDomain(domain)}, which is a service domain` }],
  });
}

function findDomainFault(domain: string): string | null {
  if (domain.length > DOMAIN_MAX_LENGTH) return DOMAIN_TOO_LONG;
  return coversRegistry(domain) ? 'covers a whole public suffix: use a name such as *.shop.co.uk' : null;
}

const coversRegistry = (domain: string): boolean =>
  domain.startsWith('*.') && publicSuffixes().isRegistry(domain.slice(2));

const placeOf = (domain: string, domains: readonly string[][], at: (index: number) => string): string =>
  `${at(domains.findIndex((own) => own.includes(domain)))}/spec/domains`;

/** Finds domains that more than one of the new sites requests. */
function repeated(domains: readonly (readonly string[])[], at: (index: number) => string): FieldFault[] {
  const known = new Map<string, number>();
  return domains.flatMap((own, index) =>
    own.flatMap((domain): FieldFault[] => {
      const names = servedNames([domain]);
      const first = names.map((name) => known.get(name)).find((site) => site !== undefined && site !== index);
      for (const name of names) known.set(name, known.get(name) ?? index);
      const message = `has ${shownDomain(domain)}, which ${at(first ?? 0)} has too`;
      return first === undefined ? [] : [{ pointer: `${at(index)}/spec/domains`, message }];
    }),
  );
}

/** Returns the user name of each site: the given name, or one derived from its first domain. */
async function namesFor(
  tx: EntityManager,
  inputs: readonly CreateSite[],
  domains: readonly (readonly string[])[],
  at: (index: number) => string,
): Promise<string[]> {
  const given = await rowsOf<{ name: string }>(tx, 'SELECT name FROM site_identity');
  const taken = new Set(given.map(({ name }) => name));
  const faults: FieldFault[] = [];
  for (const [index, { name }] of inputs.entries()) {
    if (name === undefined) continue;
    const pointer = `${at(index)}/name`;
    if (isReservedUser(name)) faults.push({ pointer, message: `${name} is reserved for the system` });
    else if (taken.has(name)) {
      const hint = 'A name is never reused, because the files and logs of the former site still carry it.';
      faults.push({ pointer, message: `${name} is or was the name of another site`, hint });
    }
    taken.add(name);
  }
  if (faults.some(({ hint }) => hint !== undefined)) {
    throw new DomainError('name-taken', 'Another site has or had this name.', { faults });
  }
  if (faults.length > 0) throw invalidInput(faults);
  return inputs.map((input, index) => {
    const name = input.name ?? userNameFor(domains[index]?.[0] ?? '', (one) => taken.has(one));
    taken.add(name);
    return name;
  });
}

async function storesOf(
  tx: EntityManager,
  inputs: readonly CreateSite[],
  at: (index: number) => string,
): Promise<string[]> {
  const stores = await rowsOf<{ id: string; name: string }>(tx, `SELECT id, name FROM store ${DEFAULT_FIRST}`);
  const [usual] = stores;
  if (usual === undefined) {
    throw new DomainError('conflict', 'There is no store for the files of sites yet.', {
      ...advise`Add one first ${actions.call('stores.create')}.`,
      forOwner: `There is no storage for sites yet. ${ASK_PROVIDER}`,
    });
  }
  const faults: FieldFault[] = [];
  const chosen = inputs.map(({ spec }, index) => {
    const store = spec.store === undefined ? usual : stores.find(({ name }) => name === spec.store);
    const hint = `Stores are: ${stores.map(({ name }) => name).join(', ')}.`;
    if (store === undefined) faults.push({ pointer: `${at(index)}/spec/store`, message: 'is not a store', hint });
    return store?.id ?? '';
  });
  if (faults.length > 0) throw invalidInput(faults);
  return chosen;
}

async function virtualIpsOf(
  tx: EntityManager,
  inputs: readonly CreateSite[],
  at: (index: number) => string,
): Promise<string[]> {
  const known = await readServiceAddresses(tx);
  const quorum = (await readAddresses(tx, 'quorum-ip')).map(({ address }) => address);
  return inputs.map(({ spec }, index) =>
    chosenVirtualIp(spec.virtualIp, { known, quorum }, `${at(index)}/spec/virtualIp`),
  );
}

function chosenVirtualIp(
  wanted: string | undefined,
  { known, quorum }: { readonly known: readonly string[]; readonly quorum: readonly string[] },
  pointer: string,
): string {
  const advice = advise`Add a virtual IP first ${actions.call('addresses.create')}.`;
  const address = wanted === undefined ? known[0] : canonicalAddress(wanted);
  if (address === undefined)
    throw invalidInput([{ pointer, message: 'is missing, and the cluster has no virtual IP yet', ...advice }]);
  if (known.includes(address)) return address;
  const isQuorum = quorum.includes(address);
  const message = isQuorum ? 'is the quorum IP, which sites cannot use' : 'is not a virtual IP of the cluster';
  throw invalidInput([{ pointer, message, ...advice }]);
}

/** Validates the new virtual IP of a site and returns it in canonical form. */
export async function otherVirtualIp(tx: EntityManager, wanted: string): Promise<string> {
  const [address = ''] = await virtualIpsOf(tx, [{ spec: { domains: [], virtualIp: wanted } }], () => '');
  return address;
}

/**
 * Picks uids at random, preferring those that were never used. A restored database does not know which uids were
 * assigned after its backup, although their files still exist.
 */
export async function freeUids(tx: EntityManager, count: number): Promise<number[]> {
  const [{ total } = { total: 0 }] = await rowsOf<{ total: number }>(tx, 'SELECT count(*)::int AS total FROM site');
  const rows = await rowsOf<{ uid: number }>(
    tx,
    `SELECT uid FROM generate_series($1::int, $2::int) uid LEFT JOIN
       (SELECT uid, bool_and(purged_at IS NOT NULL) AS is_free FROM site_identity GROUP BY uid) given USING (uid)
     WHERE is_free IS NOT FALSE ORDER BY is_free NULLS FIRST, random() LIMIT $3`,
    [SITE_UIDS.first, SITE_UIDS.last, count],
  );
  if (rows.length === count && total + count <= SITES_MAX) return rows.map(({ uid }) => uid);
  throw new DomainError('conflict', `A cluster can have at most ${SITES_MAX} sites, and this one has ${total}.`, {
    hint: 'Purge archived sites first.',
  });
}

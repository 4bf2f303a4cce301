import { createHash } from 'node:crypto';
import { domainToASCII } from 'node:url';
import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError, OwnerConflict } from '#libs/errors';
import { kindOf, mergeSiteSettings, pickSiteSettings } from '#libs/kinds';
import { readDomain, servedNames, shownDomain } from '#libs/sites';
import type { EntityManager } from 'typeorm';
import { findAccount } from '../../accounts/model/account.js';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { ConfigurationKinds } from '../../changes/kinds/configuration-kinds.js';
import { assertUnreferenced } from '../../changes/kinds/field-references.js';
import { AddressesService } from '../../load-balancing/addresses/addresses.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { findOwnAccountId } from '../../platform/actor/customers.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { among, type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { canonicalAddress } from '#libs/domain';
import type { OperationSubject } from '../../records/operations/operation.js';
import { assertServable, DEFAULT_PHP_COLUMNS, mergePhpSpec } from '../php/php-spec.js';
import { assertDomainsCauseNoLoop } from '../request-rules/redirect-loops.js';
import { mergeRequestSettings } from '../request-rules/request-settings.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { StoreUsage } from '../../storage/stores/store-usage.js';
import { UNUSED_WITH_APACHE } from './page-cache-status.js';
import { uncovered } from './certificate.js';
import {
  assertNotStoppedByOperator,
  assertNoSharedSettings,
  assertOnlyLabelsChanged,
  changeState,
} from './granted-change.js';
import { DomainClaim } from './domain-claim.js';
import { admitDomains, assertMayRestoreDomains, listDomainsAround } from './granted-domains.js';
import { keepOrigins } from './held-domains.js';
import { assertMayReviveMailDomains } from './mail-domain-proof.js';
import { assertNoNestedMailDomain } from '../../mail/model/nested-mail-domains.js';
import { applyAccount, applyAccountState } from './site-accounts.js';
import { assertQuotaFits } from './quota.js';
import type { CreateSite, CreateSites, PatchSite, SiteSpecPatch, SitesQuery } from './site.dto.js';
import { SiteEntity } from '../model/site.entity.js';
import { otherVirtualIp, SiteRows } from './site-rows.js';
import { SiteServices } from './site-services.js';
import { isForOwner } from '../../platform/actor/audience.js';

const RULES: ListRules<SiteEntity> = {
  entity: SiteEntity,
  sortable: { name: 'name', createdAt: 'id' },
  defaultSort: 'name:asc',
  hasTags: true,
  filters: {
    virtualIp: 'virtual_ip',
    store: '(SELECT store.name FROM store WHERE store.id = store_id)',
    account: '(SELECT account.name FROM account WHERE account.id = account_id)',
  },
};

const SEARCHED_TEXT = `concat_ws(' ', name, array_to_string(domains || tags, ' '), virtual_ip,
  (SELECT store.name FROM store WHERE store.id = store_id))`;

/** Returns a LIKE pattern for any text that contains this text. */
const containing = (text: string): string => `%${text.replaceAll(/[\\%_]/g, (letter) => `\\${letter}`)}%`;

/** Splits a search into words. Domains are stored in ASCII form, so other words are converted to that form. */
const wordsOf = (search: string): string[] =>
  search.split(/\s+/).map((word) => (/[^ -~]/.test(word) ? domainToASCII(word) || word : word));

/** A site with advice for the user who changed it. */
export interface AdvisedSite {
  readonly revision: number;
  readonly site: SiteEntity;
  readonly advice: readonly string[];
}
export interface AdvisedSites {
  readonly sites: readonly SiteEntity[];
  readonly advice: readonly string[];
}

const subjectOf = ({ id, name }: SiteEntity): OperationSubject => ({ type: 'site', id, name });

const listServedDomains = ({ state, domains }: SiteEntity): string[] => (state === 'archived' ? [] : [...domains]);

const hasUnusedCache = ({ usesPageCache, usesApache }: SiteEntity): boolean => usesPageCache && usesApache;

const mark = (secret: string | null): string | null =>
  // released-wording: the audit log stores this form.
  secret === null ? null : `sealed ${createHash('sha256').update(secret).digest('hex').slice(0, 8)}`;

function audited(site: SiteEntity): object {
  const { name, tags, uid, domains, storeId, quotaBytes, virtualIp, state } = site;
  return {
    name,
    tags,
    uid,
    domains: [...domains],
    storeId,
    quotaBytes,
    virtualIp,
    ...pickSiteSettings(site),
    accountId: site.accountId,
    isSuspendedWithAccount: site.isSuspendedWithAccount,
    phpSettings: site.phpSettings,
    limits: site.limits,
    requestSettings: site.requestSettings,
    state,
    stoppedByGrant: site.stoppedByGrant,
    certificate: site.certificate,
    certificateKey: mark(site.certificateKey),
    redirectsToHttps: site.redirectsToHttps,
  };
}

/** Web sites: domains, files on a store, and the nodes that serve them. */
@Injectable()
export class SitesService {
  constructor(
    private readonly transactor: Transactor,
    private readonly changes: ChangesService,
    private readonly rows: SiteRows,
    private readonly services: SiteServices,
    private readonly usage: StoreUsage,
    private readonly reports: Reports,
    private readonly kinds: ConfigurationKinds,
    private readonly addresses: AddressesService,
    private readonly clock: Clock,
  ) {}

  /** `ids` limits the list to these sites. */
  async list(query: SitesQuery, ids: readonly string[] | null = null): Promise<Page<SiteEntity>> {
    const { q, search, state, domain, virtualIp } = query;
    const states = state === undefined ? ['active', 'suspended'] : [state];
    const within = [{ sql: 'state = ANY (?)', value: states as unknown }, ...among(ids)];
    if (q !== undefined) {
      const patterns = [q, asciiOf(q)].map(containing);
      within.push({ sql: `(name || ' ' || array_to_string(domains, ' ')) ILIKE ANY (?)`, value: patterns });
    }
    if (search !== undefined)
      within.push({ sql: `${SEARCHED_TEXT} ILIKE ALL (?)`, value: wordsOf(search).map(containing) });
    if (domain !== undefined) within.push({ sql: 'domains @> ?', value: [asciiOf(domain)] });
    const wanted = Object.assign(query, virtualIp === undefined ? {} : { virtualIp: canonicalAddress(virtualIp) });
    return paginate(this.transactor.reader, RULES, wanted, within);
  }

  async get(id: string, tx: EntityManager = this.transactor.reader): Promise<SiteEntity> {
    const [site] = await readEntities(tx, SiteEntity, 'WHERE id = $1', [id]);
    if (site === undefined) throw unknown(id);
    return site;
  }

  async getUnarchived(id: string): Promise<SiteEntity> {
    const site = await this.get(id);
    if (site.state !== 'archived') return site;
    throw new OwnerConflict(`The site ${site.name} is archived.`, { hint: 'Restore it first.' });
  }

  create(actor: Actor, input: CreateSite, terms: ChangeTerms): Promise<ChangeResult<AdvisedSite>> {
    return this.changes.apply(this.creation(actor, input, terms));
  }

  /** Builds the change that creates a site. `id` is the id to give it. A sale brings its own claim to the domains. */
  creation(actor: Actor, input: CreateSite, terms: ChangeTerms, id?: string, sale?: DomainClaim): Change<AdvisedSite> {
    return {
      actor,
      ...terms,
      action: 'site.create',
      // The domain is normalized for the title, because users often paste a whole URL.
      title: `Create the site ${shownDomain(asciiOf(input.spec.domains[0] ?? ''))}`.slice(0, 200),
      work: async (tx) => {
        const { sites, advice } = await this.add(tx, actor, terms, [input], () => '', id, sale);
        const [site] = sites;
        if (site === undefined) throw new Error('A validated site was not created');
        return { subject: subjectOf(site), before: null, after: audited(site), object: advised(site, advice) };
      },
    };
  }

  /** Creates all of the sites in one operation, or none. */
  createMany(actor: Actor, { sites: inputs }: CreateSites, terms: ChangeTerms): Promise<ChangeResult<AdvisedSites>> {
    const count = `${inputs.length} site${inputs.length === 1 ? '' : 's'}`;
    return this.changes.apply({
      actor,
      ...terms,
      action: 'site.bulk-create',
      title: `Create ${count}`,
      work: async (tx) => {
        const object = await this.add(tx, actor, terms, inputs, (index) => `/sites/${index}`);
        const after = { sites: object.sites.map(audited) };
        return { subject: { type: 'site', id: '', name: count }, before: null, after, object };
      },
    });
  }

  patch(
    actor: Actor,
    id: string,
    input: PatchSite,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Promise<ChangeResult<AdvisedSite>> {
    return this.changes.apply(this.modification(actor, id, input, precondition, terms));
  }

  modification(
    actor: Actor,
    id: string,
    input: PatchSite,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<AdvisedSite> {
    const named = { action: 'site.update', title: 'Change a site' };
    const work: Change<AdvisedSite>['work'] = async (tx) => {
      const present = await this.get(id, tx);
      const { accountId, domains } = present;
      const added = readDomains(input.spec?.domains ?? []).filter((domain) => !domains.includes(domain));
      if (claimKindOf(actor) === 'owner') await assertMayReviveMailDomains(tx, present, added);
      const claim = await DomainClaim.examine(tx, { kind: claimKindOf(actor), accountId, siteId: id }, added);
      const change = this.change(actor, id, precondition, terms, named, async (_tx, site) => {
        if (site.state === 'archived') throw archived(site, 'Restore it first.');
        site.tags = input.tags ?? site.tags;
        const before = structuredClone(site);
        await claim.enforce(tx, () => '/spec/domains');
        await this.addVirtualIp(tx, actor, input, '');
        await this.applySpec(tx, actor, site, input.spec ?? {}, claim);
        assertOnlyLabelsChanged(actor, before, site);
      });
      return change.work(tx);
    };
    return { actor, ...terms, ...named, work };
  }

  /** Stops serving a site and archives its files. */
  remove(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Promise<ChangeResult<AdvisedSite>> {
    return this.changes.apply(this.removal(actor, id, precondition, terms));
  }

  removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<AdvisedSite> {
    const named = { action: 'site.delete', title: 'Delete a site and archive its files' };
    return this.change(actor, id, precondition, terms, named, async (tx, site) => {
      if (site.state === 'archived') throw archived(site, `Its files are kept until you purge it.`);
      changeState(actor, site, 'archived');
      site.archivedAt = this.clock.now();
      site.domainsAroundAtDeletion = await listDomainsAround(tx, actor, site.domains);
    });
  }

  /** Restores an archived site as it was, provided that its domains are still free. */
  restore(actor: Actor, id: string, terms: ChangeTerms): Promise<ChangeResult<AdvisedSite>> {
    const named = { action: 'site.restore', title: 'Restore an archived site' };
    return this.changes.apply(
      this.change(actor, id, { kind: 'any' }, terms, named, async (tx, site) => {
        if (site.state !== 'archived') throw new OwnerConflict(`The site ${site.name} is not archived.`);
        changeState(actor, site, 'active');
        site.archivedAt = null;
        await this.rows.assertFree(tx, site.domains, site.id, () => '', { hidesOwner: actor.role === 'customer' });
        await assertMayRestoreDomains(tx, actor, site);
        site.domainsAroundAtDeletion = null;
      }),
    );
  }

  /** Permanently deletes the files, databases and webmail contacts of an archived site. */
  purge(actor: Actor, id: string, confirm: string, terms: ChangeTerms): Promise<ChangeResult<AdvisedSite>> {
    return this.changes.apply({
      actor,
      ...terms,
      action: 'site.purge',
      title: 'Purge an archived site',
      work: async (tx) => {
        const site = await lock(tx, id, { kind: 'any' });
        if (site.state !== 'archived') {
          throw new OwnerConflict(`The site ${site.name} is not archived.`, { hint: 'Delete it first.' });
        }
        assertNotStoppedByOperator(actor, site, 'purge it');
        if (confirm !== site.name) {
          throw new DomainError('confirmation-required', `The files of ${site.name} would be deleted permanently.`, {
            faults: [{ pointer: '/confirm', message: `must be ${site.name}` }],
          });
        }
        await assertUnreferenced(tx, this.kinds, kindOf('site'), site);
        await tx.query(
          'INSERT INTO webmail_erasure (site_id) SELECT site_id FROM mailbox_address WHERE site_id = $1 LIMIT 1',
          [id],
        );
        await tx.delete(SiteEntity, { id });
        await tx.query('UPDATE site_identity SET purged_at = now() WHERE name = $1', [site.name]);
        await tx.query(`UPDATE site_copy SET state = 'released' WHERE name = $1`, [site.name]);
        await tx.query('UPDATE database_claim SET purged_at = now() WHERE site_id = $1 AND purged_at IS NULL', [id]);
        return { subject: subjectOf(site), before: audited(site), after: null, object: advised(site, []) };
      },
    });
  }

  private async add(
    tx: EntityManager,
    actor: Actor,
    terms: ChangeTerms,
    inputs: readonly CreateSite[],
    at: (index: number) => string,
    id?: string,
    sale?: DomainClaim,
  ): Promise<AdvisedSites> {
    const claims = sale === undefined ? await examineClaims(tx, actor, inputs) : [sale];
    // Only operators add sites to several accounts at once, and the rules for customers do not apply to them.
    const [claim] = claims;
    if (claim === undefined) throw new Error('There is no site to add');
    await lockUntilCommit(tx, 'hosting');
    const indexOf = (domain: string): number =>
      inputs.findIndex(({ spec }) => readDomains(spec.domains).includes(domain));
    const taken: string[] = [];
    for (const one of claims) taken.push(...(await one.enforce(tx, (domain) => `${at(indexOf(domain))}/spec/domains`)));
    for (const [index, { spec }] of inputs.entries())
      await assertServable(this.reports, DEFAULT_PHP_COLUMNS, spec, at(index));
    for (const [index, input] of inputs.entries()) await this.addVirtualIp(tx, actor, input, at(index));
    const sites = await this.rows.add(tx, actor, inputs, at, claim, id);
    await assertNoNestedMailDomain(tx, sites.flatMap(listServedDomains));
    const advice = [...taken, ...(await this.adviceFor(tx, actor, terms, sites))];
    return { sites, advice: sites.some(hasUnusedCache) ? [...advice, UNUSED_WITH_APACHE] : advice };
  }

  private async addVirtualIp(
    tx: EntityManager,
    actor: Actor,
    input: CreateSite | PatchSite,
    at: string,
  ): Promise<void> {
    if (input.createAddress === true && input.spec?.virtualIp !== undefined)
      await this.addresses.addIfNew(tx, actor, input.spec.virtualIp, `${at}/spec/virtualIp`);
  }

  private async adviceFor(
    tx: EntityManager,
    actor: Actor,
    terms: ChangeTerms,
    sites: readonly SiteEntity[],
  ): Promise<string[]> {
    const served = sites.filter(({ state }) => state !== 'archived');
    const places = served.map(({ virtualIp, certificate }) => ({ virtualIp, needsTls: certificate !== null }));
    const advice = await this.services.provide(tx, actor, terms, places);
    const ofNames = served.flatMap(warnOfUncoveredNames);
    return isForOwner() ? ofNames : [...advice, ...ofNames, ...(await warnOfUnenforcedQuotas(tx, served))];
  }

  private change(
    actor: Actor,
    id: string,
    precondition: Precondition,
    terms: ChangeTerms,
    named: Pick<Change<unknown>, 'action' | 'title'>,
    apply: (tx: EntityManager, site: SiteEntity) => Promise<void>,
  ): Change<AdvisedSite> {
    return {
      actor,
      ...terms,
      ...named,
      work: async (tx) => {
        const site = await lock(tx, id, precondition);
        const before = audited(site);
        const place = placeOf(site);
        const hadUnusedCache = hasUnusedCache(site);
        const [formerDomains, formerAccountId] = [listServedDomains(site), site.accountId];
        await apply(tx, site);
        const suspension = await applyAccountState(tx, site);
        const object = await tx.save(site);
        const added = listServedDomains(object).filter((domain) => !formerDomains.includes(domain));
        await assertNoNestedMailDomain(tx, object.accountId === formerAccountId ? added : listServedDomains(object));
        if (added.length > 0 && formerDomains.length > 0) await assertDomainsCauseNoLoop(tx, id);
        // An admin may have removed the virtual service on purpose, so only create one if the virtual IP, certificate
        // or shell access changed, or the site was restored.
        const advice = placeOf(object) === place ? [] : await this.adviceFor(tx, actor, terms, [object]);
        advice.push(...suspension);
        if (hasUnusedCache(object) && !hadUnusedCache) advice.push(UNUSED_WITH_APACHE);
        return { subject: subjectOf(object), before, after: audited(object), object: advised(object, advice) };
      },
    };
  }

  private async applySpec(
    tx: EntityManager,
    actor: Actor,
    site: SiteEntity,
    spec: SiteSpecPatch,
    claim: DomainClaim,
  ): Promise<void> {
    assertNoSharedSettings(actor, site, await applyAccount(tx, actor, site, spec));
    if (spec.store !== undefined) await assertStays(tx, site, spec.store);
    if (spec.domains !== undefined) {
      const domains = await this.rows.otherDomains(tx, site, spec.domains, '/spec/domains', {
        hidesOwner: actor.role === 'customer',
        hint: claim.hint,
      });
      if (domains.join() !== site.domains.join()) assertNotStoppedByOperator(actor, site, 'change its domains');
      const added = domains.filter((domain) => !site.domains.includes(domain));
      site.unprovenDomains = { ...keepOrigins(site, domains), ...(await admitDomains(tx, actor, added, claim)) };
      site.domains = domains;
    }
    if (spec.virtualIp !== undefined && canonicalAddress(spec.virtualIp) !== site.virtualIp) {
      site.virtualIp = await otherVirtualIp(tx, spec.virtualIp);
    }
    const written = spec.certificate === undefined ? keptCertificate(site, spec) : spec.certificate;
    if (written !== undefined) {
      Object.assign(site, await this.rows.certified(written, site, site.domains, '/spec/certificate'));
    }
    assertQuotaFits(spec, this.usage.readBySite(site.storeId).get(site.name), site);
    site.quotaBytes = spec.quotaBytes ?? site.quotaBytes;
    await assertServable(this.reports, site, spec, '');
    Object.assign(site, mergeSiteSettings(site, spec), mergePhpSpec(site, spec));
    site.requestSettings = mergeRequestSettings(site.requestSettings, spec.requestSettings, site.domains, '');
    if (spec.state !== undefined) changeState(actor, site, spec.state);
  }
}

const claimKindOf = ({ scopes }: Actor): 'operator' | 'owner' => (scopes.has('sites:write') ? 'operator' : 'owner');

/** Leaves out what is not a domain, which a later step refuses. */
const readDomains = (texts: readonly string[]): string[] =>
  texts.map((text) => readDomain(text)).flatMap((read) => ('domain' in read ? read.domain : []));

/** Examines the domains of new sites, for each account that gets some. */
async function examineClaims(tx: EntityManager, actor: Actor, inputs: readonly CreateSite[]): Promise<DomainClaim[]> {
  const kind = claimKindOf(actor);
  const claims: DomainClaim[] = [];
  for (const [account, own] of Map.groupBy(inputs, ({ spec }) => spec.account ?? '')) {
    const accountId = kind === 'owner' ? findOwnAccountId(actor) : ((await findAccount(tx, account))?.id ?? null);
    const domains = own.flatMap(({ spec }) => readDomains(spec.domains));
    claims.push(await DomainClaim.examine(tx, { kind, accountId, siteId: null }, domains));
  }
  return claims;
}

const advised = (site: SiteEntity, advice: readonly string[]): AdvisedSite => ({
  revision: site.revision,
  site,
  advice,
});
/** Returns a key that changes whenever the site may need another virtual service. */
const placeOf = ({ virtualIp, certificate, state, allowsShell }: SiteEntity): string =>
  state === 'archived' ? '' : `${virtualIp} ${allowsShell} ${certificate ?? ''}`;

const unknown = (id: string): DomainError => new DomainError('not-found', `There is no site ${id}.`);
const archived = ({ name }: SiteEntity, hint: string): DomainError =>
  new OwnerConflict(`The site ${name} is archived.`, { hint });

async function lock(tx: EntityManager, id: string, precondition: Precondition): Promise<SiteEntity> {
  await lockUntilCommit(tx, 'hosting');
  const site = await tx.findOne(SiteEntity, { where: { id }, lock: { mode: 'pessimistic_write' } });
  if (site === null) throw unknown(id);
  assertMatches(precondition, site.revision);
  return site;
}

async function assertStays(tx: EntityManager, site: SiteEntity, wanted: string): Promise<void> {
  const [store] = await rowsOf<{ name: string }>(tx, 'SELECT name FROM store WHERE id = $1', [site.storeId]);
  if (store?.name === wanted) return;
  const message = `cannot be changed here: its files are on ${store?.name ?? ''}`;
  const advice = advise`Move it ${actions.call('siteMoves.move', { id: site.id })}.`;
  throw invalidInput([{ pointer: '/spec/store', message, ...advice }]);
}

/** Returns the stored certificate if the domains change, so that it is validated against the new ones. */
const keptCertificate = (
  { certificate }: SiteEntity,
  { domains }: SiteSpecPatch,
): { readonly chain: string } | undefined =>
  certificate === null || domains === undefined ? undefined : { chain: certificate };

/**
 * Warns of names that the certificate lacks. Every domain is also served with `www.`, but not every certificate covers
 * that.
 */
function warnOfUncoveredNames({ certificate, domains }: SiteEntity): string[] {
  if (certificate === null) return [];
  const bare = uncovered(certificate, servedNames(domains));
  return bare.length === 0
    ? []
    : [`Browsers will show a warning for ${bare.map(shownDomain).join(', ')}, which the certificate does not cover.`];
}

/** Warns of quotas on an external NFS server whose quotas the cluster does not set. */
async function warnOfUnenforcedQuotas(tx: EntityManager, sites: readonly SiteEntity[]): Promise<string[]> {
  const limited = sites.filter(({ quotaBytes, quotaFiles }) => quotaBytes > 0 || quotaFiles > 0);
  const sql = `SELECT id, name FROM store WHERE kind = 'external' AND quota_path IS NULL AND id = ANY ($1)`;
  const outside = await rowsOf<{ id: string; name: string }>(tx, sql, [limited.map(({ storeId }) => storeId)]);
  return outside.map(({ id, name }) => {
    const named = limited.filter(({ storeId }) => storeId === id).map((site) => site.name);
    const who = named.length === 1 ? (named[0] ?? '') : `${named.length} sites`;
    return `The quota of ${who} is not enforced, because the store ${name} is on an external NFS server. Set the quota on that server, or give the store a quota path.`;
  });
}

/** Converts a domain to ASCII form. Text that is not a whole domain is returned unchanged. */
function asciiOf(text: string): string {
  const read = readDomain(text);
  return 'domain' in read ? read.domain : text;
}

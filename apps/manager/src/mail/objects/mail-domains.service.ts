import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { domainOf } from '#libs/mail';
import { DOMAIN_MAX_LENGTH, DOMAIN_TOO_LONG } from '#libs/sites';
import type { Change, ChangeTerms } from '../../changes/change.js';
import type { NewObject, ObjectPatch } from '../../changes/kinds/kind-bodies.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { type ChangeDkimKeys, createEncryptedDkimKey } from '../model/dkim-keys.js';
import { readMailService } from '../model/mail-service.entity.js';
import { areInOneAccount } from '../model/nested-mail-domains.js';
import { type MailDomain, readMailObjects } from '../model/site-mail.js';
import { ASK_AN_OPERATOR } from '../../sites/core/granted-change.js';
import { withParents } from '../../sites/core/public-suffixes.js';
import { isProvenRow } from '../../sites/model/proven-domains.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { findSite } from '../../sites/objects/owning-site.js';
import type { FormerObject } from '../../sites/objects/site-objects.js';
import type { Actor } from '../../platform/actor/actor.js';
import { findOwnAccountId } from '../../platform/actor/customers.js';
import { namesIn } from '../../platform/common/names-in.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { noMailService } from '../status/mail-conditions.js';
import { assertDomainIsProven } from '../../sites/core/mail-domain-proof.js';
import { MailStatuses } from './mail-statuses.js';
import { mailDomainApi, type MailDomainStatusView } from './mail-objects.dto.js';
import { NamedByAddress } from './named-by-address.js';

/** Manages the mail domains of sites. */
@Injectable()
export class MailDomains extends NamedByAddress<MailDomain> {
  constructor(
    services: KindServices,
    private readonly statuses: MailStatuses,
  ) {
    super(services, mailDomainApi);
  }

  override hint({ name }: MailDomain): string {
    return `Unless the site has a DNS zone for ${name}, publish the records that the mail domain lists.`;
  }

  /** The login of an account may add a domain whose DNS records lead here. They are looked up before any lock is held. */
  override creation(actor: Actor, input: NewObject, terms: ChangeTerms, id?: string): Change<MailDomain> {
    const change = super.creation(actor, input, terms, id);
    if (actor.scopes.has('sites:write')) return change;
    const work: typeof change.work = async (tx) => {
      const site = await readOwnSite(tx, actor, (await findSite(tx, input.site ?? ''))?.id ?? '');
      await this.assertMayHaveDomain(tx, site.id, input.name);
      await assertDomainIsProven(tx, { domain: input.name, acceptsMail: readAcceptsMail(input) !== false }, site);
      return change.work(tx);
    };
    return { ...change, work };
  }

  /** A domain that only signs has needed less proof than one that takes its mail. */
  override modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<MailDomain> {
    const change = super.modification(actor, id, input, precondition, terms);
    if (actor.scopes.has('sites:write') || readAcceptsMail(input) !== true) return change;
    const work: typeof change.work = async (tx) => {
      const { name, siteId, spec } = await this.get(id, tx);
      if (!spec.acceptsMail)
        await assertDomainIsProven(tx, { domain: name, acceptsMail: true }, await readOwnSite(tx, actor, siteId));
      return change.work(tx);
    };
    return { ...change, work };
  }

  /** The domain may have another holder since the backup was made. */
  override async addAgain(tx: EntityManager, actor: Actor, former: FormerObject): Promise<void> {
    if (!actor.scopes.has('sites:write')) throw refuseOwner();
    await super.addAgain(tx, actor, former);
  }

  changeKeys(actor: Actor, id: string, advance: ChangeDkimKeys, terms: ChangeTerms): Change<MailDomain> {
    return {
      actor,
      ...terms,
      action: 'mail-domain.update',
      title: 'Replace the DKIM key of a mail domain',
      work: async (tx) => {
        const row = await this.lock(tx, actor, id, { kind: 'any' });
        const before = this.audited(row);
        const { nextDkimKey: _next, ...settings } = row.spec;
        row.spec = { ...settings, ...(await advance(row.spec)) };
        const object = await tx.save(row);
        return { subject: await this.subjectOf(tx, object), before, after: this.audited(object), object };
      },
    };
  }

  protected override lock(
    tx: EntityManager,
    actor: Actor,
    id: string,
    precondition: Precondition,
  ): Promise<MailDomain> {
    if (!actor.scopes.has('sites:write') && findOwnAccountId(actor) === null) throw refuseOwner();
    return super.lock(tx, actor, id, precondition);
  }

  protected override async assertMayHaveDomain(tx: EntityManager, siteId: string, domain: string): Promise<void> {
    if ((await readMailService(tx)) === undefined) throw noMailService();
    if (domain.length > DOMAIN_MAX_LENGTH) throw invalidInput([{ pointer: '/name', message: DOMAIN_TOO_LONG }]);
    const related = await rowsOf<{ domain: string; siteId: string }>(
      tx,
      `SELECT domain, site_id AS "siteId" FROM site_domain d WHERE ltrim(domain, '*.') = ANY ($1)
         AND (site_id = $2 OR (${isProvenRow('d')} AND NOT ${areInOneAccount('site_id', '$2')}))`,
      [withParents(domain), siteId],
    );
    if (!related.some((one) => one.siteId === siteId && one.domain === domain))
      throw invalidInput([{ pointer: '/name', message: `${domain} is not a domain of the site` }]);
    const foreign = related.find((one) => one.siteId !== siteId);
    if (foreign !== undefined)
      throw new OwnerConflict(`${domain} is below ${foreign.domain}, which belongs to another site.`);
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<MailDomain['spec']>,
    present: MailDomain | null,
    row: MailDomain,
  ): Promise<MailDomain['spec']> {
    const fields = await super.completeSpec(tx, written, present, row);
    const foreign = fields.blockedAddresses?.find((address) => domainOf(address) !== row.name);
    if (foreign !== undefined)
      throw invalidInput([{ pointer: '/spec/blockedAddresses', message: `${foreign} is not in ${row.name}` }]);
    if (present !== null) return { ...present.spec, ...fields };
    return { ...fields, dkimKey: await createEncryptedDkimKey(this.services) };
  }

  protected override async assertUnused(tx: EntityManager, { siteId, name }: MailDomain): Promise<void> {
    for (const kind of ['mailbox', 'mail-forwarder'] as const) {
      const addresses = (await readMailObjects(tx, kind, [siteId]))(siteId).filter(
        (one) => domainOf(one.name) === name,
      );
      if (addresses.length > 0)
        throw new OwnerConflict(`The mail domain ${name} still has ${namesIn(addresses)}.`, {
          hint: 'Delete its mailboxes and forwarders first.',
        });
    }
  }

  protected override readStatuses(rows: readonly MailDomain[]): Promise<(row: MailDomain) => MailDomainStatusView> {
    return this.statuses.readOfDomains(rows);
  }
}

const readAcceptsMail = ({ spec }: NewObject | ObjectPatch): boolean | undefined =>
  (spec as Partial<MailDomain['spec']> | undefined)?.acceptsMail;

async function readOwnSite(tx: EntityManager, actor: Actor, id: string): Promise<SiteEntity> {
  const site = await tx.findOneBy(SiteEntity, { id });
  const accountId = findOwnAccountId(actor);
  if (site === null || accountId === null || site.accountId !== accountId) throw refuseOwner();
  return site;
}

/** A customer could otherwise enter any domain, and would get the mail that other customers send to it. */
const refuseOwner = (): DomainError =>
  new DomainError('forbidden', 'Only an operator can add, change or delete mail domains.', ASK_AN_OPERATOR);

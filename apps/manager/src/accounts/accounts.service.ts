import { Injectable } from '@nestjs/common';
import { type EntityManager, Not } from 'typeorm';
import { DomainError } from '#libs/errors';
import { UserEntity } from '../access/authentication/user.entity.js';
import type { Change, ChangeTerms } from '../changes/change.js';
import type { ObjectPatch } from '../changes/kinds/kind-bodies.js';
import { KindObjects } from '../changes/kinds/kind-objects.js';
import { KindServices } from '../changes/kinds/kind-services.js';
import type { Actor } from '../platform/actor/actor.js';
import { findOwnAccountId } from '../platform/actor/customers.js';
import { namesIn } from '../platform/common/names-in.js';
import type { Precondition } from '../platform/http/headers/etag.js';
import { among, type Condition } from '../platform/http/lists/paginate.js';
import { SitesService } from '../sites/core/sites.service.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import { accountApi, type AccountsQuery } from './account.dto.js';
import { AccountStatuses } from './account-statuses.js';
import { watchLogins } from './logins/restored-logins.js';
import { AccountEntity, type AccountSpec, findPlan } from './model/account.js';
import { readTotals } from './model/holdings.js';
import { describeExcess } from './model/totals.js';

/** Manages accounts. `AccountRules` passes their state and plan on to their sites. */
@Injectable()
export class Accounts extends KindObjects<AccountEntity, Partial<AccountSpec>> {
  constructor(
    services: KindServices,
    private readonly statuses: AccountStatuses,
    private readonly sites: SitesService,
  ) {
    super(services, accountApi, { entity: AccountEntity, lock: 'hosting', table: { guardRestore: watchLogins } });
  }

  override async views(rows: readonly AccountEntity[]): Promise<object[]> {
    const statuses = await this.statuses.read(rows);
    return (await super.views(rows)).map((view, index) => ({ ...view, status: statuses[index] }));
  }

  override async hint({ id, spec }: AccountEntity): Promise<string | null> {
    const { reader } = this.services.transactor;
    const excess = describeExcess(await findPlan(reader, spec.plan), await readTotals(reader, id));
    if (excess.length > 0) return `${excess.join(' ')} The account keeps what it has, but cannot add to it.`;
    const sites = await reader.find(SiteEntity, { where: { accountId: id }, order: { name: 'ASC' } });
    if (spec.state === 'terminated' || sites.length === 0 || sites.some(({ state }) => state !== 'archived'))
      return null;
    return `The account's sites stay deleted until you restore them: ${namesIn(sites)}.`;
  }

  override modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<AccountEntity> {
    const change = super.modification(actor, id, input, precondition, terms);
    const work: typeof change.work = async (tx) => {
      const changed = await change.work(tx);
      if (changed.object.spec.state === 'terminated') await this.archiveSites(tx, actor, id, terms);
      return changed;
    };
    return { ...change, work };
  }

  override removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<AccountEntity> {
    const change = super.removal(actor, id, precondition, terms);
    const work: typeof change.work = async (tx) => {
      const changed = await change.work(tx);
      const logins = (await tx.findBy(UserEntity, { accountId: id })).map(({ name }) => name);
      await tx.delete(UserEntity, { accountId: id });
      return { ...changed, before: { ...changed.before, logins } };
    };
    return { ...change, work };
  }

  protected override listConditions({ externalId }: AccountsQuery, actor: Actor): Promise<Condition[]> {
    const own = actor.scopes.has('accounts:read') ? null : [findOwnAccountId(actor) ?? ''];
    const billed = externalId === undefined ? [] : [{ sql: `spec ->> 'externalId' = ?`, value: externalId }];
    return Promise.resolve([...among(own), ...billed]);
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<AccountSpec>,
    present: AccountEntity | null,
    row: AccountEntity,
  ): Promise<AccountSpec> {
    const spec = await super.completeSpec(tx, written, present, row);
    const hasSameId = `t.spec ->> 'externalId' <> '' AND t.spec ->> 'externalId' = $1 AND t.id <> $2`;
    const [other] = await this.readWhere(tx, hasSameId, [spec.externalId, row.id]);
    if (other !== undefined)
      throw new DomainError('conflict', `The account ${other.name} already has the external ID ${spec.externalId}.`, {
        faults: [{ pointer: '/spec/externalId', message: 'is taken' }],
      });
    return spec.state === 'active' ? { ...spec, suspendReason: '' } : spec;
  }

  protected override async assertUnused(tx: EntityManager, { id, name }: AccountEntity): Promise<void> {
    const sites = await tx.find(SiteEntity, { where: { accountId: id }, order: { name: 'ASC' } });
    if (sites.length === 0) return;
    throw new DomainError('conflict', `The account ${name} still has the sites ${namesIn(sites)}.`, {
      hint: 'Terminate the account and purge its sites, or take the sites out of the account.',
    });
  }

  /** The right to terminate an account includes the right to archive its sites, so that no customer can restore them. */
  private async archiveSites(tx: EntityManager, actor: Actor, accountId: string, terms: ChangeTerms): Promise<void> {
    const operator: Actor = { ...actor, scopes: new Set([...actor.scopes, 'sites:write']) };
    for (const { id } of await tx.findBy(SiteEntity, { accountId, state: Not('archived') }))
      await this.sites.removal(operator, id, { kind: 'any' }, terms).work(tx);
  }
}

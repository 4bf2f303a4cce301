import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ASK_PROVIDER, DomainError, OwnerConflict } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import { readAccountOfSite } from '../../accounts/model/account.js';
import { mayDivideDisk } from '../../accounts/model/account-sites.js';
import type { Change, ChangeTerms } from '../../changes/change.js';
import type { NewObject, ObjectPatch } from '../../changes/kinds/kind-bodies.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import type { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import { SiteObjects } from '../../sites/objects/site-objects.js';
import type { Actor } from '../../platform/actor/actor.js';
import { namesIn } from '../../platform/common/names-in.js';
import { newId } from '../../platform/common/new-id.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { claimName, type DatabaseSpec, type HeldClaim, quotaBytesOf, readClaims } from '../model/claims.js';
import { readDatabaseServices } from '../model/database-service.entity.js';
import { type ServiceCondition, ServiceConditions } from '../status/service-conditions.js';
import { assertHoldsData, chooseQuotaInAccount } from './account-quotas.js';
import { databaseApi, type DatabaseStatusView } from './database.dto.js';
import { assertMayClaimName, chooseOwnersQuota, refuseQuotaChange, SERVICE_DOWN, SETUP_FAILED } from './owner-rules.js';
import { wordFor } from '../../platform/actor/audience.js';

export interface Database extends SiteObjectEntity {
  spec: DatabaseSpec;
}

const { maxPerSite } = kindOf('database');

/** Manages the databases of sites. */
@Injectable()
export class Databases extends SiteObjects<Database> {
  constructor(
    services: KindServices,
    private readonly conditions: ServiceConditions,
  ) {
    super(services, databaseApi);
  }

  override modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<Database> {
    const change = super.modification(actor, id, input, precondition, terms);
    const work: typeof change.work = async (tx) => {
      const { name, spec, siteId } = await this.lock(tx, actor, id, precondition);
      const { quotaMegabytes = spec.quotaMegabytes }: Partial<DatabaseSpec> = input.spec ?? {};
      // The disk of a database service is shared by all its sites.
      if (quotaMegabytes !== spec.quotaMegabytes && !actor.scopes.has('sites:write')) {
        if (!mayDivideDisk(actor, await readAccountOfSite(tx, siteId))) throw refuseQuotaChange();
        await this.assertNotBelowSize(spec, name, quotaMegabytes);
      }
      if ((input.name ?? name) === name) return change.work(tx);
      const hint = 'Add a database with the new name, and import a dump of this one.';
      throw invalidInput([{ pointer: '/name', message: 'cannot be changed', hint }]);
    };
    return { ...change, work };
  }

  protected override async limitOwnersInput(
    tx: EntityManager,
    actor: Actor,
    input: NewObject,
    siteId: string,
  ): Promise<NewObject> {
    const claim = { kind: 'database', name: input.name, siteId } as const;
    await assertMayClaimName(tx, actor, claim);
    const written: Partial<DatabaseSpec> = input.spec;
    if (mayDivideDisk(actor, await readAccountOfSite(tx, siteId))) {
      const removed = (await readClaims(tx, 'database', [siteId])).find(({ name }) => name === input.name);
      const quota = (await chooseQuotaInAccount(tx, claim, written.quotaMegabytes)) ?? 0;
      if (removed !== undefined) assertHoldsData(quota, (await this.readSizeBytes(removed.serviceId, input.name)) ?? 0);
      return input;
    }
    const quotaMegabytes = await chooseOwnersQuota(tx, claim, written.quotaMegabytes);
    return { ...input, spec: { ...written, quotaMegabytes } };
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<DatabaseSpec>,
    present: Database | null,
    database: Database,
  ): Promise<DatabaseSpec> {
    const { name, siteId } = database;
    const claims = await readClaims(tx, 'database', [siteId]);
    // A site has one service, because `localhost` can mean only one server.
    const siteServiceId = present?.spec.service ?? claims[0]?.serviceId ?? null;
    const service = written.service || (siteServiceId ?? (await findOnlyService(tx)));
    const spec = await super.completeSpec(tx, { ...written, service }, present, database);
    if (siteServiceId !== null && spec.service !== siteServiceId) {
      const message = `must be the service that has the site's data: ${namesIn(claims)}`;
      throw invalidInput([{ pointer: '/spec/service', message }]);
    }
    if (present !== null) return spec;
    if (claims.filter((claim) => claim.name !== name).length >= maxPerSite) {
      const message = `The site already has ${maxPerSite} databases, including removed ones, which is the limit.`;
      throw new OwnerConflict(message, { hint: 'Purge the data of removed databases.' });
    }
    const quotaMegabytes = (await chooseQuotaInAccount(tx, database, written.quotaMegabytes)) ?? spec.quotaMegabytes;
    await claimName(tx, {
      id: newId(this.services.clock.now()),
      kind: 'database',
      name,
      siteId,
      serviceId: spec.service,
    });
    return { ...spec, quotaMegabytes };
  }

  protected override async readStatuses(rows: readonly Database[]): Promise<(row: Database) => DatabaseStatusView> {
    const siteIds = rows.map(({ siteId }) => siteId);
    const claims = await readClaims(this.services.transactor.reader, 'database', siteIds);
    const services = await this.conditions.read();
    return ({ id, spec }) =>
      judgeDatabase(
        spec,
        claims.find(({ objectId }) => objectId === id),
        services.get(spec.service),
      );
  }

  /** A database that is over its quota already may get a higher quota that is still too low. */
  private async assertNotBelowSize(present: DatabaseSpec, name: string, quotaMegabytes: number): Promise<void> {
    if (present.quotaMegabytes === 0 || quotaMegabytes < present.quotaMegabytes)
      assertHoldsData(quotaMegabytes, (await this.readSizeBytes(present.service, name)) ?? 0);
  }

  private async readSizeBytes(serviceId: string | null, name: string): Promise<number | undefined> {
    return (await this.conditions.read()).get(serviceId ?? '')?.sizes.get(name);
  }
}

/** `pointer` is the field in which the user must name a service if there are several. */
export async function findOnlyService(tx: EntityManager, pointer = '/spec/service'): Promise<string> {
  const services = await readDatabaseServices(tx);
  const [only] = services;
  if (only === undefined) throw noDatabaseService();
  if (services.length === 1) return only.id;
  throw invalidInput([{ pointer, message: `must be one of ${namesIn(services)}` }]);
}

export const noDatabaseService = (): DomainError =>
  new DomainError('conflict', 'The cluster has no database service yet.', {
    hint: 'Add one with "directorate databases services add main --node NODE".',
    forOwner: `Databases are not available yet. ${ASK_PROVIDER}`,
  });

function judgeDatabase(
  spec: DatabaseSpec,
  claim: HeldClaim<DatabaseSpec> | undefined,
  condition: ServiceCondition | undefined,
): DatabaseStatusView {
  if (claim === undefined)
    return { state: 'failed', reason: 'Its data was purged. Delete the database and add it again.', sizeBytes: null };
  if (!condition?.writer)
    return {
      state: 'unavailable',
      reason: wordFor(condition?.reason ?? 'Its database service was removed.', SERVICE_DOWN),
      sizeBytes: null,
    };
  const trouble = condition.writer.server.troubles.find(({ id }) => id === claim.id);
  if (trouble !== undefined)
    return { state: 'failed', reason: wordFor(trouble.message, SETUP_FAILED), sizeBytes: null };
  const sizeBytes = condition.sizes.get(claim.name);
  if (sizeBytes === undefined && condition.writer.server.isUsageOmitted === true)
    return {
      state: 'pending',
      reason: wordFor('Its node has not reported on it yet.', 'It is being set up.'),
      sizeBytes: null,
    };
  if (sizeBytes === undefined) return { state: 'pending', reason: 'It has not been created yet.', sizeBytes: null };
  return spec.quotaMegabytes > 0 && sizeBytes > quotaBytesOf(spec)
    ? { state: 'over-quota', reason: 'It accepts no new data until it is smaller than its quota.', sizeBytes }
    : { state: 'ready', reason: '', sizeBytes };
}

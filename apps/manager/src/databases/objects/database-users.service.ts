import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { PASSWORD_HASH } from '#libs/contracts';
import { OwnerConflict } from '#libs/errors';
import { hashDatabasePassword } from '#libs/pki';
import type { Change, ChangeTerms } from '../../changes/change.js';
import type { NewObject, ObjectPatch } from '../../changes/kinds/kind-bodies.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import type { OwningSite } from '../../sites/objects/owning-site.js';
import type { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import { SiteObjects } from '../../sites/objects/site-objects.js';
import type { Actor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import { claimName, type DatabaseUserSpec, readClaims } from '../model/claims.js';
import { ServiceConditions } from '../status/service-conditions.js';
import { databaseUserApi, type DatabaseUserStatusView } from './database.dto.js';
import { assertMayClaimName, SERVICE_DOWN, SETUP_FAILED } from './owner-rules.js';
import { wordFor } from '../../platform/actor/audience.js';

interface DatabaseUser extends SiteObjectEntity {
  spec: DatabaseUserSpec;
}

/** A site keeps every name that it has used, so this keeps it from taking all short names. */
const NAMES_PER_SITE = 200;

/** Manages the database users of sites. */
@Injectable()
export class DatabaseUsers extends SiteObjects<DatabaseUser> {
  constructor(
    services: KindServices,
    private readonly conditions: ServiceConditions,
  ) {
    super(services, databaseUserApi);
  }

  /** A new name needs a claim, too, so the spec is completed even if the request has none. */
  override modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<DatabaseUser> {
    const change = super.modification(actor, id, { ...input, spec: input.spec ?? {} }, precondition, terms);
    const work: typeof change.work = async (tx) => {
      const { name, siteId } = await this.lock(tx, actor, id, precondition);
      await assertMayClaimName(tx, actor, { kind: 'database-user', name: input.name ?? name, siteId });
      return change.work(tx);
    };
    return { ...change, work };
  }

  override hint({ spec }: DatabaseUser): string | null {
    return spec.databases.length === 0 ? 'This user cannot access any database yet.' : null;
  }

  protected override async limitOwnersInput(
    tx: EntityManager,
    actor: Actor,
    input: NewObject,
    siteId: string,
  ): Promise<NewObject> {
    await assertMayClaimName(tx, actor, { kind: 'database-user', name: input.name, siteId });
    return input;
  }

  protected override hashSecret(_field: string, password: string): Promise<string> {
    return Promise.resolve(PASSWORD_HASH.test(password) ? password : hashDatabasePassword(password));
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<DatabaseUserSpec>,
    present: DatabaseUser | null,
    user: DatabaseUser,
  ): Promise<DatabaseUserSpec> {
    const { name, siteId } = user;
    const spec = await super.completeSpec(tx, written, present, user);
    const others = (await readClaims(tx, 'database-user', [siteId])).filter((claim) => claim.name !== name);
    if (others.length >= NAMES_PER_SITE) {
      const message = `The site has already used ${NAMES_PER_SITE} names for database users, which is the limit.`;
      throw new OwnerConflict(message, { hint: 'Use one of its earlier names again.' });
    }
    await claimName(tx, { id: newId(this.services.clock.now()), kind: 'database-user', name, siteId, serviceId: null });
    return spec;
  }

  protected override async readStatuses(
    users: readonly DatabaseUser[],
  ): Promise<(user: DatabaseUser, site: OwningSite) => DatabaseUserStatusView> {
    const { reader } = this.services.transactor;
    const siteIds = users.map(({ siteId }) => siteId);
    const claims = await readClaims(reader, 'database-user', siteIds);
    const databases = await readClaims(reader, 'database', siteIds);
    const services = await this.conditions.read();
    return (user, site) => {
      if (site.state !== 'active') return { state: 'locked', reason: `The site ${site.name} is ${site.state}.` };
      const condition = services.get(databases.find(({ siteId }) => siteId === site.id)?.serviceId ?? '');
      if (!condition?.writer)
        return {
          state: 'unavailable',
          reason: condition ? wordFor(condition.reason, SERVICE_DOWN) : 'The site has no database.',
        };
      const claim = claims.find(({ objectId }) => objectId === user.id);
      const trouble = condition.writer.server.troubles.find(({ id }) => id === claim?.id);
      return trouble === undefined
        ? { state: 'ready', reason: '' }
        : { state: 'failed', reason: wordFor(trouble.message, SETUP_FAILED) };
    };
  }
}

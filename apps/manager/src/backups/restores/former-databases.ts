import { Injectable } from '@nestjs/common';
import { type EntityManager, In } from 'typeorm';
import { messagesVersionOf, RESTORE_STEPS_SINCE } from '#libs/contracts';
import { DomainError, OwnerConflict } from '#libs/errors';
import { type Claim, type DatabaseSpec, type DatabaseUserSpec, readClaims } from '../../databases/model/claims.js';
import { DatabaseUsers } from '../../databases/objects/database-users.service.js';
import { Databases } from '../../databases/objects/databases.service.js';
import { ServiceConditions } from '../../databases/status/service-conditions.js';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import type { FormerObject } from '../../sites/objects/site-objects.js';
import { findRevisionAt, readFormerObjects } from '../former-objects.js';
import { isOwner } from '../grant-limits.js';

const TERMS = { dryRun: false } as const;

/** A database that was removed after a backup. `sourceId` is the id under which that backup has its dump. */
export type RevivedDatabase = Claim & { readonly sourceId: string };

/** The databases, users and access that were added for a restore, so that they can be removed again if it fails. */
export interface Revival {
  readonly addedIds: string[];
  /** For each user that existed already, the databases to which it got access. */
  readonly granted: Record<string, string[]>;
}

/** Adds the databases again that a site has lost since a backup, with their users, so that a restore can fill them. */
@Injectable()
export class FormerDatabases {
  constructor(
    private readonly databases: Databases,
    private readonly users: DatabaseUsers,
    private readonly services: ServiceConditions,
  ) {}

  /**
   * Adds the databases that the site had at `at` and has lost since. `lines` shows the user which objects are restored
   * or skipped.
   */
  async revive(
    tx: EntityManager,
    actor: Actor,
    siteId: string,
    at: string,
  ): Promise<{ revived: RevivedDatabase[]; lines: string[]; revival?: Revival }> {
    const [revived, lines]: [RevivedDatabase[], string[]] = [[], []];
    const revision = await findRevisionAt(tx, at);
    if (revision === null) return { revived, lines };
    const before = await readObjects(tx, siteId);
    const attempt = async (label: string, work: () => Promise<void>): Promise<void> => {
      try {
        // A nested transaction, so that a refusal leaves no half-created object and the other objects can still be
        // added.
        await tx.transaction(work);
        lines.push(`Restore ${label}`);
      } catch (error) {
        if (!(error instanceof DomainError)) throw error;
        lines.push(`Skip ${label}: ${error.forOwner ?? error.message}`);
      }
    };
    const databases = await readFormerObjects<FormerObject & { id: string }>(tx, siteId, revision, ['database']);
    for (const former of databases) {
      const sourceId = await findClaimIdAt(tx, former, at);
      const present = await findClaim(tx, former);
      if (sourceId === undefined || (present?.id === sourceId && present.objectId !== null)) continue;
      await attempt(`the removed database ${former.name}`, async () => {
        revived.push({ ...(await this.addDatabase(tx, actor, former)), sourceId });
      });
    }
    const claims = await readClaims(tx, 'database', [siteId]);
    for (const user of await readFormerObjects(tx, siteId, revision, ['database-user'])) {
      // A user refers to its databases by their ids, and a database that is added again gets a new one.
      const granted = databases.filter(({ id }) => (user.spec as DatabaseUserSpec).databases.includes(id));
      const ids = granted
        .filter(({ name }) => revived.some((one) => one.name === name))
        .flatMap(({ name }) => claims.find((claim) => claim.name === name)?.objectId ?? []);
      if (ids.length > 0)
        await attempt(`the access of the database user ${user.name}`, () => this.addUser(tx, actor, user, ids));
    }
    if (revived.length === 0) return { revived, lines };
    return { revived, lines, revival: compareObjects(before, await readObjects(tx, siteId)) };
  }

  private async addDatabase(tx: EntityManager, actor: Actor, former: FormerObject): Promise<Claim> {
    const { service, quotaMegabytes } = former.spec as DatabaseSpec;
    const { writer } = (await this.services.read()).get(service) ?? {};
    if (
      writer?.server.backup === undefined ||
      messagesVersionOf(writer.node.report?.agentVersion) < RESTORE_STEPS_SINCE
    )
      throw new DomainError(
        'conflict',
        'No node with release 0.5 and a backup destination serves its database service.',
        { forOwner: 'Its database service cannot restore it at the moment.' },
      );
    if (((await findClaim(tx, former))?.objectId ?? null) === null) {
      const spec = { service, ...(!isOwner(actor) && { quotaMegabytes }) };
      await this.databases.creation(actor, { site: former.siteId, name: former.name, spec }, TERMS).work(tx);
    }
    const claim = await findClaim(tx, former);
    if (claim?.serviceId !== service) throw new OwnerConflict('It is on another database service now.');
    return claim;
  }

  /** A user that still exists keeps its password. A removed one returns with the password that the restored files have. */
  private async addUser(tx: EntityManager, actor: Actor, former: FormerObject, ids: readonly string[]): Promise<void> {
    const { siteId, kind, name } = former;
    const present = await tx.findOneBy(SiteObjectEntity, { siteId, kind, name });
    if (present === null)
      return this.users.addAgain(tx, actor, { ...former, spec: { ...former.spec, databases: ids } });
    const databases = [...new Set([...(present.spec as DatabaseUserSpec).databases, ...ids])];
    await this.users.modification(actor, present.id, { spec: { databases } }, { kind: 'any' }, TERMS).work(tx);
  }
}

/**
 * Removes what `revive` has added. It makes no checks, because a failed restore must always be able to end. It purges
 * no data.
 */
export async function takeBackRevival(
  tx: EntityManager,
  siteId: string,
  { addedIds, granted }: Revival,
): Promise<void> {
  await tx.delete(SiteObjectEntity, { id: In(addedIds) });
  for (const user of await tx.findBy(SiteObjectEntity, { siteId, kind: 'database-user' })) {
    const withdrawn = [...addedIds, ...(granted[user.id] ?? [])];
    const databases = listAccess(user).filter((id) => !withdrawn.includes(id));
    if (databases.length < listAccess(user).length)
      await tx.save(Object.assign(user, { spec: { ...user.spec, databases } }));
  }
}

const readObjects = (tx: EntityManager, siteId: string): Promise<SiteObjectEntity[]> =>
  tx.findBy(SiteObjectEntity, { siteId, kind: In(['database', 'database-user']) });

const listAccess = ({ spec }: SiteObjectEntity): readonly string[] =>
  (spec as Partial<DatabaseUserSpec>).databases ?? [];

function compareObjects(before: readonly SiteObjectEntity[], after: readonly SiteObjectEntity[]): Revival {
  const revival: Revival = { addedIds: [], granted: {} };
  for (const one of after) {
    const former = before.find(({ id }) => id === one.id);
    if (former === undefined) revival.addedIds.push(one.id);
    else revival.granted[one.id] = listAccess(one).filter((id) => !listAccess(former).includes(id));
  }
  return revival;
}

const findClaim = async (tx: EntityManager, { siteId, name }: FormerObject) =>
  (await readClaims(tx, 'database', [siteId])).find((claim) => claim.name === name);

/**
 * Returns the id that the database of this name had at `at`, under which the backup has its dump. A name has one claim
 * at a time, so this is the oldest claim that was not yet purged then.
 */
async function findClaimIdAt(
  tx: EntityManager,
  { siteId, name }: FormerObject,
  at: string,
): Promise<string | undefined> {
  const [claim] = await rowsOf<{ id: string }>(
    tx,
    `SELECT id FROM database_claim WHERE kind = 'database' AND site_id = $1 AND name = $2
       AND (purged_at IS NULL OR purged_at > $3) ORDER BY id LIMIT 1`,
    [siteId, name, at],
  );
  return claim?.id;
}

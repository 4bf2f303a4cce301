import type { Type } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { assertOneMoreFits } from '../../accounts/model/plan-excess.js';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { type KindApi, kindController } from '../../changes/kinds/kind-api.js';
import type { NewObject } from '../../changes/kinds/kind-bodies.js';
import { KindObjects } from '../../changes/kinds/kind-objects.js';
import type { KindServices } from '../../changes/kinds/kind-services.js';
import { type Actor, mayDo } from '../../platform/actor/actor.js';
import { GrantedBy } from '../../platform/actor/auth.decorators.js';
import { objectName } from '../../platform/actor/granted-object.js';
import { newId } from '../../platform/common/new-id.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import type { ListQuery } from '../../platform/http/lists/list.dto.js';
import type { Condition } from '../../platform/http/lists/paginate.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import { assertNotStoppedByOperator } from '../core/granted-change.js';
import { findSite, type OwningSite, OwningSiteOfRequest, readOwningSites } from './owning-site.js';
import { assertNoneRemovedWithSite, assertSitesExist } from './restore-checks.js';
import { SiteObjectEntity } from '../model/site-object.entity.js';

/** An object as an earlier revision has it. */
export type FormerObject = Pick<SiteObjectEntity, 'kind' | 'siteId' | 'name' | 'tags' | 'spec'>;

/**
 * The objects of a kind that sites own. They keep their configuration while their site is suspended or archived, so
 * they return with it, and are deleted when the site is purged. The objects of an archived site cannot be changed.
 */
export abstract class SiteObjects<Row extends SiteObjectEntity> extends KindObjects<Row, Partial<Row['spec']>> {
  protected constructor(services: KindServices, api: KindApi) {
    const { kind } = api;
    super(services, api, {
      entity: SiteObjectEntity as new () => Row,
      lock: 'hosting',
      table: {
        table: 'site_object',
        name: `(SELECT s.name FROM site s WHERE s.id = t.site_id) || '/' || t.name`,
        where: `t.kind = '${kind.type}'`,
        unrecorded: ['runtime'],
        assertRestorable: async (tx, pairs) => {
          await assertNoneRemovedWithSite(tx, kind, pairs);
          await assertSitesExist(tx, kind, pairs);
        },
      },
    });
  }

  override async views(rows: readonly Row[]): Promise<object[]> {
    const siteOf = await readOwningSites(this.services.transactor.reader, rows);
    const statusOf = await this.readStatuses(rows);
    const views = await super.views(rows);
    return rows.map((row, index) => {
      const site = siteOf(row);
      return { ...views[index], site: site.name, siteId: site.id, status: statusOf(row, site) };
    });
  }

  override creation(
    actor: Actor,
    input: NewObject,
    terms: ChangeTerms,
    id = newId(this.services.clock.now()),
  ): Change<Row> {
    const change = super.creation(actor, input, terms, id);
    if (actor.scopes.has('sites:write')) return change;
    const work: typeof change.work = async (tx) => {
      await lockUntilCommit(tx, 'hosting');
      const site = await requireSite(tx, input.site ?? '', '/site');
      this.assertChangeable(actor, site);
      return super.creation(actor, await this.limitOwnersInput(tx, actor, input, site.id), terms, id).work(tx);
    };
    return { ...change, work };
  }

  /** Adds a deleted object again, with its keys and passwords. It throws before it writes, if the actor may not add it. */
  async addAgain(tx: EntityManager, actor: Actor, { siteId, name, tags, spec }: FormerObject): Promise<void> {
    const row = await this.newRow(tx, actor, { site: siteId, name, spec });
    await this.assertNameFree(tx, row, name);
    await assertOneMoreFits(tx, siteId, row.kind);
    await tx.save(Object.assign(row, { id: newId(this.services.clock.now()), name, tags, spec }));
  }

  /** Override this to refuse or lower what a user with only a grant on the site asks for in a new object. */
  protected limitOwnersInput(_tx: EntityManager, _actor: Actor, input: NewObject, _siteId: string): Promise<NewObject> {
    return Promise.resolve(input);
  }

  /** Override this if the views have a `status`. It reads what all of the rows need, and returns a lookup. */
  protected readStatuses(_rows: readonly Row[]): Promise<(row: Row, site: OwningSite) => object | undefined> {
    return Promise.resolve(() => undefined);
  }

  protected override async listConditions({ site }: ListQuery & { readonly site?: string }): Promise<Condition[]> {
    const ofKind = { sql: 'kind = ?', value: this.api.kind.type, isOwner: true };
    if (site === undefined) {
      return [ofKind, { sql: 'site_id IN (SELECT id FROM site WHERE state <> ?)', value: 'archived' }];
    }
    const { id } = await requireSite(this.services.transactor.reader, site, '/query/site');
    return [ofKind, { sql: 'site_id = ?', value: id, isOwner: true }];
  }

  protected override async newRow(tx: EntityManager, actor: Actor, input: NewObject): Promise<Row> {
    const { type, plural, maxPerSite = Infinity } = this.api.kind;
    const site = await requireSite(tx, input.site ?? '', '/site');
    this.assertChangeable(actor, site);
    if ((await tx.countBy(SiteObjectEntity, { kind: type, siteId: site.id })) >= maxPerSite) {
      throw new OwnerConflict(`The site ${site.name} already has ${maxPerSite} ${plural}, which is the limit.`, {
        hint: `Delete ${plural} that the site no longer needs.`,
      });
    }
    return Object.assign(await super.newRow(tx, actor, input), { kind: type, siteId: site.id, runtime: {} });
  }

  protected override async lock(tx: EntityManager, actor: Actor, id: string, precondition: Precondition): Promise<Row> {
    const row = await super.lock(tx, actor, id, precondition);
    this.assertChangeable(actor, await this.readSite(tx, row));
    return row;
  }

  protected override siteIdOf({ siteId }: Row): string {
    return siteId;
  }

  protected override async subjectOf(tx: EntityManager, row: Row): Promise<OperationSubject> {
    return { type: this.api.kind.type, id: row.id, name: `${(await this.readSite(tx, row)).name}/${row.name}` };
  }

  protected async readSite(tx: EntityManager, row: Row): Promise<OwningSite> {
    return (await readOwningSites(tx, [row]))(row);
  }

  private assertChangeable(actor: Actor, site: OwningSite): void {
    const { id, name, state } = site;
    // The route's guard has checked this, but a domain can have moved to another site since.
    if (!mayDo(actor, 'sites:write', objectName('site', id))) {
      throw new DomainError('forbidden', `Changing the site ${name} needs the scope sites:write.`, {
        forOwner: 'You have no access to this site.',
      });
    }
    if (state === 'suspended') assertNotStoppedByOperator(actor, site, `change its ${this.api.kind.plural}`);
    if (state !== 'archived') return;
    throw new OwnerConflict(`The site ${name} is archived, so its ${this.api.kind.plural} cannot be changed.`, {
      hint: 'Restore the site first.',
    });
  }
}

async function requireSite(tx: EntityManager, text: string, pointer: string): Promise<OwningSite> {
  const site = await findSite(tx, text);
  if (site !== null) return site;
  throw invalidInput([{ pointer, message: `there is no site ${text}` }]);
}

/** Builds the five routes of a kind that sites own. A grant on a site opens them for the objects of that site. */
export function siteObjectsController<Row extends SiteObjectEntity>(
  api: KindApi,
  service: Type<SiteObjects<Row>>,
): Type {
  const controller = kindController<Row>(api, service);
  GrantedBy(OwningSiteOfRequest)(controller);
  return controller;
}

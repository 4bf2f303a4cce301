import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { readEntities } from '../../platform/database/prepared.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { openImports } from '../../site-imports/model/open-imports.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { hostNodeIdOf } from '../model/replica.js';
import { StoreEntity } from '../model/store.entity.js';
import { conditionOf } from '../stores/store-status.js';
import { StoreUsage } from '../stores/store-usage.js';
import { copierBetween, isOutside } from './copier.js';
import { forecastMove, type MoveForecast, type SiteSize } from './move-forecast.js';
import { assertFewEnough } from './together.js';
import { SiteMoveRepository } from '../model/site-move.repository.js';
import { assertSitesAreRecovered } from '../../node-recovery/model/recovery.js';

/** A request to move either the listed sites or all sites of one store. */
export interface MoveWish {
  readonly sites?: readonly string[] | undefined;
  readonly from?: string | undefined;
  readonly store: string;
  readonly together?: boolean | undefined;
}

export interface PlannedMove extends SiteSize, MoveForecast {
  readonly site: SiteEntity;
  readonly from: StoreEntity;
  /** False if the site is on an external NFS server, which does not report usage per site. */
  readonly isSizeKnown: boolean;
}

/** A site that stays behind when its whole store is moved. */
export interface LeftSite {
  readonly site: SiteEntity;
  readonly reason: string;
}

export interface MovePlan {
  readonly to: StoreEntity;
  readonly moves: readonly PlannedMove[];
  readonly left: readonly LeftSite[];
  /** The space needed on the target store, not counting copies that are already there. */
  readonly neededBytes: number;
  readonly freeBytes: number;
  /** The estimated duration of all moves together. */
  readonly seconds: number;
}

/** The share of a store's free space that a move must leave free. */
const SPARE = 0.02;

/** Checks whether sites can be moved, and estimates the space and time needed. */
@Injectable()
export class MoveStart {
  constructor(
    private readonly moves: SiteMoveRepository,
    private readonly reports: Reports,
    private readonly usage: StoreUsage,
  ) {}

  async examine(tx: EntityManager, wish: MoveWish): Promise<MovePlan> {
    const stores = await readEntities(tx, StoreEntity, 'ORDER BY id');
    const to = storeNamed(stores, wish.store, '/store');
    const found = await sitesOf(tx, wish, stores, to);
    const machines = await this.reports.readAll();
    const sources = stores.filter(({ id }) => found.some(({ storeId }) => storeId === id));
    for (const store of [to, ...sources]) assertReady(store, machines);
    for (const machine of machines) if (machine.roles.includes('app-server')) assertTakingPart(machine);
    for (const source of sources) assertCopied(source, to, machines);
    const { sites, left } = await this.selectMovable(tx, found, wish.from !== undefined);
    const together = wish.together === true;
    assertFewEnough(await this.moves.open(tx), sites.length, together);
    const { moves, seconds } = await this.forecast(tx, sites, { sources, to, together });
    const there = this.usage.readBySite(to.id);
    const neededBytes = moves.reduce(
      (sum, { site, bytes }) => sum + Math.max(0, bytes - (there.get(site.name)?.usedBytes ?? 0)),
      0,
    );
    const freeBytes = freeOn(to, machines);
    if (neededBytes > freeBytes * (1 - SPARE)) {
      const [needed, free] = [neededBytes, freeBytes].map((bytes) => `${Math.ceil(bytes / 1024 ** 2)} MiB`);
      throw new DomainError('capacity', `The store ${to.name} has ${free} free, and ${needed} are needed.`, {
        hint: 'Enlarge the store first, or move fewer sites.',
      });
    }
    return { to, moves, left, neededBytes, freeBytes, seconds };
  }

  private async forecast(
    tx: EntityManager,
    sites: readonly SiteEntity[],
    { sources, to, together }: { sources: readonly StoreEntity[]; to: StoreEntity; together: boolean },
  ): Promise<Pick<MovePlan, 'moves' | 'seconds'>> {
    const measured = await this.moves.measuredPauses(tx);
    const sized = sites.flatMap((site) => {
      const from = sources.find(({ id }) => id === site.storeId);
      const used = this.usage.readBySite(site.storeId).get(site.name);
      const size = { bytes: used?.usedBytes ?? 0, files: used?.usedFiles ?? 0 };
      return from === undefined ? [] : [{ site, from, isSizeKnown: used !== undefined, ...size }];
    });
    const common = together ? forecastMove(sized, isOutside(to, ...sources), measured) : null;
    const moves = sized.map((one) => ({
      ...one,
      ...(common ?? forecastMove([one], isOutside(one.from, to), measured)),
    }));
    return { moves, seconds: common?.seconds ?? moves.reduce((sum, { seconds }) => sum + seconds, 0) };
  }

  /** Sites that cannot move are skipped when a whole store moves, and refused when they were requested individually. */
  private async selectMovable(
    tx: EntityManager,
    found: readonly SiteEntity[],
    isWholeStore: boolean,
  ): Promise<{ readonly sites: readonly SiteEntity[]; readonly left: readonly LeftSite[] }> {
    const onTheirWay = new Set((await this.moves.open(tx)).map(({ siteId }) => siteId));
    const busy = found.filter(({ id }) => onTheirWay.has(id));
    const [first] = busy;
    if (first !== undefined && (!isWholeStore || busy.length === found.length)) {
      const advice = advise`Wait for the move to finish, or cancel it ${actions.call('siteMoves.cancel', { id: first.id })}.`;
      throw new DomainError('conflict', `The site ${first.name} is already being moved.`, advice);
    }
    const archived = found.filter(({ state }) => state === 'archived');
    await assertSitesAreRecovered(tx, found);
    const filled = await this.findImporting(tx, found, isWholeStore);
    return {
      sites: found.filter((site) => ![...busy, ...archived, ...filled].includes(site)),
      left: [
        ...busy.map((site) => ({ site, reason: 'It is already being moved.' })),
        ...filled.map((site) => ({ site, reason: 'Pages are being imported into it.' })),
        ...archived.map((site) => ({ site, reason: 'It is archived. Purge it, or restore it and then move it.' })),
      ],
    };
  }

  /** Finds the sites with a running import, which would keep writing to the old store after a move. */
  private async findImporting(
    tx: EntityManager,
    found: readonly SiteEntity[],
    isWholeStore: boolean,
  ): Promise<SiteEntity[]> {
    const imports = await openImports(tx);
    const filled = found.filter(({ name }) => imports.some(({ site }) => site === name));
    const [first] = filled;
    if (first === undefined || (isWholeStore && filled.length < found.length)) return filled;
    throw new DomainError('conflict', `Pages are being imported into ${first.name}.`, {
      hint: 'Wait for the import to finish.',
    });
  }
}

function freeOn(to: StoreEntity, machines: readonly ReportingNode[]): number {
  const { room } = conditionOf(to, machines);
  if (room !== null) return room.freeBytes;
  const hint = 'Its node reports the free space every few seconds. Try again soon.';
  throw new DomainError('conflict', `The free space of the store ${to.name} has not been reported yet.`, { hint });
}

function storeNamed(stores: readonly StoreEntity[], name: string, pointer: string): StoreEntity {
  const found = stores.find((store) => store.name === name);
  if (found !== undefined) return found;
  const hint = `Stores are: ${stores.map((store) => store.name).join(', ')}.`;
  throw invalidInput([{ pointer, message: 'is not a store', hint }]);
}

/**
 * Loads the sites to move. A site that is archived or already on the target store is refused if it was requested
 * individually.
 */
async function sitesOf(
  tx: EntityManager,
  { sites: ids, from }: MoveWish,
  stores: readonly StoreEntity[],
  to: StoreEntity,
): Promise<SiteEntity[]> {
  if ((ids === undefined) === (from === undefined)) {
    throw invalidInput([{ pointer: '/sites', message: 'must be given unless "from" is, and not together with it' }]);
  }
  if (from !== undefined) {
    const source = storeNamed(stores, from, '/from');
    if (source.id === to.id)
      throw invalidInput([{ pointer: '/store', message: 'is the store that the sites are already on' }]);
    const found = await readEntities(tx, SiteEntity, 'WHERE store_id = $1 ORDER BY name', [source.id]);
    if (found.some(({ state }) => state !== 'archived')) return found;
    throw new DomainError('conflict', `The store ${source.name} has no sites to move. Archived sites are not moved.`);
  }
  const found = await readEntities(tx, SiteEntity, 'WHERE id = ANY ($1) ORDER BY name', [ids]);
  const missing = ids?.find((id) => !found.some((site) => site.id === id));
  if (missing !== undefined) throw new DomainError('not-found', `There is no site ${missing}.`);
  for (const { name, state, storeId } of found) {
    if (state === 'archived') {
      throw new DomainError('conflict', `The site ${name} is archived.`, { hint: 'Restore it first.' });
    }
    if (storeId === to.id) throw new DomainError('conflict', `The site ${name} is already on the store ${to.name}.`);
  }
  return found;
}

/** If either store is external, some node must have both mounted and run an agent that can copy between them. */
function assertCopied(from: StoreEntity, to: StoreEntity, machines: readonly ReportingNode[]): void {
  if (!isOutside(from, to) || copierBetween(from, to, machines) !== undefined) return;
  const hint = 'A node that serves sites must reach both stores. "directorate stores show" shows why a mount fails.';
  throw new DomainError('conflict', `No node has mounted both ${from.name} and ${to.name}.`, { hint });
}

function assertReady(store: StoreEntity, machines: readonly ReportingNode[]): void {
  const { state, reason } = conditionOf(store, machines);
  if (state !== 'ready') {
    throw new DomainError('conflict', `The store ${store.name} is not ready: ${reason}`, {
      hint: 'Repair the store first.',
    });
  }
  const storeNode = machines.find(({ id }) => id === hostNodeIdOf(store));
  if (storeNode !== undefined) assertTakingPart(storeNode);
}

/**
 * Throws if a node cannot take part in the move. A node that does not report may still be serving the site and writing
 * to the old store.
 */
function assertTakingPart(machine: ReportingNode): void {
  if (machine.report === null) {
    const hint = 'Bring the node back, or remove it from the cluster. It could still write to the old store.';
    throw new DomainError('node-unreachable', machine.silence, { hint });
  }
}

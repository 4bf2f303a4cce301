import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { titleOf } from '../../sites/core/site-views.js';
import type { StoreEntity } from '../model/store.entity.js';
import type { MoveSites } from './move.dto.js';
import { type MovePlan, MoveStart } from './move-start.js';
import { MoveSteps, stepOf } from './move-steps.js';
import type { SiteMove } from '../model/site-move.js';
import { SiteMoveRepository } from '../model/site-move.repository.js';

/** The planned moves and the operation that runs them. The operation is null in a dry run. */
export interface BegunMoves extends MovePlan {
  readonly operationId: string | null;
}

/** Starts and cancels moves, and deletes old copies. MoveWatch runs the moves. */
@Injectable()
export class MovesService {
  constructor(
    private readonly moves: SiteMoveRepository,
    private readonly starts: MoveStart,
    private readonly steps: MoveSteps,
    private readonly sites: SitesService,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly clock: Clock,
  ) {}

  /** A dry run makes the same checks as a real start. `whole` is the source store if all of its sites are moved. */
  start(
    actor: Actor,
    input: MoveSites,
    dryRun: boolean,
    whole: StoreEntity | null = null,
  ): Promise<ChangeResult<BegunMoves>> {
    return this.changes.store({
      actor,
      action: 'site.move',
      title: 'Move sites',
      dryRun,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const plan = await this.starts.examine(tx, input);
        const names = plan.moves.map(({ site }) => site.name);
        const operationId = dryRun ? null : await this.write(tx, actor, input, plan, whole);
        const subject = { type: 'site', id: operationId ?? '', name: names.slice(0, 5).join(', ') };
        const after = { sites: names, store: plan.to.name };
        return { subject, before: null, after, object: { ...plan, operationId } };
      },
    });
  }

  /** Cancels a move. This is possible until the nodes serve the site from the target store. */
  async cancel(actor: Actor, siteId: string): Promise<void> {
    const { name } = await this.sites.get(siteId);
    await this.changes.store({
      actor,
      action: 'site.cancel-move',
      title: 'Cancel a move',
      dryRun: false,
      work: async (tx) => {
        const move = await this.openMoveOf(tx, siteId, name);
        const ending = { message: `Cancelled by ${actor.userName}.`, hint: 'The site stays where it is.' };
        await this.steps.end(tx, move, { phase: 'cancelled', ...ending });
        const subject = { type: 'site', id: siteId, name };
        return { subject, before: { phase: move.phase }, after: { phase: 'cancelled' }, object: null };
      },
    });
  }

  /** Deletes the copies that a site left on its previous stores. */
  async release(actor: Actor, siteId: string): Promise<ChangeResult<{ revision: number }>> {
    const { name, revision } = await this.sites.get(siteId);
    return this.changes.apply({
      actor,
      action: 'site.release',
      title: `Delete the old copies of ${name}`,
      dryRun: false,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const released = await this.moves.release(tx, name);
        if (released.length === 0) {
          throw new DomainError('conflict', `The site ${name} has left no copy on another store.`);
        }
        const subject = { type: 'site', id: siteId, name };
        return { subject, before: { copies: released.length }, after: { copies: 0 }, object: { revision } };
      },
    });
  }

  private async openMoveOf(tx: EntityManager, siteId: string, name: string): Promise<SiteMove> {
    await lockUntilCommit(tx, 'hosting');
    const found = (await this.moves.open(tx)).find((move) => move.siteId === siteId);
    const move = found === undefined ? null : await this.moves.lock(tx, found.id);
    if (move === null) throw new DomainError('conflict', `The site ${name} is not being moved.`);
    if (move.phase !== 'resuming') return move;
    const hint = 'Move it back instead. That is quick while its old copy exists.';
    throw new DomainError('conflict', `The site ${name} is already served from the other store.`, { hint });
  }

  private async write(
    tx: EntityManager,
    actor: Actor,
    input: MoveSites,
    { to, moves, left }: MovePlan,
    whole: StoreEntity | null,
  ): Promise<string> {
    const [first] = moves;
    const isOne = moves.length === 1 && first !== undefined;
    const what = isOne ? titleOf(first.site) : `${moves.length} sites`;
    const ofSites = {
      kind: 'site.move',
      title: `Move ${what} to the store ${to.name}`,
      ...(isOne ? { subject: { type: 'site', id: first.site.id, name: first.site.name } } : {}),
    };
    const operation = await this.operations.create(tx, {
      ...(whole === null
        ? ofSites
        : {
            kind: 'store.move',
            title: `Move all sites of ${whole.name} to the store ${to.name}`,
            subject: { type: 'store', id: whole.id, name: whole.name },
          }),
      actor: recordedActor(actor),
      steps: [...moves, ...left].map(({ site }) => ({ name: stepOf(site), title: `Move ${titleOf(site)}` })),
    });
    for (const { site, reason } of left) await this.operations.skip(operation.id, stepOf(site), reason, tx);
    const { keepDays: keptDays, maxPauseSeconds, together = false } = input;
    const rows = moves.map(({ site, from, files }) => ({
      id: newId(this.clock.now()),
      siteId: site.id,
      name: site.name,
      uid: site.uid,
      fromStore: from.id,
      toStore: to.id,
      keptDays,
      maxPauseSeconds,
      together,
      files,
    }));
    await this.moves.insert(tx, operation.id, rows);
    return operation.id;
  }
}

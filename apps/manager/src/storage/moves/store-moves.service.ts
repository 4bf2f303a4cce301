import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { ChangesService } from '../../changes/changes.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { SiteMoveRepository } from '../model/site-move.repository.js';
import { StoresService } from '../stores/stores.service.js';
import { MoveSites, type MoveStore } from './move.dto.js';
import { MoveSteps } from './move-steps.js';
import { type BegunMoves, MovesService } from './moves.service.js';

/** Moves whole stores, either site by site or all sites in one pause. */
@Injectable()
export class StoreMoves {
  constructor(
    private readonly sites: MovesService,
    private readonly moves: SiteMoveRepository,
    private readonly steps: MoveSteps,
    private readonly stores: StoresService,
    private readonly changes: ChangesService,
  ) {}

  async start(actor: Actor, storeId: string, input: MoveStore, dryRun: boolean): Promise<BegunMoves> {
    const store = await this.stores.get(storeId);
    const wish = Object.assign(new MoveSites(), input, { from: store.name });
    return (await this.sites.start(actor, wish, dryRun, store)).object;
  }

  /** Cancels the waiting and running moves. Sites that are already served from the target store stay there. */
  async cancel(actor: Actor, storeId: string): Promise<void> {
    const { id, name } = await this.stores.get(storeId);
    await this.changes.store({
      actor,
      action: 'store.cancel-move',
      title: `Cancel the move of ${name}`,
      dryRun: false,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const open = (await this.moves.open(tx)).filter(({ fromStore }) => fromStore === id);
        const cancelled: string[] = [];
        const ending = { message: `Cancelled by ${actor.userName}.`, hint: 'The site stays where it is.' };
        // Cancel the last moves first, or the operation would start on the next site.
        for (const { id: moveId } of open.toReversed()) {
          const move = await this.moves.lock(tx, moveId);
          if (move === null || move.phase === 'resuming') continue;
          await this.steps.end(tx, move, { phase: 'cancelled', ...ending });
          cancelled.push(move.name);
        }
        if (cancelled.length === 0) throw new DomainError('conflict', `No site of the store ${name} is being moved.`);
        return { subject: { type: 'store', id, name }, before: { moving: cancelled }, after: null, object: null };
      },
    });
  }

  async bringBack(actor: Actor, storeId: string, dryRun: boolean): Promise<BegunMoves> {
    const store = await this.stores.get(storeId);
    const sites = await this.moves.lastMovedFrom(store.id);
    if (sites.length === 0) {
      throw new DomainError(
        'conflict',
        `There is nothing to move back: no site from the last move of the store ${store.name} is still on its target store.`,
      );
    }
    const wish = Object.assign(new MoveSites(), {
      store: store.name,
      sites: sites.map(({ id }) => id),
      together: sites.some(({ together }) => together),
    });
    return (await this.sites.start(actor, wish, dryRun)).object;
  }
}

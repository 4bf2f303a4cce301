import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Machine } from '../../fleet/machines/machine.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { describeShutdown } from './forecast-texts.js';
import { ShutdownForecasts } from './shutdown-forecasts.js';

/** Checks every request that puts a node into maintenance. */
@Injectable()
export class MaintenanceGuard {
  constructor(private readonly forecasts: ShutdownForecasts) {}

  /**
   * Requires the node's name as confirmation if the cluster cannot spare the node now. Returns what the maintenance
   * moves and what a shutdown would lose, or null if there is neither.
   */
  async check(tx: EntityManager, { id, name }: Machine, confirm: string | undefined): Promise<string | null> {
    // Without the lock, two voters that enter maintenance at the same moment would each count on the other.
    await lockUntilCommit(tx, 'machine-documents');
    const { hazards, consequences } = await this.forecasts.predict(tx, id);
    if (hazards.length > 0 && confirm !== name) {
      throw new DomainError(
        'confirmation-required',
        hazards.join(' '),
        advise`Bring the other nodes back first. If you accept the outage, ${actions.repeatWith('confirm', name)}.`,
      );
    }
    return describeShutdown(consequences);
  }
}

import { Injectable } from '@nestjs/common';
import { DomainError, SERVER_UNAVAILABLE } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { Clock } from '../../../platform/config/clock.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import type { Machine } from '../../../fleet/machines/machine.js';
import { MachineRepository } from '../../../fleet/machines/machine.repository.js';
import { ObservationsService } from '../../../fleet/observations/observations.js';

/** How long the manager waits for a director to finish a trial. */
export const TRIAL_PATIENCE_MS = 30_000;
/** Limits concurrent trials per director, so that they do not delay its other commands. */
const MAX_RUNNING = 2;

/** Chooses the director for a trial. It must serve the service, be healthy, and not be busy with other trials. */
@Injectable()
export class TrialDirectors {
  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationsService,
    private readonly clock: Clock,
  ) {}

  async choose(tx: EntityManager, named: readonly string[] | null, wanted: string | undefined): Promise<Machine> {
    const directors = (await this.machines.list(tx)).filter(
      ({ id, roles }) => roles.includes('director') && (named === null || named.includes(id)),
    );
    const asked = wanted === undefined ? directors : directors.filter(({ id }) => id === wanted);
    if (wanted !== undefined && asked.length === 0) {
      const hint = `Available directors: ${directors.map(({ name, id }) => `${name} (${id})`).join(', ') || 'none yet'}.`;
      throw invalidInput([{ pointer: '/directorId', message: 'is not a director of this service', hint }]);
    }
    const reasons: string[] = [];
    let isAnyBusy = false;
    for (const director of asked) {
      const { fresh, reason } = await this.observations.machine(director.id);
      if (director.state !== 'member') reasons.push(`${director.name} is ${director.state}.`);
      else if (!fresh) reasons.push(reason);
      else if (await this.isBusy(tx, director.id)) {
        isAnyBusy = true;
        reasons.push(`${director.name} is busy with other trials.`);
      } else return director;
    }
    throw nobody(reasons, isAnyBusy);
  }

  /** Locks the director's row, so that concurrent requests cannot both pass the limit. */
  private async isBusy(tx: EntityManager, directorId: string): Promise<boolean> {
    await this.machines.lock(tx, directorId);
    const since = new Date(this.clock.now().getTime() - TRIAL_PATIENCE_MS);
    const running = await rowsOf(
      tx,
      `SELECT 1 FROM command WHERE machine_id = $1 AND type = 'health.trial' AND finished_at IS NULL AND created_at > $2`,
      [directorId, since],
    );
    return running.length >= MAX_RUNNING;
  }
}

function nobody(reasons: readonly string[], isAnyBusy: boolean): DomainError {
  if (reasons.length === 0) {
    return new DomainError('conflict', 'The cluster has no director that could try the checks.', {
      hint: 'Add a node with the director role first.',
      forOwner: SERVER_UNAVAILABLE,
    });
  }
  if (isAnyBusy) {
    return new DomainError('node-busy', reasons.join(' '), { hint: 'Try again in a moment.' });
  }
  return new DomainError('node-unreachable', `No director can try the checks now. ${reasons.join(' ')}`, {
    hint: 'Check that the director’s agent is running and can reach the manager: systemctl status directorate-agent.',
  });
}

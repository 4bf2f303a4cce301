import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import { ChangesService } from '../../changes/changes.service.js';
import { Transactor } from '../../platform/database/transactor.js';
import { VirtualServicesService } from '../services/virtual-services.service.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { deletedServiceId, type Drain } from './drain.js';
import { subjectOf } from './drain-request.js';
import type { StartDrain } from './drain.dto.js';
import { DrainRepository } from './drain.repository.js';
import { assertStillWanted, DeletionCancelled, TERMS } from './drained-deletion.js';
import { DrainedServers } from './drained-servers.js';

/** Aborts a deletion because a server was added to the service, or enabled, during the drain. */
class ServesAgain extends Error {}

/** Deletes a drained virtual service as an ordinary change, whose undo also takes back the drain. */
@Injectable()
export class DrainedServiceDeletion {
  constructor(
    private readonly drains: DrainRepository,
    private readonly servers: DrainedServers,
    private readonly services: VirtualServicesService,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
  ) {}

  /** Dry-runs the deletion, so that a request that would fail is rejected before anything is drained. */
  async rehearse(actor: Actor, input: StartDrain, confirmBlastRadius: boolean): Promise<void> {
    const id = deletedServiceId({ deletes: input.thenDelete ?? false, subject: subjectOf(input) });
    if (id === null) return;
    await this.changes.apply(this.services.removal(actor, id, { kind: 'any' }, { dryRun: true, confirmBlastRadius }));
  }

  /**
   * Deletes the service on behalf of the user who started the drain, and ends the drain. Returns a log line or null.
   */
  async delete(drain: Drain, serviceId: string): Promise<string | null> {
    const who = { ...SYSTEM_ACTOR, ...drain.actor };
    const change = this.services.removal(who, serviceId, { kind: 'any' }, TERMS);
    const work = async (tx: EntityManager): ReturnType<typeof change.work> => {
      await assertStillWanted(this.drains, tx, drain.id);
      const [enabled] = await this.servers.enabledOf(tx, serviceId);
      if (enabled !== undefined) throw new ServesAgain(enabled);
      const changed = await change.work(tx);
      await this.end(tx, drain, `${changed.object.name} was empty and has been deleted.`);
      return changed;
    };
    try {
      await this.changes.apply({ ...change, work, continuesOperationId: drain.operationId });
      return null;
    } catch (error) {
      if (error instanceof ServesAgain) {
        await this.unlessTakenBack(drain, (tx) => this.drains.move(tx, drain.id, 'cancelling'));
        return `${error.message} is enabled, so the service will not be deleted.`;
      }
      if (error instanceof DomainError && error.code === 'not-found') {
        await this.unlessTakenBack(drain, (tx) => this.end(tx, drain, 'The service was deleted outside this drain.'));
        return null;
      }
      return lineOf(error);
    }
  }

  private async unlessTakenBack({ id }: Drain, work: (tx: EntityManager) => Promise<void>): Promise<void> {
    const guarded = this.transactor.run(async (tx) => {
      await assertStillWanted(this.drains, tx, id);
      await work(tx);
    });
    await guarded.catch(lineOf);
  }

  private async end(tx: EntityManager, { id, operationId }: Drain, line: string): Promise<void> {
    await this.drains.allGone(tx, id);
    await this.drains.move(tx, id, 'finished', true);
    await this.operations.log(operationId, line, tx);
    await this.operations.succeed(operationId, { drainId: id }, tx);
  }
}

/** Explains why a deletion has to wait. Returns null if the drain was cancelled or released. */
function lineOf(error: unknown): string | null {
  if (error instanceof DeletionCancelled) return null;
  if (!(error instanceof DomainError)) throw error;
  return `All servers are empty, but the service cannot be deleted yet: ${error.message}`;
}

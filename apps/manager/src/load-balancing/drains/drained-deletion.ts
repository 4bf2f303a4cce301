import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import { RealServersService } from '../services/real-servers/real-servers.service.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import type { Drain, DrainServer } from './drain.js';
import { DrainRepository } from './drain.repository.js';

/** Aborts a deletion because its drain was cancelled or released. */
export class DeletionCancelled extends Error {}

/** Deletes drained real servers. Each deletion is an ordinary change, whose undo also takes back the drain. */
@Injectable()
export class DrainedDeletion {
  constructor(
    private readonly drains: DrainRepository,
    private readonly realServers: RealServersService,
    private readonly changes: ChangesService,
  ) {}

  /** Deletes the servers that still exist, on behalf of the user who started the drain. Returns a log line or null. */
  async delete(drain: Drain, servers: readonly DrainServer[]): Promise<string | null> {
    let line: string | null = null;
    for (const server of servers) line = (await this.deleteOne(drain, server)) ?? line;
    return line;
  }

  private async deleteOne({ id, actor, operationId }: Drain, server: DrainServer): Promise<string | null> {
    const { virtualServiceId, realServerId, name } = server;
    const who = { ...SYSTEM_ACTOR, ...actor };
    const change = this.realServers.removal(who, virtualServiceId, realServerId, { kind: 'any' }, TERMS);
    const work = async (tx: EntityManager): ReturnType<typeof change.work> => {
      await assertStillWanted(this.drains, tx, id);
      return change.work(tx);
    };
    try {
      await this.changes.apply({ ...change, work, continuesOperationId: operationId });
      return `${name} was empty and has been deleted.`;
    } catch (error) {
      if (error instanceof DeletionCancelled) return null;
      if (!(error instanceof DomainError)) throw error;
      return error.code === 'not-found' ? null : `${name} is empty but cannot be deleted yet: ${error.message}`;
    }
  }
}

/**
 * Throws if the drain was cancelled or released after the deletion was decided. It also locks the drain, so a later
 * cancellation waits until the deletion is over.
 */
export async function assertStillWanted(drains: DrainRepository, tx: EntityManager, id: string): Promise<void> {
  const { state, isReleased, endedAt } = await drains.lock(tx, id);
  if (isReleased || endedAt !== null || state === 'stopping' || state === 'cancelling') throw new DeletionCancelled();
}

/** The blast radius was already checked when the drain was started. */
export const TERMS = { dryRun: false, confirmBlastRadius: true } as const;

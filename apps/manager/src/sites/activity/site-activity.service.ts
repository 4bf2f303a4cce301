import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { ChangesService } from '../../changes/changes.service.js';
import { CommandTurns } from '../../fleet/commands/command-turns.js';
import type { Actor } from '../../platform/actor/actor.js';
import { assertMayFollow } from '../../platform/actor/customers.js';
import { type Operation } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SitesService } from '../core/sites.service.js';
import { isOfSite } from './read-activity.js';

@Injectable()
export class SiteActivity {
  constructor(
    private readonly sites: SitesService,
    private readonly operations: OperationsService,
    private readonly turns: CommandTurns,
    private readonly changes: ChangesService,
  ) {}

  /** Cancels an operation of a site that waits for its turn. */
  async cancel(actor: Actor, siteId: string, operationId: string): Promise<Operation> {
    const { id, name } = await this.sites.get(siteId);
    await this.changes.store({
      actor,
      action: 'operation.cancel',
      title: `Cancel an operation of ${name}`,
      dryRun: false,
      work: async (tx) => {
        if (!(await isOfSite(tx, id, operationId)))
          throw new DomainError('not-found', `There is no operation ${operationId}.`);
        const operation = await this.operations.get(operationId, tx);
        assertMayFollow(actor, operation);
        await this.turns.cancel(tx, operationId, actor.userName);
        const after = { operationId, title: operation.title };
        return { subject: { type: 'site', id, name }, before: null, after, object: null };
      },
    });
    return this.operations.get(operationId);
  }
}

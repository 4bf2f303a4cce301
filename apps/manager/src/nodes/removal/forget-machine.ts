import { Injectable } from '@nestjs/common';
import { recordIfCredentialHolder } from '../../backups/model/backup-destination.entity.js';
import { CommandAnswers } from '../../fleet/commands/command-answers.js';
import { CommandQueues } from '../../fleet/commands/command-queues.js';
import { Transactor } from '../../platform/database/transactor.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { MachineAccess } from '../../platform/redis/machine-access.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { MachineMemory } from './machine-memory.js';
import { FirewallNodes } from '../firewall/firewall-nodes.js';

/**
 * Revokes a node's access and deletes its records. If Redis is down, the node's orphaned Redis user is removed when
 * Redis returns.
 */
@Injectable()
export class ForgetMachine {
  constructor(
    private readonly access: MachineAccess,
    private readonly queues: CommandQueues,
    private readonly answers: CommandAnswers,
    private readonly machines: MachineRepository,
    private readonly states: MachineStateRepository,
    private readonly memory: MachineMemory,
    private readonly firewall: FirewallNodes,
    private readonly transactor: Transactor,
  ) {}

  async forget({ id, name }: Machine): Promise<void> {
    await this.access.revoke(id).catch(() => undefined);
    await this.queues.forget(id).catch(() => undefined);
    await recordIfCredentialHolder(this.transactor.reader, id);
    await this.transactor.run(async (tx) => {
      await this.answers.cancelAllOf(tx, id, `${name} was removed.`);
      await this.states.retire(tx, id);
      await this.machines.remove(tx, id);
      await this.memory.close(tx, id, name);
    });
    this.memory.forget(id);
    await this.firewall.closeFor(id, name);
  }
}

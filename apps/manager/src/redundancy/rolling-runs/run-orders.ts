import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { Clock } from '../../platform/config/clock.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { RollingRun, Step } from './rules/run.js';
import { RunPackages } from './run-packages.js';

/** A node that gets its command later than this must not act on it, because the cluster may need the node by then. */
const VALID_SECONDS = 120;

/** Sends the commands that reboot and upgrade a node. */
@Injectable()
export class RunOrders {
  constructor(
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly packages: RunPackages,
    private readonly clock: Clock,
  ) {}

  /** Returns the id of an operation that ends with the outcome of the command. */
  async send(tx: EntityManager, run: RollingRun, { nodeId, name, before }: Step): Promise<string> {
    const { kind, version, terms, startedBy } = run;
    if (before === null) throw new Error(`The boot ID of ${name} was not recorded`);
    const title = `${kind === 'reboot' ? 'Reboot' : 'Upgrade'} ${name}`;
    const subject = { type: 'node', id: nodeId, name };
    const { id } = await this.operations.create(tx, {
      kind: `node.${kind}`,
      title,
      subject,
      actor: startedBy,
      steps: [],
    });
    const validSeconds = Math.min(VALID_SECONDS, terms.timeoutSeconds);
    const until = new Date(this.clock.now().getTime() + validSeconds * 1000).toISOString();
    const command = { machineId: nodeId, machineName: name, operationId: id, step: { name: `${kind}:${name}`, title } };
    if (kind === 'reboot')
      await this.outbox.add(tx, { ...command, type: 'node.reboot', payload: { bootId: before.bootId, until } });
    else {
      const repository = await this.packages.describeRepository(tx, run);
      const payload = { attemptId: id, version, until, ...(repository && { repository }) };
      await this.outbox.add(tx, { ...command, type: 'node.upgrade', payload });
    }
    return id;
  }
}

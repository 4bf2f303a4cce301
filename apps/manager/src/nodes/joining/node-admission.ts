import { Injectable } from '@nestjs/common';
import type { NodeFacts } from '#libs/contracts';
import { hashSecret, type JoinKey } from '#libs/join-key';
import { readAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { EventsService } from '../../records/events/events.service.js';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { addressesOf } from './own-addresses.js';

/** Records the facts about a joining node, and finally its membership. */
@Injectable()
export class NodeAdmission {
  constructor(
    private readonly machines: MachineRepository,
    private readonly publisher: MachineStatePublisher,
    private readonly events: EventsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async recordFacts(machineId: string, key: JoinKey, facts: NodeFacts): Promise<void> {
    const virtualIps = await readAddresses(this.transactor.reader, 'virtual-ip');
    const addresses = addressesOf(key, facts, new Set(virtualIps.map(({ address }) => address)));
    const change = { facts, addresses, hostname: facts.hostname, agentPort: key.port };
    await this.transactor.run((tx) =>
      this.machines.change(tx, machineId, { ...change, joinSecretHash: hashSecret(key.secret) }),
    );
  }

  /** Makes the node a member and publishes its configuration documents in the same transaction. */
  async admitNode(operationId: string, { id, name }: Machine): Promise<void> {
    await this.transactor.run(async (tx) => {
      await this.machines.change(tx, id, { state: 'member', joinedAt: this.clock.now() });
      await this.publisher.publish(tx, operationId);
      const subject = { type: 'node', id, name } as const;
      const message = `${name} has become a member of the cluster.`;
      await this.events.record(tx, { type: 'node-joined', severity: 'info', subject, message });
    });
  }
}

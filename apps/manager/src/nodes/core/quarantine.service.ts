import { Injectable, type OnModuleInit } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { CommandRepository } from '../../fleet/commands/command.repository.js';
import { CommandRelay } from '../../fleet/commands/command-relay.js';
import { Transactor } from '../../platform/database/transactor.js';
import { EventsService } from '../../records/events/events.service.js';
import { MachineAccess } from '../../platform/redis/machine-access.js';
import { RedisWatchdog, type ScriptIncident } from '../../platform/redis/redis-watchdog.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { QUEUE } from './queue-alarms.js';

/** Locks out a node that blocked the queue, until an admin readmits it. The node's kernel keeps handling traffic. */
@Injectable()
export class QuarantineService implements OnModuleInit {
  constructor(
    private readonly watchdog: RedisWatchdog,
    private readonly access: MachineAccess,
    private readonly machines: MachineRepository,
    private readonly commands: CommandRepository,
    private readonly relay: CommandRelay,
    private readonly transactor: Transactor,
    private readonly events: EventsService,
    private readonly alarms: AlarmsService,
  ) {}

  onModuleInit(): void {
    this.watchdog.onIncident((incident) => this.transactor.run((tx) => this.record(tx, incident)));
  }

  /** Restores a node's access to its queue. The agent still has the password. */
  async readmit(tx: EntityManager, id: string): Promise<Machine> {
    const machine = await this.machines.lock(tx, id);
    if (machine === null) throw new DomainError('not-found', `There is no node ${id}.`);
    if (machine.state !== 'quarantined' || machine.redisHash === null) {
      throw new DomainError('conflict', `${machine.name} is not quarantined.`);
    }
    const readmitted = await this.machines.change(tx, id, { state: 'member' });
    await this.commands.makeDue(tx, id);
    const subject = { type: 'node', id, name: machine.name } as const;
    await this.alarms.clear(tx, 'hostile-script', id);
    await this.events.record(tx, {
      type: 'node-readmitted',
      severity: 'info',
      subject,
      message: `${machine.name} was readmitted and can communicate with the manager again.`,
    });
    return readmitted;
  }

  /**
   * Restores the node's Redis user. Call this method after the transaction of `readmit` has committed. If Redis is
   * down, the user is created when the manager reconnects.
   */
  async restore({ id, redisHash }: Machine): Promise<void> {
    if (redisHash !== null) await this.access.grant(id, redisHash).catch(() => undefined);
    this.relay.call();
  }

  private async record(tx: EntityManager, { machineId: id, remedy }: ScriptIncident): Promise<void> {
    const machine = id === null ? null : await this.machines.lock(tx, id);
    const what = remedy === 'killed' ? 'The script was killed' : 'Redis was restarted';
    if (machine === null) {
      await this.alarms.raise(tx, {
        code: 'unknown-script',
        severity: 'error',
        subject: QUEUE,
        message: `A Redis script from an unknown node blocked the queue. ${what}.`,
        hint: 'If it happens again, the node will be identified. Check the nodes for suspicious programs.',
      });
      return;
    }
    const { name } = machine;
    const subject = { type: 'node', id: machine.id, name } as const;
    await this.machines.change(tx, machine.id, { state: 'quarantined' });
    const message = `${name} blocked the queue with a Redis script. ${what}, and the node's access to the queue was revoked.`;
    await this.events.record(tx, { type: 'node-quarantined', severity: 'error', subject, message });
    const hint = 'Find out what is running on the node. Then readmit it, or remove it with force.';
    await this.alarms.raise(tx, { code: 'hostile-script', severity: 'error', subject, message, hint });
  }
}

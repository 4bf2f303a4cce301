import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { ManagerTerm } from '../cluster/manager-term.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Notifications } from '../../platform/database/notifications.js';
import { RedisRuns } from '../../platform/redis/redis-runs.js';
import { type Command, lineOf } from './command.js';
import { CommandEnvelopes } from './command-envelopes.js';
import { CommandQueues } from './command-queues.js';
import { CommandTurns } from './command-turns.js';
import { CommandRepository } from './command.repository.js';

const POLL_MS = 500;
const QUEUE_RETRY_MS = 1000;

/**
 * Sends commands from PostgreSQL to the nodes' queues, and resends them until they are answered. The delay between
 * resends grows. Commands are resent immediately when Redis may have lost its data, and when the manager has just
 * started.
 */
@Injectable()
export class CommandRelay extends BackgroundLoop {
  constructor(
    private readonly commands: CommandRepository,
    private readonly queues: CommandQueues,
    private readonly runs: RedisRuns,
    private readonly term: ManagerTerm,
    private readonly notifications: Notifications,
    private readonly envelopes: CommandEnvelopes,
    private readonly turns: CommandTurns,
  ) {
    super(POLL_MS, 0, 'Commands cannot be sent');
    this.runs.onConnected(async ({ isNew }) => {
      if (isNew) await this.commands.makeAllDue();
      setImmediate(() => this.runSoon());
    });
  }

  override onApplicationBootstrap(): void {
    this.notifications.listen('directorate_command', () => this.runSoon());
    super.onApplicationBootstrap();
  }

  /** Triggers a run without waiting for the next poll. */
  call(): void {
    this.runSoon();
  }

  protected async work(): Promise<void> {
    if (!this.runs.isReady) return;
    await this.turns.advance().catch((error: unknown) => {
      this.complaints.warn(`Queued commands cannot begin: ${messageOf(error)}`);
    });
    const claimed = await this.commands.claim(this.term.epoch);
    for (const command of claimed) await this.send(command);
    if (claimed.length > 0) this.runSoon();
    else if (!(await this.commands.hasUnanswered())) this.sleepUntilChanged(['command']);
  }

  private async send(command: Command): Promise<void> {
    try {
      if (command.type === 'machine-state.apply') await this.withdrawOlder(command);
      if (await this.queues.holdsDocument(command, this.term.epoch)) return;
      await this.queues.put(await this.envelopes.buildEnvelope(command), command);
      if (command.attempts === 1) this.logger.log(`${lineOf(command)}: sent`);
    } catch (error) {
      this.complaints.warn(`Command ${command.id} for ${command.machineName} could not be queued: ${messageOf(error)}`);
      await this.commands.unclaim(command.id, QUEUE_RETRY_MS);
    }
  }

  private async withdrawOlder({ id, machineId, attempts }: Command): Promise<void> {
    const older = await this.commands.supersededBy(id);
    for (const command of older) {
      if (command.attempts > 0) await this.queues.withdrawCommand(machineId, command.id);
      if (attempts === 1) this.logger.log(`${lineOf(command)}: superseded by a newer document, command ${id}`);
    }
  }
}

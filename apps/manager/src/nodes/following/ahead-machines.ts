import { Injectable, Logger, type OnApplicationShutdown, type OnModuleInit } from '@nestjs/common';
import type { MachineReport } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { ChangesService } from '../../changes/changes.service.js';
import { Clock } from '../../platform/config/clock.js';
import { EventsService } from '../../records/events/events.service.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { ReportNews } from '../../fleet/observations/report-news.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';

/** Minimum time between two corrections of one node, in case the node keeps reporting made-up revisions. */
const AGAIN_MS = 60_000;

/**
 * Finds nodes whose configuration revision is newer than any revision in the database. This happens after the database
 * was restored from a backup. Such nodes are sent the configuration that the database holds.
 */
@Injectable()
export class AheadMachines implements OnModuleInit, OnApplicationShutdown {
  private readonly logger = new Logger(AheadMachines.name);
  /** The last revision that was checked, by node ID. */
  private readonly seen = new Map<string, number>();
  private readonly answeredMs = new Map<string, number>();
  private running: Promise<void> = Promise.resolve();

  constructor(
    private readonly news: ReportNews,
    private readonly machines: MachineRepository,
    private readonly states: MachineStateRepository,
    private readonly changes: ChangesService,
    private readonly events: EventsService,
    private readonly clock: Clock,
  ) {}

  onModuleInit(): void {
    this.news.listen((machineId, report) => this.onReport(machineId, report));
  }

  onApplicationShutdown(): Promise<void> {
    return this.running;
  }

  private onReport(machineId: string, { appliedRevision }: MachineReport): void {
    if (this.seen.get(machineId) === appliedRevision) return;
    const nowMs = this.clock.now().getTime();
    if (nowMs - (this.answeredMs.get(machineId) ?? -Infinity) < AGAIN_MS) return;
    this.seen.set(machineId, appliedRevision);
    this.running = this.running
      .then(() => this.compare(machineId, appliedRevision))
      .catch((error: unknown) => {
        this.seen.delete(machineId);
        this.logger.warn(
          `Cannot check the configuration revision of node ${machineId}, will retry: ${messageOf(error)}`,
        );
      });
  }

  private async compare(machineId: string, appliedRevision: number): Promise<void> {
    const machine = await this.machines.find(machineId);
    const newest = await this.states.newestRevision(machineId);
    if (machine?.state !== 'member' || newest === null || appliedRevision <= newest) return;
    this.answeredMs.set(machineId, this.clock.now().getTime());
    const { name } = machine;
    const subject = { type: 'node', id: machineId, name } as const;
    const message =
      `${name} is ahead of the restored database: it has configuration revision ${appliedRevision}, but the newest in the database is ${newest}. ` +
      'The node gets the configuration from the database. Repeat any changes that were made after the backup.';
    await this.changes.apply({
      actor: SYSTEM_ACTOR,
      dryRun: false,
      action: 'node.follow',
      title: `Send the restored configuration to ${name}`,
      work: () =>
        Promise.resolve({
          subject,
          before: { revision: appliedRevision },
          after: { revision: newest },
          object: machine,
        }),
      announce: async (tx) => {
        await this.events.record(tx, { type: 'node-changed', severity: 'warning', subject, message });
        return 0;
      },
    });
  }
}

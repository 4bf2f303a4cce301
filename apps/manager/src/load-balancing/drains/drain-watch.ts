import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { leftOverText, sumOfLeftOvers } from '#libs/pool';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { decideDrain } from './decide-drain.js';
import type { Drain, DrainServer } from './drain.js';
import { DrainRepository } from './drain.repository.js';
import { DrainedDeletion } from './drained-deletion.js';
import { DrainedServiceDeletion } from './drained-service-deletion.js';
import { DrainSteps } from './drain-steps.js';
import { ObservedServers } from './observed-servers.js';

const POLL_MS = 500;

/** Advances all active drains. Their state is in the database, so another manager can resume them after a failover. */
@Injectable()
export class DrainWatch extends BackgroundLoop {
  /** The last logged line of each drain, used to avoid logging the same line twice in a row. */
  private readonly lastLines = new Map<string, string>();

  constructor(
    private readonly drains: DrainRepository,
    private readonly observed: ObservedServers,
    private readonly steps: DrainSteps,
    private readonly deletion: DrainedDeletion,
    private readonly serviceDeletion: DrainedServiceDeletion,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
  ) {
    super(POLL_MS, POLL_MS);
  }

  protected async work(): Promise<void> {
    const active = await this.drains.active();
    if (active.length === 0) this.sleepUntilChanged(['drain']);
    for (const id of this.lastLines.keys()) if (!active.some((drain) => drain.id === id)) this.lastLines.delete(id);
    for (const drain of active) {
      await this.advance(drain).catch((error: unknown) =>
        this.logger.warn(`Drain ${drain.id} could not advance: ${messageOf(error)}`),
      );
    }
  }

  private async advance(known: Drain): Promise<void> {
    const { id } = known;
    const empty: DrainServer[] = [];
    const services: string[] = [];
    const line = await this.transactor.run(async (tx) => {
      const drain = await this.drains.lock(tx, id);
      if (drain.endedAt !== null) return null;
      const servers = await this.drains.serversOf(id, tx);
      const { steps, state } = decideDrain(drain, servers, await this.observed.observe(servers));
      let waits: string | null = null;
      for (const step of steps) {
        if (step.kind === 'delete') empty.push(...step.servers);
        if (step.kind === 'delete-service') services.push(step.id);
      }
      for (const step of steps) waits = (await this.steps.execute(tx, drain, servers, step)) ?? waits;
      if (steps.length === 0 && state !== drain.state) await this.drains.move(tx, id, state);
      return steps.length > 0 ? waits : this.progressLine(drain, servers);
    });
    let logLine = empty.length > 0 ? await this.deletion.delete(known, empty) : line;
    for (const serviceId of services) logLine = await this.serviceDeletion.delete(known, serviceId);
    await this.logIfChanged(known, logLine);
  }

  private async logIfChanged({ id, operationId }: Drain, line: string | null): Promise<void> {
    if (line === null || line === this.lastLines.get(id)) return;
    this.lastLines.set(id, line);
    await this.operations.log(operationId, line);
  }

  /** Describes the progress of the draining servers. Returns null if none is draining. */
  private async progressLine(drain: Drain, servers: readonly DrainServer[]): Promise<string | null> {
    const draining = servers.filter(({ state, batch }) => state === 'draining' && batch === drain.batch);
    if (draining.length === 0) return null;
    const progress = [...(await this.observed.progress(draining.map(({ realServerId }) => realServerId))).values()];
    if (progress.some(({ isKnown }) => !isKnown)) return 'The directors have not reported yet.';
    const left = sumOfLeftOvers(progress.map((one) => one.left));
    const ends = progress.map(({ emptyInSeconds }) => emptyInSeconds).filter((seconds) => seconds !== null);
    const minutes = Math.ceil(Math.max(0, ...ends) / 60);
    const estimate =
      minutes === 0 ? '' : ` It will take about ${minutes} more ${minutes === 1 ? 'minute' : 'minutes'}.`;
    return `${leftOverText(left)}.${estimate}`;
  }
}

import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { RevisionRepository } from '../../changes/model/revision.repository.js';
import { CapacityGuard } from './capacity-guard.js';
import type { DrainStep } from './decide-drain.js';
import type { Drain, DrainServer, DrainState } from './drain.js';
import { DrainRepository } from './drain.repository.js';
import { DrainedServers } from './drained-servers.js';

/** Executes the steps that `decideDrain` returns, inside one transaction. */
@Injectable()
export class DrainSteps {
  constructor(
    private readonly drains: DrainRepository,
    private readonly servers: DrainedServers,
    private readonly capacity: CapacityGuard,
    private readonly revisions: RevisionRepository,
    private readonly operations: OperationsService,
    private readonly alarms: AlarmsService,
    private readonly publisher: MachineStatePublisher,
  ) {}

  /** Returns a log line if the step has to wait, and otherwise null. */
  async execute(
    tx: EntityManager,
    drain: Drain,
    servers: readonly DrainServer[],
    step: DrainStep,
  ): Promise<string | null> {
    switch (step.kind) {
      case 'begin':
        return this.begin(tx, drain, step.ids);
      case 'note':
        await this.drains.note(tx, drain.id, step.id, step.state);
        await this.logLine(tx, drain, step.line);
        if (step.state === 'given-up') await this.alarm(tx, drain, servers, step.id, step.line);
        else await this.endAlarm(tx, servers, step.id);
        return null;
      case 'harden':
        await this.drains.harden(tx, drain.id, step.id, step.mode);
        await this.servers.drain(tx, [step.id], step.mode);
        await this.logLine(tx, drain, step.line);
        await this.publisher.publish(tx, drain.operationId);
        return null;
      case 'return':
        await this.bringBack(tx, drain, servers, step.ids);
        await this.logLine(tx, drain, step.line);
        return null;
      case 'delete':
      case 'delete-service':
        // DrainWatch performs deletions after this transaction, as separate changes.
        return null;
      case 'stop':
        await this.drains.move(tx, drain.id, 'stopping');
        await this.logLine(tx, drain, step.line);
        return null;
      case 'call-off':
        await this.drains.move(tx, drain.id, 'cancelling');
        await this.logLine(tx, drain, step.line);
        return null;
      case 'next-batch':
        await this.drains.nextBatch(tx, drain.id);
        return null;
      case 'end':
        await this.end(tx, drain, step.state);
        return null;
    }
  }

  private async begin(tx: EntityManager, drain: Drain, ids: readonly string[]): Promise<string | null> {
    const waiting = await this.revisions.unconfirmed(tx);
    if (waiting !== null) return `The next batch is waiting until revision ${waiting.number} is confirmed.`;
    if (!drain.ignoresCapacity) {
      const [overload] = await this.capacity.overloads(tx, ids);
      if (overload !== undefined)
        return `The next batch is waiting for capacity in ${overload.serviceName}: ${overload.reason}`;
    }
    await this.drains.begin(tx, drain, ids);
    await this.servers.drain(tx, ids, drain.mode);
    await this.drains.move(tx, drain.id, 'draining');
    await this.publisher.publish(tx, drain.operationId);
    await this.logLine(
      tx,
      drain,
      `Batch ${drain.batch + 1}: ${ids.length} real ${ids.length === 1 ? 'server is draining' : 'servers are draining'} (${drain.mode}).`,
    );
    return null;
  }

  private async bringBack(
    tx: EntityManager,
    drain: Drain,
    servers: readonly DrainServer[],
    ids: readonly string[],
  ): Promise<void> {
    const staying = servers.filter(({ realServerId, wasDraining }) => wasDraining && ids.includes(realServerId));
    for (const { realServerId } of staying) await this.drains.note(tx, drain.id, realServerId, 'back');
    const leaving = ids.filter((id) => !staying.some(({ realServerId }) => realServerId === id));
    await this.servers.enable(tx, leaving);
    await this.drains.sendBack(tx, drain.id, leaving);
    await this.publisher.publish(tx, drain.operationId);
    for (const { realServerId, virtualServiceId } of servers) {
      if (ids.includes(realServerId)) await this.alarms.clear(tx, 'drain-deadline', virtualServiceId);
    }
  }

  /**
   * Clears the alarm about a drain that missed its deadline. The alarm belongs to the service, so it stays while
   * another server of that service is still in the state `given-up`.
   */
  private async endAlarm(tx: EntityManager, servers: readonly DrainServer[], id: string): Promise<void> {
    const server = servers.find(({ realServerId }) => realServerId === id);
    if (server?.state !== 'given-up') return;
    const others = servers.filter(({ realServerId, state }) => realServerId !== id && state === 'given-up');
    if (others.some(({ virtualServiceId }) => virtualServiceId === server.virtualServiceId)) return;
    await this.alarms.clear(tx, 'drain-deadline', server.virtualServiceId);
  }

  private async alarm(
    tx: EntityManager,
    drain: Drain,
    servers: readonly DrainServer[],
    id: string,
    message: string,
  ): Promise<void> {
    const server = servers.find(({ realServerId }) => realServerId === id);
    if (server === undefined) return;
    await this.alarms.raise(tx, {
      code: 'drain-deadline',
      severity: 'warning',
      message,
      subject: { type: 'virtual-service', id: server.virtualServiceId, name: server.name },
      hint: `Release it under Load balancing or with "directorate drains release ${drain.id}", or use the drain mode firm or immediate.`,
    });
  }

  private async end(tx: EntityManager, drain: Drain, state: DrainState): Promise<void> {
    await this.drains.move(tx, drain.id, state, true);
    const { operationId, id } = drain;
    if (state === 'finished') await this.operations.succeed(operationId, { drainId: id }, tx);
    else {
      const isStopped = state === 'stopped';
      const message = isStopped ? 'The drain did not finish by its deadline.' : 'The drain was cancelled.';
      const hint = 'The servers are back in service.';
      await this.operations.fail(operationId, { code: isStopped ? 'command-timeout' : 'cancelled', message, hint }, tx);
    }
  }

  private logLine(tx: EntityManager, { operationId }: Drain, line: string): Promise<void> {
    return this.operations.log(operationId, line, tx);
  }
}

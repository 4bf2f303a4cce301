import { Injectable } from '@nestjs/common';
import type { EventSubject } from '../../../records/events/event.js';
import { Clock } from '../../../platform/config/clock.js';
import { RedisWatchdog } from '../../../platform/redis/redis-watchdog.js';
import { MachineRepository } from '../../machines/machine.repository.js';
import { CurrentObservations } from '../current-observations.js';
import type { Condition } from '../machine-condition.js';
import type { VirtualServiceStatus } from '../observed-status.js';
import { APPLY_PATIENCE_MS } from '../patience.js';
import { SETTLING_MS } from './settling.js';
import type { TrackedType } from './since-tracker.js';

export interface Judged {
  readonly subject: EventSubject & { readonly type: TrackedType };
  readonly condition: Condition;
  /** Why this state is intentional and only causes an event. Null if the state should raise an alarm. */
  readonly isMeant: string | null;
  /** Another alarm already reports the cause. No new alarm is raised, but an existing one is updated. */
  readonly isCoveredByOtherAlarm: boolean;
}

interface WatchedService {
  readonly service: { readonly id: string; readonly name: string; readonly isEnabled: boolean };
  readonly status: VirtualServiceStatus;
}

/** Determines the current state of all nodes and services, and whether each deserves its own alarm. */
@Injectable()
export class StateJudge {
  constructor(
    private readonly current: CurrentObservations,
    private readonly machines: MachineRepository,
    private readonly queue: RedisWatchdog,
    private readonly clock: Clock,
  ) {}

  async hasNodes(): Promise<boolean> {
    return (await this.machines.list()).length > 0;
  }

  /** Skips nodes that have just joined and not reported yet. */
  async nodes(): Promise<Judged[]> {
    const machines = (await this.machines.list()).filter(({ state }) => state !== 'joining');
    const statuses = await this.current.statusesOf(machines);
    // While Redis is down, and shortly afterwards, its own alarm explains why nodes are not reporting.
    const isHeard = (this.queue.answersForMs ?? 0) >= SETTLING_MS;
    const newSince = this.clock.now().getTime() - SETTLING_MS;
    return machines.flatMap(({ id, name, state, isInMaintenance, joinedAt }): Judged[] => {
      const condition = statuses.get(id);
      const isMeant = isInMaintenance ? 'it is in maintenance' : state !== 'member' ? `it is ${state}` : null;
      const isUnheard = condition?.state === 'unknown' && (joinedAt?.getTime() ?? 0) > newSince;
      if (condition === undefined || isUnheard) return [];
      const isCoveredByOtherAlarm = condition.state === 'unknown' && !isHeard;
      return [{ subject: { type: 'node', id, name }, condition, isMeant, isCoveredByOtherAlarm }];
    });
  }

  /** The value is null for a service whose change is still being applied, or whose servers are still starting. */
  async services(): Promise<ReadonlyMap<string, Judged | null>> {
    const services = await this.current.everyService();
    const newSinceMs = this.clock.now().getTime() - APPLY_PATIENCE_MS;
    // The directors check a new service's servers before the nodes have started them.
    const isSettled = ({ service: { providedAt }, status }: (typeof services)[number]): boolean =>
      status.applying === null && (status.state === 'up' || providedAt === null || Date.parse(providedAt) < newSinceMs);
    return new Map(services.map((one) => [one.service.id, isSettled(one) ? judgeService(one) : null]));
  }
}

function judgeService({ service: { id, name, isEnabled }, status }: WatchedService): Judged {
  const isServed = status.servers.some(
    ({ adminState, desired }) => adminState === 'enabled' && (desired?.weight ?? 0) > 0,
  );
  const isMeant = isEnabled
    ? isServed || !status.fresh
      ? null
      : 'none of its servers is set to get traffic'
    : 'it is disabled';
  // A service's state is unknown while its director is not reporting. The director then has its own alarm, so the
  // service needs none.
  const isCoveredByOtherAlarm = status.state === 'unknown';
  return { subject: { type: 'virtual-service', id, name }, condition: status, isMeant, isCoveredByOtherAlarm };
}

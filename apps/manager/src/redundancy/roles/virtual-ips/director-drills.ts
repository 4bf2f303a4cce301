import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { DomainError, messageOf } from '#libs/errors';
import { SETTLING_MS } from '../../../fleet/observations/watch/settling.js';
import { handoverObstacle } from '../../../load-balancing/failover/director-readiness.js';
import type { FailoverView, SharedVirtualIpsView } from '../../../load-balancing/failover/failover.dto.js';
import { DRILL, Failover } from '../../../load-balancing/failover/failover.service.js';
import type { Actor } from '../../../platform/actor/actor.js';
import { SYSTEM_ACTOR } from '../../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { Clock } from '../../../platform/config/clock.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { AlarmsService } from '../../../records/alarms/alarms.service.js';
import { WEEKDAYS } from '../../model/settings.dto.js';
import { inForce } from '../../model/orders.js';
import { readSettings, REDUNDANCY } from '../../model/settings.entity.js';
import { RoleStatus } from '../status/role-status.js';

const INTERVAL_MS = 60_000;
const ARRIVAL_MS = 30_000;
/** A failed router check is repeated within this time. */
const RECHECK_MS = 10_000;
const POLL_MS = 250;
const ALARM = 'director-drill';

type Group = SharedVirtualIpsView;
const carriersOf = (groups: readonly Group[]): string[] => [
  ...new Set(
    groups.flatMap(({ directors }) => directors.flatMap(({ nodeId, isCarrier }) => (isCarrier ? nodeId : []))),
  ),
];

const findAddressFault = (groups: readonly Group[]): string | null =>
  groups.flatMap(({ addressFault }) => addressFault ?? [])[0] ?? null;

function obstacleOf(groups: readonly Group[]): string | null {
  if (groups.length === 0) return 'Directors share no virtual IP.';
  const unready = groups.flatMap(({ directors }) => directors.flatMap(({ reason }) => reason ?? []));
  return groups.flatMap((group) => handoverObstacle(group) ?? [])[0] ?? unready[0] ?? null;
}

/** Moves each director's virtual IPs to another director and back, on request and in the hour of the weekly drill. */
@Injectable()
export class DirectorDrills extends BackgroundLoop {
  private isDrilling = false;

  constructor(
    private readonly failover: Failover,
    private readonly status: RoleStatus,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(INTERVAL_MS, SETTLING_MS, 'The director drill is delayed');
  }

  async drill(actor: Actor): Promise<FailoverView> {
    const { groups } = await this.failover.view();
    const obstacle = this.isDrilling ? 'A drill is already in progress.' : obstacleOf(groups);
    const hint =
      '"directorate directors list" shows which director holds the virtual IPs, and which are ready to take over.';
    if (obstacle !== null) throw new DomainError('conflict', obstacle, { hint });
    this.isDrilling = true;
    try {
      for (const nodeId of carriersOf(groups)) await this.thereAndBack(actor, nodeId);
      await this.confirmClientsFollowed();
    } catch (error) {
      const message = `The drill of the directors has failed: ${messageOf(error)}`;
      await this.transactor.run((tx) =>
        this.alarms.raise(tx, { code: ALARM, severity: 'warning', subject: REDUNDANCY, message, hint }),
      );
      throw new DomainError('command-failed', message, { hint, cause: error });
    } finally {
      this.isDrilling = false;
    }
    await this.endAlarm();
    return this.failover.view();
  }

  async work(): Promise<void> {
    const isDue = await this.isDue();
    if (!isDue && (await this.alarms.raised(ALARM)).size === 0) return;
    const { groups } = await this.failover.view();
    if (groups.length === 0) await this.endAlarm();
    else if (isDue && !this.isDrilling && (obstacleOf(groups) ?? findAddressFault(groups)) === null)
      await this.drill(SYSTEM_ACTOR);
  }

  /** The drill is due once in its scheduled hour, but not while a role is moving. */
  private async isDue(): Promise<boolean> {
    const [{ reader }, now] = [this.transactor, this.clock.now()];
    const { spec, disabled } = await readSettings(reader, now);
    const isHour = spec.drill?.hourUtc === now.getUTCHours() && spec.drill.weekday === WEEKDAYS[now.getUTCDay()];
    if (!isHour || inForce(disabled, now) !== null) return false;
    const recent = `SELECT FROM operation WHERE kind = $1 AND created_at > $2::timestamptz - interval '1 hour' LIMIT 1`;
    if ((await rowsOf(reader, recent, [DRILL, now])).length > 0) return false;
    return (await this.status.roles()).every(({ state, move }) => state === 'active' && move === null);
  }

  /**
   * Moves a director's virtual IPs to another director and back. A VRRP group with a preferred director returns
   * automatically, so only the other groups are moved back explicitly.
   */
  private async thereAndBack(actor: Actor, nodeId: string): Promise<void> {
    const { groups } = await this.failover.view();
    const moving = groups.filter((group) => group.preferredDirectorId === null && carriersOf([group]).includes(nodeId));
    const isMoving = ({ routerId }: Group): boolean => moving.some((group) => group.routerId === routerId);
    const there = await this.move(actor, nodeId);
    for (const successorId of carriersOf(there.filter(isMoving))) await this.move(actor, successorId);
  }

  /** Resolves when all directors report the move and are ready for the next one. */
  private async move(actor: Actor, fromId: string): Promise<Group[]> {
    const hasArrived = (group: Group): boolean => {
      const [carrier, ...more] = carriersOf([group]);
      return (
        more.length === 0 &&
        (group.preferredDirectorId === null ? carrier !== fromId : carrier === group.preferredDirectorId)
      );
    };
    await this.failover.handOver(actor, fromId, DRILL);
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      await sleep(POLL_MS);
      const { groups } = await this.failover.view();
      const trouble =
        obstacleOf(groups) ??
        (groups.every(hasArrived) ? null : 'The virtual IPs have not arrived at the expected director.');
      const awaitsCheck = waitedMs <= ARRIVAL_MS && carriersOf(groups).some((id) => this.failover.isCheckingRouter(id));
      if (trouble === null && !awaitsCheck) return groups;
      if (trouble !== null && waitedMs > ARRIVAL_MS) throw new Error(trouble);
    }
  }

  /** Runs after the way back, so that a failed drill does not leave the addresses where no client reaches them. */
  private async confirmClientsFollowed(): Promise<void> {
    for (let waitedMs = 0; ; waitedMs += POLL_MS) {
      const [fault] = await this.failover.listAddressFaults();
      if (fault === undefined) return;
      if (waitedMs > RECHECK_MS) throw new Error(fault);
      await sleep(POLL_MS);
    }
  }

  private async endAlarm(): Promise<void> {
    await this.transactor.run((tx) => this.alarms.clear(tx, ALARM, REDUNDANCY.id));
  }
}

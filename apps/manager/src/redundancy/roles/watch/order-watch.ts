import { Injectable } from '@nestjs/common';
import type { MachineReport } from '#libs/contracts';
import { ReportNews } from '../../../fleet/observations/report-news.js';
import { SETTLING_MS } from '../../../fleet/observations/watch/settling.js';
import { SYSTEM_ACTOR } from '../../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import { RedundancySettings } from '../orders/redundancy-settings.js';
import { RoleLocks } from '../orders/role-locks.js';
import { RoleMoves } from '../orders/role-moves.js';
import { inForce } from '../../model/orders.js';
import { RoleStatus } from '../status/role-status.js';
import { roleViews } from '../status/role-views.js';
import { dueDrill } from './due-drill.js';
import { SwitchRecord } from './switch-record.js';
import { areRolesUnused, ROLE_TABLES } from './unused-roles.js';

const INTERVAL_MS = 10_000;

/** Records the failover history, completes handovers and drills, and removes expired orders. */
@Injectable()
export class OrderWatch extends BackgroundLoop {
  /** Each node's last reported role states, as text, to detect changes. */
  private readonly reported = new Map<string, string>();

  constructor(
    private readonly status: RoleStatus,
    private readonly switches: SwitchRecord,
    private readonly moves: RoleMoves,
    private readonly locks: RoleLocks,
    private readonly settings: RedundancySettings,
    private readonly news: ReportNews,
  ) {
    super(INTERVAL_MS, SETTLING_MS, 'Processing handovers of roles is delayed');
  }

  override onApplicationBootstrap(): void {
    this.news.listen((machineId, report) => this.onReport(machineId, report));
    super.onApplicationBootstrap();
  }

  private onReport(machineId: string, { writerRoles = [], routing = [] }: MachineReport): void {
    const states = writerRoles.map(({ state, epoch, trouble }) => `${state} ${epoch} ${trouble === null}`);
    const text = [...states, ...routing.map(({ confirmedAt }) => confirmedAt)].join();
    if (text === (this.reported.get(machineId) ?? '')) return;
    this.reported.set(machineId, text);
    this.runSoon();
  }

  protected async work(): Promise<void> {
    const snapshot = await this.status.snapshot();
    if (areRolesUnused(snapshot)) this.sleepUntilChanged(ROLE_TABLES);
    const roles = roleViews(snapshot);
    // Record the moves before the finished orders are removed, because the orders show who requested each move.
    await this.switches.recordNew(snapshot);
    for (const [roleId, { move, lock }] of snapshot.orders) {
      const role = roles.find(({ id }) => id === roleId);
      if (move !== null) await this.moves.advance(snapshot, roleId, move, role);
      if (lock !== null && role?.lock === null) await this.locks.expire(role);
    }
    const { disabled } = snapshot.settings;
    if (disabled !== null && inForce(disabled, snapshot.now) === null) await this.settings.expire();
    const due = dueDrill(snapshot, roles);
    if (due !== undefined) await this.moves.begin(SYSTEM_ACTOR, due, { isDrill: true }, false);
  }
}

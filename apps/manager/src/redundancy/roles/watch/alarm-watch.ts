import { Injectable } from '@nestjs/common';
import { SETTLING_MS } from '../../../fleet/observations/watch/settling.js';
import { raiseOrUpdateAlarm } from '../../../records/alarms/raise-or-update-alarm.js';
import { ReportWatch } from '../../../fleet/observations/watch/report-watch.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { RedisWatchdog } from '../../../platform/redis/redis-watchdog.js';
import { AlarmsService } from '../../../records/alarms/alarms.service.js';
import { RoleStatus } from '../status/role-status.js';
import { roleViews } from '../status/role-views.js';
import { roleAlarms } from './role-alarms.js';
import { findFlappingVirtualIps } from './virtual-ip-alarms.js';
import { areRolesUnused, ROLE_TABLES } from './unused-roles.js';
import { Failover } from '../../../load-balancing/failover/failover.service.js';
import { findImmovableAddresses } from './address-alarms.js';

/**
 * The time between two checks. It is longer than a failover or an election takes, so a problem that two consecutive
 * checks find is not just a failover or an election in progress.
 */
const INTERVAL_MS = 10_000;
const CODES = [
  'role-quorum',
  'role-unserved',
  'role-on-standby',
  'role-damped',
  'role-drill',
  'role-etcd-version',
  'standby-unready',
  'heartbeat-path',
  'virtual-ip-flapping',
  'address-immovable',
] as const;

/** Raises and clears the alarms of writer roles and shared virtual IPs. */
@Injectable()
export class RoleAlarmWatch extends ReportWatch {
  /** The code and subject of each problem found by the previous check; null before the first check. */
  private amiss: ReadonlySet<string> | null = null;

  constructor(
    private readonly status: RoleStatus,
    private readonly failover: Failover,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    queue: RedisWatchdog,
  ) {
    super(queue, INTERVAL_MS, SETTLING_MS);
  }

  async work(): Promise<void> {
    const { alarms, transactor, amiss } = this;
    const snapshot = await this.status.snapshot();
    const wanted = [
      ...roleAlarms(snapshot, roleViews(snapshot)),
      ...(await findFlappingVirtualIps(transactor.reader, await alarms.raised('virtual-ip-flapping'), snapshot.now)),
      ...(await findImmovableAddresses(snapshot, this.failover)),
    ];
    if (wanted.length === 0 && amiss?.size === 0) {
      if (areRolesUnused(snapshot)) this.sleepUntilChanged([...ROLE_TABLES, 'writer_role_switch']);
      return;
    }
    for (const code of CODES) {
      const raised = await alarms.raised(code);
      const own = wanted.filter((alarm) => alarm.code === code);
      for (const alarm of own) {
        const { id } = alarm.subject;
        if (amiss?.has(`${code} ${id}`) === true)
          await raiseOrUpdateAlarm({ alarms, transactor }, alarm, raised.get(id));
      }
      for (const id of raised.keys()) {
        if (!own.some(({ subject }) => subject.id === id)) await transactor.run((tx) => alarms.clear(tx, code, id));
      }
    }
    this.amiss = new Set(wanted.map(({ code, subject }) => `${code} ${subject.id}`));
  }
}

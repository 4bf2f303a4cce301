import { Injectable } from '@nestjs/common';
import type { SiteLimitName } from '#libs/contracts';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { raiseOrUpdateAlarm } from '../../records/alarms/raise-or-update-alarm.js';
import { PhpReports } from './php-reports.js';
import type { LimitHitView } from './site-php.dto.js';

const INTERVAL_MS = 15_000;
/** Gives the nodes time to report after the manager has started. */
const FIRST_AFTER_MS = 60_000;
const RAISED_MS = 3_600_000;
const CODE = 'site-limit';
/** The limits at which a site loses work. At the other limits it only gets slower. */
const EFFECTS: Partial<Record<SiteLimitName, string>> = {
  memoryMegabytes: 'reached its memory limit, so one of its processes was killed',
  processes: 'reached its process limit, so it could not start a process',
  mailsPerHour: 'reached its mail limit, so a message was refused',
};

/** Keeps an alarm raised for each site that has lost work at one of its limits within the last hour. */
@Injectable()
export class LimitWatch extends BackgroundLoop {
  constructor(
    private readonly alarms: AlarmsService,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    const wanted = await this.readWanted();
    const raised = await this.alarms.raised(CODE);
    const parts = { alarms: this.alarms, transactor: this.transactor };
    for (const [siteId, alarm] of wanted) await raiseOrUpdateAlarm(parts, alarm, raised.get(siteId));
    for (const siteId of raised.keys()) {
      if (!wanted.has(siteId)) await this.transactor.run((tx) => this.alarms.clear(tx, CODE, siteId));
    }
  }

  private async readWanted(): Promise<Map<string, NewAlarm>> {
    const { hits } = new PhpReports(await this.reports.readAll());
    if (hits.size === 0) return new Map();
    const sql = `SELECT id, name FROM site WHERE id = ANY ($1) AND state = 'active'`;
    const sites = await rowsOf<{ id: string; name: string }>(this.transactor.reader, sql, [[...hits.keys()]]);
    const sinceMs = this.clock.now().getTime() - RAISED_MS;
    return new Map(
      sites.flatMap(({ id, name }) => {
        const hit = hits.get(id)?.find(({ limit, at }) => limit in EFFECTS && at.getTime() > sinceMs);
        return hit === undefined ? [] : [[id, toAlarm(id, name, hit)]];
      }),
    );
  }
}

const toAlarm = (id: string, name: string, { limit, node }: LimitHitView): NewAlarm => ({
  code: CODE,
  severity: 'warning',
  subject: { type: 'site', id, name },
  message: `The site ${name} ${EFFECTS[limit] ?? ''} on ${node}.`,
  hint: "The site's page shows its limits. Find the cause, or raise the limit.",
});

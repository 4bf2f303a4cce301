import { Injectable } from '@nestjs/common';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { namesIn } from '../../platform/common/names-in.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';

const INTERVAL_MS = 60_000;
const CODE = 'site-php-version';
const SITES_WITHOUT_VERSION = `SELECT name FROM site
  WHERE state = 'active' AND php AND php_settings ->> 'version' IS NULL ORDER BY name`;

/** Raises an alarm while sites get different versions of PHP, because each app server uses its own newest one. */
@Injectable()
export class PhpVersionWatch extends BackgroundLoop {
  constructor(
    private readonly alarms: AlarmsService,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
  ) {
    super(INTERVAL_MS, INTERVAL_MS);
  }

  async work(): Promise<void> {
    const servers = (await this.reports.readAll()).filter(({ roles }) => roles.includes('app-server'));
    // An upgrade comes with reboots, during which the alarms must not end and return.
    const unknownIds = servers.some(({ report }) => report === null) ? servers.map(({ id }) => id) : [];
    await keepAlarms(
      { alarms: this.alarms, transactor: this.transactor },
      CODE,
      await this.readWanted(servers),
      unknownIds,
    );
  }

  private async readWanted(servers: readonly ReportingNode[]): Promise<NewAlarm[]> {
    const defaults = servers
      .flatMap(({ id, name, report }) =>
        (report?.php?.versions ?? []).slice(-1).map((version) => ({ id, name, version })),
      )
      .sort((one, other) => one.version.localeCompare(other.version, 'en', { numeric: true }));
    const [oldest] = defaults;
    const ahead = defaults.filter(({ version }) => version !== oldest?.version);
    if (oldest === undefined || ahead.length === 0) return [];
    const sites = await rowsOf<{ name: string }>(this.transactor.reader, SITES_WITHOUT_VERSION, []);
    if (sites.length === 0) return [];
    return ahead.map(({ id, name, version }) => ({
      code: CODE,
      severity: 'warning',
      subject: { type: 'node', id, name },
      message: `These sites run with PHP ${version} on ${name}, but with ${oldest.version} on ${oldest.name}: ${namesIn(sites)}.`,
      hint: `Install PHP ${version} on all app servers, or set --php-version for these sites.`,
    }));
  }
}

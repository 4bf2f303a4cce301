import { Injectable } from '@nestjs/common';
import { DatabaseMeasures } from '../../databases/status/database-measures.js';
import { findLagSeconds } from '../../databases/status/service-conditions.js';
import type { Family } from './exposition.js';
import { gauge } from './gauge.js';

/** Metrics for the database services and the databases of sites. */
@Injectable()
export class DatabaseFamilies {
  constructor(private readonly measures: DatabaseMeasures) {}

  async read(): Promise<Family[]> {
    const { services, databases } = await this.measures.read();
    return [
      gauge(
        'database_service_up',
        'Whether a node serves the database service. Absent if its state is unknown.',
        services.map(({ service, state, writer }) => [
          { database_service: service.name },
          state === 'unknown' ? null : Number(writer !== null),
        ]),
      ),
      gauge(
        'database_service_protected',
        'Whether a standby has every confirmed write of the database service.',
        services.map(({ service, writer }) => [
          { database_service: service.name },
          Number(writer?.server.isProtected ?? false),
        ]),
      ),
      gauge(
        'database_service_standby_lag_seconds',
        'Age of the oldest transaction that the standby has received but not applied. Absent if the lag is unknown.',
        services.map((one) => [{ database_service: one.service.name }, findLagSeconds(one)]),
      ),
      gauge(
        'database_service_standby_pending_transactions',
        'Transactions that the standby has received but not applied.',
        services.map(({ service, standby }) => [
          { database_service: service.name },
          standby?.pendingTransactions ?? null,
        ]),
      ),
      gauge(
        'site_database_delays_standby',
        "1 while the site's database holds up the standby of its service. Absent otherwise.",
        services.flatMap(({ standby }) =>
          standby?.busyWith ? [[{ site: standby.site ?? '', database: standby.busyWith }, 1] as const] : [],
        ),
      ),
      gauge(
        'database_service_free_bytes',
        'Free space on the writer of the database service.',
        services.map(({ service, writer }) => [{ database_service: service.name }, writer?.server.freeBytes ?? null]),
      ),
      gauge(
        'site_database_size_bytes',
        "Size of the site's database, as counted against its quota.",
        databases.map(({ site, name, sizeBytes }) => [{ site, database: name }, sizeBytes]),
      ),
      gauge(
        'site_database_quota_bytes',
        "Quota of the site's database. Absent if the database has no quota.",
        databases.map(({ site, name, quotaBytes }) => [{ site, database: name }, quotaBytes || null]),
      ),
    ];
  }
}

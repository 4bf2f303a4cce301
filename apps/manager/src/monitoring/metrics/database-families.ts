import { Injectable } from '@nestjs/common';
import { DatabaseMeasures } from '../../databases/status/database-measures.js';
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
        'Whether a node serves the database service.',
        services.map(({ service, writer }) => [{ database_service: service.name }, Number(writer !== null)]),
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

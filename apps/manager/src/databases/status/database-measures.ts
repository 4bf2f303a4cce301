import { Injectable } from '@nestjs/common';
import { Transactor } from '../../platform/database/transactor.js';
import { quotaBytesOf, readClaims } from '../model/claims.js';
import { type ServiceCondition, ServiceConditions } from './service-conditions.js';

export interface DatabaseMeasure {
  readonly siteId: string;
  readonly site: string;
  readonly name: string;
  /** Null if the service does not report it. */
  readonly sizeBytes: number | null;
  /** 0 means no limit. */
  readonly quotaBytes: number;
}

/** Provides the state of the services and the sizes of the databases, for alarms and metrics. */
@Injectable()
export class DatabaseMeasures {
  constructor(
    private readonly transactor: Transactor,
    private readonly conditions: ServiceConditions,
  ) {}

  /** Leaves out the databases of archived sites, and those that were removed. */
  async read(): Promise<{ readonly services: ServiceCondition[]; readonly databases: DatabaseMeasure[] }> {
    const services = await this.conditions.read();
    const claims = services.size === 0 ? [] : await readClaims(this.transactor.reader, 'database');
    return {
      services: [...services.values()],
      databases: claims.flatMap(({ siteId, site, siteState, serviceId, name, spec }) => {
        if (site === null || siteState === 'archived' || spec === null) return [];
        const sizeBytes = services.get(serviceId ?? '')?.sizes.get(name) ?? null;
        return { siteId, site, name, sizeBytes, quotaBytes: quotaBytesOf(spec) };
      }),
    };
  }
}

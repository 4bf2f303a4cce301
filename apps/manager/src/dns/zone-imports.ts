import { Injectable } from '@nestjs/common';
import { DnsFault, isInZone } from '#libs/dns';
import { DomainError } from '#libs/errors';
import type { Change } from '../changes/change.js';
import type { Actor } from '../platform/actor/actor.js';
import { Transactor } from '../platform/database/transactor.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import { readDnsService } from './dns-service.entity.js';
import { DnsZones } from './dns-zones.service.js';
import { readZonesOfSites } from './dns-zone.js';
import { assertDomainIsFree } from './zone-claims.js';
import { readSkippingFaults } from './zone-files.js';

const NAME_MAX_LENGTH = 63;

/** Plans the zones for zone files from another panel's backup. Faulty lines, and zones that cannot be added, become notes. */
@Injectable()
export class ZoneImports {
  constructor(
    private readonly zones: DnsZones,
    private readonly transactor: Transactor,
  ) {}

  async plan(
    actor: Actor,
    siteId: string,
    files: readonly { readonly domain: string; readonly text: string }[],
  ): Promise<{ readonly changes: Change<unknown>[]; readonly notes: string[]; readonly addedDomains: string[] }> {
    const { reader } = this.transactor;
    const planned = { changes: [] as Change<unknown>[], notes: [] as string[], addedDomains: [] as string[] };
    if (files.length === 0) return planned;
    if ((await readDnsService(reader)) === undefined)
      return { ...planned, notes: ['The DNS zones were skipped, because the cluster has no DNS service.'] };
    const site = await reader.findOneByOrFail(SiteEntity, { id: siteId });
    const present = await readZonesOfSites(reader, [siteId]);
    for (const { domain, text } of files) {
      // The owner may have edited the zone since the first import.
      if (present.some(({ spec }) => spec.domain === domain)) {
        planned.notes.push(`The zone ${domain} exists already, and keeps its records.`);
        continue;
      }
      try {
        const parent = files.find((other) => other.domain !== domain && isInZone(domain, other.domain));
        if (parent !== undefined) throw new DnsFault(`its records belong in the zone ${parent.domain}`);
        await assertDomainIsFree(reader, domain, site);
        const name = domain.slice(0, NAME_MAX_LENGTH).replace(/[._-]+$/, '');
        const { records, remarks } = readSkippingFaults(text, domain);
        const spec = { domain, records };
        planned.changes.push(this.zones.creation(actor, { site: siteId, name, spec }, { dryRun: false }));
        planned.addedDomains.push(domain);
        planned.notes.push(...remarks.map((remark) => `The zone ${domain}: ${remark}`));
      } catch (error) {
        if (!(error instanceof DnsFault || error instanceof DomainError)) throw error;
        planned.notes.push(`The zone ${domain} was skipped: ${error.message}`);
      }
    }
    return planned;
  }
}

import { isIP } from 'node:net';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DNS_PORT, type DnsSection, type DocumentSections, type ServedZone } from '#libs/contracts';
import type { SectionContext } from '../fleet/machine-documents/cluster-view.js';
import type { PlannedStep, SectionSteps } from '../fleet/machine-documents/section-steps.js';
import type { DocumentSite } from '../sites/documents/hosting-sections.js';
import { SiteSnapshots } from '../sites/documents/site-snapshots.js';
import { type DnsServiceSpec, readDnsService } from './dns-service.entity.js';
import { findObstacle, readZonesOfSites, toServedZone } from './dns-zone.js';

/** Builds the section `dns` for the nodes with that role. */
@Injectable()
export class DnsSections {
  /** A site is a new object after every change of the site, of its objects, or of the DNS or mail service. */
  private readonly zonesBySite = new WeakMap<DocumentSite, readonly ServedZone[]>();

  constructor(private readonly snapshots: SiteSnapshots) {}

  async read(tx: EntityManager, { machines }: SectionContext): Promise<Map<string, DocumentSections>> {
    const nodes = machines.filter(({ roles }) => roles.includes('dns'));
    if (nodes.length === 0) return new Map();
    // The sites are read first. If a change commits in between, its sites are new objects for the next read.
    const sites = await this.snapshots.read(tx);
    const service = await readDnsService(tx);
    if (service === undefined) return new Map();
    const changed = sites.filter((site) => !this.zonesBySite.has(site));
    const rows =
      changed.length === 0
        ? []
        : await readZonesOfSites(
            tx,
            changed.map(({ id }) => id),
          );
    const bySiteId = Map.groupBy(rows, ({ siteId }) => siteId);
    for (const site of changed) {
      const own = bySiteId.get(site.id) ?? [];
      const served = own.filter((zone) => findObstacle(zone, own) === null);
      this.zonesBySite.set(
        site,
        served.map((zone) => toServedZone(zone, service.spec)),
      );
    }
    const dns = {
      zones: sites.flatMap((site) => this.zonesBySite.get(site) ?? []),
      transfers: toTransfers(service.spec),
    };
    return new Map(
      nodes.map(({ id, addresses: own }) => {
        const addresses = [...new Set([...service.spec.addresses, ...own.map(({ address }) => address)])];
        return [id, { dns: { ...dns, addresses } }];
      }),
    );
  }
}

/** Reads `ADDRESS` or `ADDRESS@PORT`. */
export function parseSecondary(text: string): { address: string; port: number } | null {
  const [, address = '', digits] = /^([\da-f.:]+)(?:@(\d{1,5}))?$/i.exec(text) ?? [];
  const port = Number(digits ?? DNS_PORT);
  return isIP(address) === 0 || port < 1 || port > 65_535 ? null : { address, port };
}

function toTransfers({ secondaries, keyName, keySecret }: DnsServiceSpec): DnsSection['transfers'] {
  if (secondaries.length === 0) return null;
  return { secondaries: secondaries.flatMap((text) => parseSecondary(text) ?? []), keyName, secret: keySecret };
}

function listSteps(before: DnsSection | undefined, after: DnsSection | undefined): PlannedStep[] {
  if (after === undefined)
    return before === undefined ? [] : [{ command: 'stop the name server', reason: 'the node no longer serves DNS' }];
  if (before === undefined) return [{ command: 'start the name server', reason: 'the node has the role dns' }];
  const serials = new Map(before.zones.map(({ domain, serial }) => [domain, serial]));
  const changed = after.zones.filter(({ domain, serial }) => serials.get(domain) !== serial);
  for (const { domain } of after.zones) serials.delete(domain);
  return [
    ...changed.map(({ domain }) => ({
      command: `load the zone ${domain}`,
      reason: 'the zone or its site has changed',
    })),
    ...[...serials.keys()].map((domain) => ({ command: `remove the zone ${domain}`, reason: 'no site has it' })),
  ];
}

export const DNS_STEPS: SectionSteps = { dns: listSteps };

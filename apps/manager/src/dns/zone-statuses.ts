import { Injectable } from '@nestjs/common';
import { DNS_PORT } from '#libs/contracts';
import { deriveRecords, describeSigningKey } from '#libs/dns';
import { ObservationsService } from '../fleet/observations/observations.js';
import { Transactor } from '../platform/database/transactor.js';
import { servicesAt } from '../sites/core/site-services.js';
import { DNS_PROTOCOLS } from './dns-balancing.js';
import { readDnsService } from './dns-service.entity.js';
import type { DnsSecondaryView, DnsZoneStatusView } from './dns-zone.dto.js';
import { type DnsZone, findObstacle, type PlacedZone, readZonesOfSites, toZoneContext } from './dns-zone.js';
import { judgeZone, NameServers } from './name-servers.js';
import { describeCopy, isLasting, SecondaryChecks } from './secondary-checks.js';
import type { ServerCondition } from '../fleet/node-reports/combine-conditions.js';
import { readDirectAddresses } from '../load-balancing/addresses/read-addresses.js';
import { balances } from '../fleet/machine-documents/virtual-service-key.js';
import { wordCondition } from '../platform/actor/audience.js';

/** Reads whether resolvers get answers for a zone, and what its owner must enter at the registrar. */
@Injectable()
export class ZoneStatuses {
  constructor(
    private readonly transactor: Transactor,
    private readonly nameServers: NameServers,
    private readonly secondaries: SecondaryChecks,
    private readonly observations: ObservationsService,
  ) {}

  async read(zones: readonly DnsZone[]): Promise<(zone: DnsZone) => DnsZoneStatusView> {
    const { reader } = this.transactor;
    const service = (await readDnsService(reader))?.spec;
    const placed = await readZonesOfSites(
      reader,
      zones.map(({ siteId }) => siteId),
    );
    const servers = await this.nameServers.read();
    const unreachable = await this.findUnreachableAddress(service?.addresses ?? []);
    return ({ id, spec: { domain, records, dnssec, signingKey } }) => {
      const zone = placed.find((one) => one.id === id);
      const base = {
        nameServers: [...(service?.nameServers ?? [])],
        signingKey: dnssec && signingKey !== null ? describeSigningKey(domain, signingKey.publicKey) : null,
        derivedRecords: [],
        secondaries: [],
      };
      if (service === undefined) return { ...base, state: 'down', reason: 'The cluster has no DNS service.' };
      // This is the view of a dry run, or of a zone that was just deleted.
      if (zone === undefined) return { ...base, state: 'unknown', reason: 'The zone does not exist at the moment.' };
      const obstacle = findObstacle(zone, placed);
      const secondaries = obstacle === null ? service.secondaries : [];
      const ofNodes: ServerCondition =
        obstacle === null
          ? this.addSecondaryFault(wordCondition(judgeZone(servers, zone), 'zone'), id, secondaries)
          : { state: 'down', reason: obstacle };
      return {
        ...base,
        ...(unreachable === null || ofNodes.state === 'down'
          ? ofNodes
          : wordCondition<ServerCondition>({ state: 'down', reason: unreachable }, 'zone')),
        derivedRecords: deriveRecords(toZoneContext(domain, zone, service), records),
        secondaries: secondaries.map((address) => this.showSecondary(address, zone)),
      };
    };
  }

  /** Being behind is normal just after a change. Any other fault of a secondary counts at once. */
  private addSecondaryFault(ofNodes: ServerCondition, zoneId: string, secondaries: readonly string[]): ServerCondition {
    const faulty = secondaries
      .flatMap((secondary) => this.secondaries.find(secondary, zoneId) ?? [])
      .find((copy) => (copy.state === 'behind' ? isLasting(copy) : copy.state !== 'current'));
    return ofNodes.state !== 'up' || faulty === undefined
      ? ofNodes
      : { state: 'degraded', reason: describeCopy(faulty) };
  }

  private showSecondary(address: string, { id, serial }: PlacedZone): DnsSecondaryView {
    const copy = this.secondaries.find(address, id);
    if (copy === undefined || (copy.state === 'current' && copy.ownSerial !== serial))
      return {
        address,
        state: 'unknown',
        reason: 'It has not been checked since the latest change.',
        serial: null,
        checkedAt: null,
      };
    const checkedAt = new Date(copy.checkedAtMs);
    return { address, state: copy.state, reason: describeCopy(copy), serial: copy.serial, checkedAt };
  }

  private async findUnreachableAddress(addresses: readonly string[]): Promise<string | null> {
    const direct = await readDirectAddresses(this.transactor.reader, 'dns');
    for (const address of addresses.filter((one) => !direct.has(one))) {
      const present = (await servicesAt(this.transactor.reader, [address])).filter(({ isEnabled }) => isEnabled);
      for (const protocol of DNS_PROTOCOLS) {
        const service = present.find((one) => balances(one, DNS_PORT, protocol));
        if (service === undefined)
          return `No enabled virtual service balances ${protocol.toUpperCase()} port ${DNS_PORT} of ${address}.`;
        const { state, reason } = await this.observations.virtualService(service.id);
        if (state === 'down') return `The virtual service ${service.name} is down. ${reason}`;
      }
    }
    return null;
  }
}

import { promises as dns } from 'node:dns';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import {
  checkDelegation,
  computeDelegationSigner,
  createSigningKey,
  type Delegation,
  readAbsoluteName,
  readTypedRecord,
  renderZoneFile,
  withoutDerived,
  type ZoneContext,
  ZoneRecords,
} from '#libs/dns';
import { ASK_PROVIDER, DomainError } from '#libs/errors';
import type { Change, ChangeTerms } from '../changes/change.js';
import type { NewObject } from '../changes/kinds/kind-bodies.js';
import { KindServices } from '../changes/kinds/kind-services.js';
import type { Actor } from '../platform/actor/actor.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import { type FormerObject, SiteObjects } from '../sites/objects/site-objects.js';
import { SiteEntity } from '../sites/model/site.entity.js';
import { readField } from './dns-input.js';
import { type DnsServiceSpec, readDnsService } from './dns-service.entity.js';
import { dnsZoneApi, type DnsZoneStatusView, type WrittenZone } from './dns-zone.dto.js';
import { type DnsZone, type DnsZoneSpec, readZonesOfSites, toServedZone, toZoneContext } from './dns-zone.js';
import { assertDomainIsFree, assertMayOwnZone } from './zone-claims.js';
import { type ImportedRecords, readZoneFileField } from './zone-files.js';
import { ZoneStatuses } from './zone-statuses.js';
import { readAddressBook } from '../load-balancing/addresses/address-book.js';

/** Manages the DNS zones of sites. */
@Injectable()
export class DnsZones extends SiteObjects<DnsZone> {
  /** What the response to a change must say about its zone file, by the row that the change saves. */
  private readonly remarks = new WeakMap<DnsZone, readonly string[]>();

  constructor(
    services: KindServices,
    private readonly statuses: ZoneStatuses,
  ) {
    super(services, dnsZoneApi);
  }

  override async views(zones: readonly DnsZone[]): Promise<object[]> {
    const views = await super.views(zones);
    return zones.map(({ spec: { domain, records, dnssec } }, index) => ({
      ...views[index],
      spec: { domain, records, dnssec },
    }));
  }

  override hint(zone: DnsZone): string | null {
    const { dnssec, signingKey } = zone.spec;
    const ofKey = 'DNSSEC is off. If the registrar still has the DS record, many visitors cannot resolve the domain.';
    const sentences = [...(this.remarks.get(zone) ?? []), ...(dnssec || signingKey === null ? [] : [ofKey])];
    return sentences.length === 0 ? null : sentences.join(' ');
  }

  override creation(actor: Actor, input: NewObject, terms: ChangeTerms, id?: string): Change<DnsZone> {
    const change = super.creation(actor, input, terms, id);
    const work: typeof change.work = async (tx) => {
      const changed = await change.work(tx);
      await assertMayOwnZone(tx, actor, changed.object.spec.domain);
      return changed;
    };
    return { ...change, work };
  }

  override async addAgain(tx: EntityManager, actor: Actor, former: FormerObject): Promise<void> {
    const { domain } = former.spec as DnsZoneSpec;
    await assertDomainIsFree(tx, domain, await tx.findOneByOrFail(SiteEntity, { id: former.siteId }));
    await requireService(tx);
    await assertMayOwnZone(tx, actor, domain);
    await super.addAgain(tx, actor, former);
  }

  async exportFile(id: string): Promise<string> {
    const { reader } = this.services.transactor;
    const { siteId, spec } = await this.get(id);
    const zone = (await readZonesOfSites(reader, [siteId])).find((one) => one.id === id);
    if (zone === undefined) throw new DomainError('not-found', `There is no DNS zone ${id}.`);
    return renderZoneFile(spec.domain, toServedZone({ ...zone, runtime: {} }, await requireService(reader)).records);
  }

  /** Asks the resolvers of the manager's host what the public DNS says about the zone. */
  async checkDelegation(id: string): Promise<Delegation> {
    const { domain, dnssec, signingKey } = (await this.get(id)).spec;
    const { nameServers } = await requireService(this.services.transactor.reader);
    const signer = dnssec && signingKey !== null ? computeDelegationSigner(domain, signingKey.publicKey) : null;
    return checkDelegation({ zone: domain, nameServers, signer }, dns.getServers());
  }

  protected override async completeSpec(
    tx: EntityManager,
    input: object,
    present: DnsZone | null,
    row: DnsZone,
  ): Promise<DnsZoneSpec> {
    const written: WrittenZone = input;
    const service = await requireService(tx);
    const site = await tx.findOneByOrFail(SiteEntity, { id: row.siteId });
    const domain = readField('/spec/domain', () =>
      readAbsoluteName(written.domain ?? present?.spec.domain ?? row.name),
    );
    if (present === null) await assertDomainIsFree(tx, domain, site);
    else if (domain !== present.spec.domain)
      throw invalidInput([{ pointer: '/spec/domain', message: 'cannot be changed; add another zone instead' }]);
    const place = { domains: site.domains, virtualIp: site.virtualIp, book: await readAddressBook(tx) };
    const imported = readRecords(written, toZoneContext(domain, place, service));
    this.remarks.set(row, imported?.remarks ?? []);
    const records = imported?.records ?? present?.spec.records ?? [];
    const dnssec = written.dnssec ?? present?.spec.dnssec ?? false;
    return {
      domain,
      records,
      dnssec,
      signingKey: present?.spec.signingKey ?? (dnssec ? await this.createKey() : null),
    };
  }

  protected override readStatuses(zones: readonly DnsZone[]): Promise<(zone: DnsZone) => DnsZoneStatusView> {
    return this.statuses.read(zones);
  }

  private async createKey(): Promise<DnsZoneSpec['signingKey']> {
    const { privateKeyPem, publicKey } = createSigningKey();
    return { privateKeyPem: await this.services.encryptSecret(privateKeyPem), publicKey };
  }
}

async function requireService(tx: EntityManager): Promise<DnsServiceSpec> {
  const service = await readDnsService(tx);
  if (service !== undefined) return service.spec;
  throw new DomainError('conflict', 'The cluster has no DNS service.', {
    hint: 'An operator can add one under DNS → Name servers, or with "directorate dns services add".',
    forOwner: `DNS zones are not available yet. ${ASK_PROVIDER}`,
  });
}

/** Returns null if the request leaves the records as they are. */
function readRecords(
  { records, zoneFile, skipFaultyLines }: WrittenZone,
  context: ZoneContext,
): ImportedRecords | null {
  const { zone } = context;
  if (zoneFile !== undefined && records !== undefined)
    throw invalidInput([{ pointer: '/spec/zoneFile', message: 'cannot be combined with records' }]);
  if (zoneFile !== undefined) {
    const imported = readZoneFileField(zoneFile, zone, skipFaultyLines === true);
    return { ...imported, records: withoutDerived(context, imported.records) };
  }
  if (records === undefined) return null;
  const checked = new ZoneRecords(zone);
  for (const [index, record] of records.entries())
    readField(`/spec/records/${index}`, () => checked.add(readTypedRecord(record, zone)));
  return { records: readField('/spec/records', () => checked.finish()), remarks: [] };
}

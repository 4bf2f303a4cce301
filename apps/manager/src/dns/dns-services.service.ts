import { isIP } from 'node:net';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { z } from 'zod';
import { DNS_SECONDARIES_MAX, dnsKeyName, line } from '#libs/contracts';
import { DnsFault, readAbsoluteName } from '#libs/dns';
import { canonicalAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { kindOf } from '#libs/kinds';
import type { Change, ChangeTerms } from '../changes/change.js';
import { fieldSchemas } from '../changes/kinds/field-schemas.js';
import type { KindApi } from '../changes/kinds/kind-api.js';
import { kindBodies, type NewObject, type ObjectPatch } from '../changes/kinds/kind-bodies.js';
import { KindObjects } from '../changes/kinds/kind-objects.js';
import { KindServices } from '../changes/kinds/kind-services.js';
import { AddressesService } from '../load-balancing/addresses/addresses.service.js';
import { assertNodeAddressIsDefault } from '../load-balancing/addresses/node-addresses.js';
import { readNodeAddresses } from '../load-balancing/addresses/read-addresses.js';
import type { Actor } from '../platform/actor/actor.js';
import type { Precondition } from '../platform/http/headers/etag.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import { SiteObjectEntity } from '../sites/model/site-object.entity.js';
import { DnsBalancing } from './dns-balancing.js';
import { readField } from './dns-input.js';
import { parseSecondary } from './dns-sections.js';
import { DnsServiceEntity, type DnsServiceSpec, readDnsService } from './dns-service.entity.js';
import { readAddressBook } from '../load-balancing/addresses/address-book.js';
import { listNameServerAddresses } from './dns-zone.js';
import { DnsAvailability } from './dns-availability.js';
import { DnsServiceStatusView } from './dns-service.dto.js';

const ADDRESSES_MAX = 4;
const NAME_SERVERS_MAX = 13;

const kind = kindOf('dns-service');
const secondary = line(60).refine((text) => parseSecondary(text) !== null, 'must be ADDRESS or ADDRESS@PORT');
const rules = {
  addresses: z.array(line(45)).max(ADDRESSES_MAX),
  nameServers: z.array(line(254)).min(1).max(NAME_SERVERS_MAX),
  contact: line(200).regex(/^\w[\w.-]{0,62}@[^@]+$/, 'must be a mail address'),
  secondaries: z.array(secondary).max(DNS_SECONDARIES_MAX),
  keyName: dnsKeyName,
  keySecret: z.base64('must be base64, as from "openssl rand -base64 32"').min(24).max(200).nullable(),
};

export const dnsServiceApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { ...fieldSchemas(kind, rules), status: DnsServiceStatusView }),
  refusals: ['conflict'],
  summaries: { create: 'Makes the nodes with the role dns answer for the zones of sites, and balances their port 53.' },
};

/** Manages the settings that all zones share. A cluster has at most one DNS service. */
@Injectable()
export class DnsServices extends KindObjects<DnsServiceEntity, Partial<DnsServiceSpec>> {
  constructor(
    services: KindServices,
    private readonly balancing: DnsBalancing,
    private readonly availability: DnsAvailability,
    private readonly addresses: AddressesService,
  ) {
    super(services, dnsServiceApi, { entity: DnsServiceEntity, lock: 'hosting' });
  }

  override async views(rows: readonly DnsServiceEntity[]): Promise<object[]> {
    const views = await super.views(rows);
    const availabilities = await Promise.all(rows.map((row) => this.availability.read(row)));
    return views.map((view, index) => ({ ...view, status: { availability: availabilities[index] } }));
  }

  override async hint({ spec }: DnsServiceEntity): Promise<string> {
    const glue = listNameServerAddresses(spec, await readAddressBook(this.services.transactor.reader)).join(', ');
    return `At least one node needs the role dns and the package knot. Glue records must point to ${glue}.`;
  }

  override creation(actor: Actor, input: NewObject, terms: ChangeTerms, id?: string): Change<DnsServiceEntity> {
    return this.withBalancing(super.creation(actor, input, terms, id), terms);
  }

  override modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<DnsServiceEntity> {
    return this.withBalancing(super.modification(actor, id, input, precondition, terms), terms);
  }

  override removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<DnsServiceEntity> {
    return this.withBalancing(super.removal(actor, id, precondition, terms), terms);
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: Partial<DnsServiceSpec>,
    present: DnsServiceEntity | null,
    row: DnsServiceEntity,
  ): Promise<DnsServiceSpec> {
    await this.assertIsOnlyOne(tx, present);
    const spec = await super.completeSpec(tx, written, present, row);
    if (spec.secondaries.length > 0 && spec.keySecret === '')
      throw invalidInput([{ pointer: '/spec/keySecret', message: 'is needed, because there are secondaries' }]);
    const addresses =
      spec.addresses.length === 0 ? await readDefaultAddresses(tx) : [...new Set(spec.addresses.map(canonicalAddress))];
    const [user = '', host = ''] = spec.contact.split('@');
    return {
      ...spec,
      addresses,
      nameServers: readField('/spec/nameServers', () => [...new Set(spec.nameServers.map(readHostName))]),
      contact: `${user}@${readField('/spec/contact', () => readHostName(host))}`,
    };
  }

  protected override async assertUnused(tx: EntityManager, { id }: DnsServiceEntity): Promise<void> {
    const count = await tx.countBy(SiteObjectEntity, { kind: 'dns-zone' });
    if (count === 0 || (await this.readWhere(tx, 't.id <> $1', [id])).length > 0) return;
    throw new DomainError('conflict', `The DNS service still has ${count} ${count === 1 ? 'zone' : 'zones'}.`, {
      hint: 'Delete the zones first, and purge the deleted sites that have zones.',
    });
  }

  private withBalancing(change: Change<DnsServiceEntity>, terms: ChangeTerms): Change<DnsServiceEntity> {
    const work: typeof change.work = async (tx) => {
      const changed = await change.work(tx);
      for (const address of (await readDnsService(tx))?.spec.addresses ?? [])
        await this.addresses.addIfNew(tx, change.actor, address, '/spec/addresses');
      await this.balancing.provide(tx, change.actor, terms);
      return changed;
    };
    return { ...change, work };
  }
}

async function readDefaultAddresses(tx: EntityManager): Promise<string[]> {
  await assertNodeAddressIsDefault(tx, '/spec/addresses', 'Give a virtual IP, such as the one of the sites.');
  const addresses = (await readNodeAddresses(tx)).map(({ address }) => address);
  if (addresses.length > 0) return addresses.slice(0, ADDRESSES_MAX);
  throw invalidInput([{ pointer: '/spec/addresses', message: 'is required, because the cluster has no node address' }]);
}

function readHostName(text: string): string {
  const name = readAbsoluteName(text);
  if (!name.includes('.') || name.startsWith('*') || isIP(name) !== 0)
    throw new DnsFault(`${text} is not a full host name`);
  return name;
}

import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { SMS_PORTS } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import { PAIRING_TAG } from '../load-balancing/services/node-address-rules.js';
import { ChangesService } from '../changes/changes.service.js';
import { readDnsService } from '../dns/dns-service.entity.js';
import { DnsServices } from '../dns/dns-services.service.js';
import { ManagerEndpointsService } from '../fleet/cluster/manager-endpoints.js';
import { readCluster } from '../fleet/cluster/read-cluster.js';
import { MachineDirectory } from '../fleet/machines/machine-directory.js';
import { AddressEntity } from '../load-balancing/addresses/address.entity.js';
import { AddressesService } from '../load-balancing/addresses/addresses.service.js';
import { readNodeAddresses } from '../load-balancing/addresses/read-addresses.js';
import { RealServersService } from '../load-balancing/services/real-servers/real-servers.service.js';
import { settingsOf } from '../load-balancing/services/real-servers/server-rows.js';
import type { CreateVirtualService } from '../load-balancing/services/virtual-service.dto.js';
import { VirtualServicesService } from '../load-balancing/services/virtual-services.service.js';
import { MailServices } from '../mail/service/mail-services.service.js';
import type { Actor } from '../platform/actor/actor.js';
import { Transactor } from '../platform/database/transactor.js';
import { freeName, servicesAt, SiteServices } from '../sites/core/site-services.js';
import { SitesService } from '../sites/core/sites.service.js';
import { PANEL_TAG } from '../load-balancing/services/panel-service.js';
import type { AddressAction } from './rules/verdict.js';
import { balances } from '../fleet/machine-documents/virtual-service-key.js';

const ANY = { kind: 'any' } as const;
const TERMS = { dryRun: false } as const;

/** Carries out the actions of a run that change where clients are served. */
@Injectable()
export class AddressActions {
  constructor(
    private readonly addresses: AddressesService,
    private readonly services: VirtualServicesService,
    private readonly servers: RealServersService,
    private readonly siteServices: SiteServices,
    private readonly sites: SitesService,
    private readonly dns: DnsServices,
    private readonly mail: MailServices,
    private readonly machines: MachineDirectory,
    private readonly endpoints: ManagerEndpointsService,
    private readonly changes: ChangesService,
    private readonly transactor: Transactor,
  ) {}

  async carryOut(actor: Actor, action: AddressAction): Promise<unknown> {
    switch (action.kind) {
      case 'add-detour':
        return this.addDetour(actor, action);
      case 'remove-service':
        return this.changes.apply(this.services.removal(actor, action.serviceId, ANY, TERMS));
      case 'copy-server': {
        const { server, address } = action;
        const spec = { ...settingsOf({ forwardingMethod: 'direct-routing' }, server), address, port: server.port };
        return this.servers.add(actor, server.virtualServiceId, { tags: server.tags, spec }, TERMS);
      }
      case 'remove-server':
        return this.servers.remove(actor, action.server.virtualServiceId, action.server.id, ANY, TERMS);
      case 'offer-services':
        return this.offerServices(actor, action.addresses);
      case 'add-panel-service':
        return this.addPanelService(actor, action.address, action.managerAddress);
      case 'move-sites':
        for (const id of action.siteIds)
          await this.sites.patch(actor, id, { spec: { virtualIp: action.address } }, ANY, TERMS);
        return null;
      case 'move-dns':
        return this.changeDnsAddresses(actor, (present) =>
          present.map((one) => (one === action.from ? action.to : one)),
        );
      case 'move-mail':
        return this.changes.apply(
          this.mail.modification(
            actor,
            action.serviceId,
            { spec: { address: action.address, publicAddress: '' } },
            ANY,
            TERMS,
          ),
        );
    }
  }

  /** The service has no health check, because a check of the node's own address would itself be balanced. */
  private addDetour(actor: Actor, { address, port, target }: AddressAction & { kind: 'add-detour' }): Promise<unknown> {
    return this.addService(actor, `pairing-${port}`, address, {
      tags: [PAIRING_TAG],
      spec: { address, protocol: 'tcp', port, persistence: null, health: { checks: [] } },
      realServers: [address, target].map((one) => ({ spec: { address: one, forwardingMethod: 'masquerading' } })),
    });
  }

  /** The only real server is the address that moves with the manager, so the standby never counts as a failed server. */
  private async addPanelService(actor: Actor, address: string, managerAddress: string): Promise<unknown> {
    const { apiPort: port } = this.endpoints.listEndpoints(await readCluster(this.transactor.reader));
    return this.addService(actor, 'panel', address, {
      tags: [PANEL_TAG],
      spec: { address, protocol: 'tcp', port, health: { checks: [{ kind: 'https', target: '/livez' }] } },
      realServers: [{ spec: { address: managerAddress, forwardingMethod: 'direct-routing', checkPath: null } }],
    });
  }

  private async addService(
    actor: Actor,
    stem: string,
    address: string,
    service: Omit<CreateVirtualService, 'name'>,
  ): Promise<unknown> {
    const name = await freeName(this.transactor.reader, stem, address);
    return this.changes.apply(this.services.creation(actor, { ...service, name }, TERMS));
  }

  /** Adds what is missing. The services for uploads follow the sites, and copy the real servers of the web service. */
  private async offerServices(actor: Actor, addresses: readonly string[]): Promise<void> {
    const ipv4 = addresses.find((one) => familyOf(one) === 'ipv4');
    for (const address of addresses) {
      await this.changes.apply({
        actor,
        ...TERMS,
        action: 'high-availability.offer',
        title: `Offer the sites at ${address}`,
        work: async (tx) => {
          const object = await this.ensureAddress(tx, actor, address, address === ipv4 ? undefined : ipv4);
          await this.siteServices.provide(tx, actor, TERMS, [{ virtualIp: address, needsTls: true }]);
          return {
            subject: { type: 'address', id: object.id, name: address },
            before: null,
            after: { address },
            object,
          };
        },
      });
      await this.offerSms(actor, address);
    }
    const own = new Set((await readNodeAddresses(this.transactor.reader)).map(({ address }) => address));
    await this.changeDnsAddresses(actor, (present) => {
      const families = present.filter((one) => own.has(one)).map(familyOf);
      return [...present, ...addresses.filter((one) => families.includes(familyOf(one)))];
    });
  }

  private async ensureAddress(
    tx: EntityManager,
    actor: Actor,
    address: string,
    pairedWith: string | undefined,
  ): Promise<AddressEntity> {
    const spec = pairedWith === undefined ? { address } : { address, pairedWith };
    const present = await tx.findOneBy(AddressEntity, { address });
    if (present === null) return this.addresses.add(tx, spec, [], '/spec');
    if (pairedWith === undefined || pairedWith === present.pairedWith) return present;
    const pairing = this.addresses.modification(actor, present.id, { spec: { pairedWith } }, ANY, TERMS);
    return (await pairing.work(tx)).object;
  }

  /** Every port is checked at the HTTP listener, because the listeners for TLS are open only with a certificate. */
  private async offerSms(actor: Actor, address: string): Promise<void> {
    const { reader } = this.transactor;
    const gateways = (await this.machines.list(reader)).filter(({ roles }) => roles.includes('sms'));
    const present = await servicesAt(reader, [address]);
    const ports = Object.values(SMS_PORTS).filter((port) => !present.some((service) => balances(service, port)));
    if (gateways.length === 0 || ports.length === 0) return;
    await this.addService(actor, 'sms', address, {
      spec: {
        kind: 'ports',
        addresses: [address],
        ports: ports.map((port) => `tcp/${port}`),
        health: { checks: [{ kind: 'http', port: SMS_PORTS.http, target: '/health' }] },
      },
      realServers: gateways.map(({ id }) => ({ spec: { nodeId: id } })),
    });
  }

  private async changeDnsAddresses(actor: Actor, change: (present: readonly string[]) => string[]): Promise<void> {
    const service = await readDnsService(this.transactor.reader);
    if (service === undefined) return;
    const addresses = [...new Set(change(service.spec.addresses))];
    if (addresses.join() !== service.spec.addresses.join())
      await this.changes.apply(this.dns.modification(actor, service.id, { spec: { addresses } }, ANY, TERMS));
  }
}

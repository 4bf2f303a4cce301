import { Injectable } from '@nestjs/common';
import { type EntityManager, In, Not } from 'typeorm';
import { familyOf, unusableBecause } from '#libs/domain';
import type { ChangeTerms } from '../../changes/change.js';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { ObservationsService } from '../../fleet/observations/observations.js';
import { type AddressBook, readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { readDirectAddresses } from '../../load-balancing/addresses/read-addresses.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SiteEntity } from '../model/site.entity.js';
import { servicesAt, SiteServices } from './site-services.js';
import { balances } from '../../fleet/machine-documents/virtual-service-key.js';

const isUsableIpv6 = (address: string): boolean => familyOf(address) === 'ipv6' && unusableBecause(address) === null;

/** Serves sites at both addresses of a pair of IPv4 and IPv6, and notices when one of them does not work. */
@Injectable()
export class AddressPairs {
  constructor(
    private readonly services: SiteServices,
    private readonly machines: MachineDirectory,
    private readonly observations: ObservationsService,
    private readonly transactor: Transactor,
  ) {}

  /** Gives existing sites their virtual services in the same change that publishes their new address. */
  async provideServices(tx: EntityManager, actor: Actor, terms: ChangeTerms, address: string): Promise<void> {
    const pair = (await readAddressBook(tx)).listPair(address);
    const servers = (await this.machines.list(tx)).filter(({ roles }) => roles.includes('app-server'));
    if (pair.length > 1 && servers.length > 0 && !servers.some(({ addresses }) => addresses.some(isUsableIpv6))) {
      const message = 'needs an app server with an IPv6 address of its own';
      throw invalidInput([{ pointer: '/spec/pairedWith', message }]);
    }
    const hasSites = await tx.existsBy(SiteEntity, { virtualIp: In(pair), state: Not('archived') });
    await this.services.provide(tx, actor, terms, hasSites ? [{ virtualIp: address, needsTls: true }] : []);
  }

  /** Returns the faults of pairs by virtual IP. People rarely notice them, because browsers try the other address. */
  async findFaults(
    sites: readonly Pick<SiteEntity, 'virtualIp'>[],
    book: AddressBook,
    nodes: readonly ReportingNode[],
  ): Promise<Map<string, string>> {
    const faults = new Map<string, string>();
    for (const virtualIp of new Set(sites.map((site) => site.virtualIp))) {
      const pair = book.listPair(virtualIp);
      if (pair.length === 1) continue;
      for (const address of pair) {
        const fault = await this.findFault(address, nodes);
        if (fault !== null) faults.set(virtualIp, `Not served at ${address}: ${fault}`);
      }
    }
    return faults;
  }

  private async findFault(address: string, nodes: readonly ReportingNode[]): Promise<string | null> {
    const { reader } = this.transactor;
    const service = (await servicesAt(reader, [address])).find((one) => one.isEnabled && balances(one, 80));
    if (service !== undefined) {
      const { state } = await this.observations.virtualService(service.id);
      return state === 'down' ? `the virtual service ${service.name} is down.` : null;
    }
    const ownerId = (await readDirectAddresses(reader, 'app-server')).get(address);
    const owner = nodes.find(({ id }) => id === ownerId);
    if (owner === undefined) return 'no enabled virtual service balances port 80.';
    const isLost = owner.report?.addresses.every((one) => one.address !== address) === true;
    return isLost ? `${owner.name} no longer has this address.` : null;
  }
}

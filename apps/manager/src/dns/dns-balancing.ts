import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DNS_HEALTH, DNS_PORT } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import type { ChangeTerms } from '../changes/change.js';
import { chooseMethod, MachineDirectory } from '../fleet/machines/machine-directory.js';
import { readAddresses, readDirectAddresses } from '../load-balancing/addresses/read-addresses.js';
import { RealServersService } from '../load-balancing/services/real-servers/real-servers.service.js';
import { VirtualServiceRepository } from '../load-balancing/services/virtual-service.repository.js';
import { VirtualServicesService } from '../load-balancing/services/virtual-services.service.js';
import type { Actor } from '../platform/actor/actor.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { freeName, servicesAt } from '../sites/core/site-services.js';
import { readDnsService } from './dns-service.entity.js';
import { balances } from '../fleet/machine-documents/virtual-service-key.js';

/** The real servers of a virtual service with this tag follow the role `dns`. */
const TAG = 'for:dns';
const ANY_REVISION = { kind: 'any' } as const;
export const DNS_PROTOCOLS = ['udp', 'tcp'] as const;

/** A change of one real server, or the removal of a service. */
type Adjustment = (actor: Actor, terms: ChangeTerms) => Promise<unknown>;

/** Keeps the virtual services through which resolvers reach the name servers. */
@Injectable()
export class DnsBalancing {
  constructor(
    private readonly services: VirtualServicesService,
    private readonly servers: RealServersService,
    private readonly repository: VirtualServiceRepository,
    private readonly machines: MachineDirectory,
  ) {}

  /** Creates the virtual services that the DNS service lacks, and deletes those of its former addresses. */
  async provide(tx: EntityManager, actor: Actor, terms: ChangeTerms): Promise<void> {
    const direct = await readDirectAddresses(tx, 'dns');
    const addresses = ((await readDnsService(tx))?.spec.addresses ?? []).filter((address) => !direct.has(address));
    for (const { id, address } of await readOwnServices(tx)) {
      if (!addresses.includes(address)) await this.services.removal(actor, id, ANY_REVISION, terms).work(tx);
    }
    for (const address of addresses) {
      const present = await servicesAt(tx, [address]);
      const realServers = (await this.listNodeIds(tx, address)).map((nodeId) => ({ spec: { nodeId } }));
      for (const protocol of DNS_PROTOCOLS) {
        if (present.some((service) => balances(service, DNS_PORT, protocol))) continue;
        const question = { queryName: DNS_HEALTH.name, queryType: 'TXT', expectRecord: DNS_HEALTH.text } as const;
        const health = { checks: [{ kind: 'dns' as const, transport: protocol, ...question }] };
        // With one-packet scheduling, a resolver's next try reaches another node, and a flood fills no connection table.
        const spec = { address, protocol, port: DNS_PORT, onePacket: protocol === 'udp', health };
        const name = await freeName(tx, `dns-${protocol}`, address);
        await this.services.creation(actor, { name, tags: [TAG], spec, realServers }, terms).work(tx);
      }
    }
  }

  /** Lists what it takes to make the real servers the nodes with the role `dns`. Servers that are no nodes stay. */
  async planServers(tx: EntityManager): Promise<Adjustment[]> {
    const adjustments: Adjustment[] = [];
    const direct = await readDirectAddresses(tx, 'dns');
    for (const { id, address } of await readOwnServices(tx)) {
      // The node has been given the role since, and now answers at its address itself.
      if (direct.has(address)) {
        adjustments.push((actor, terms) => this.services.removal(actor, id, ANY_REVISION, terms).work(tx));
        continue;
      }
      const wanted = await this.listNodeIds(tx, address);
      const present = await this.repository.serversOf([id], tx);
      const [model] = present;
      const copyMethod = async (nodeId: string): Promise<object> => {
        const node = (await this.machines.list(tx)).find((one) => one.id === nodeId);
        return model === undefined
          ? {}
          : { forwardingMethod: chooseMethod(node, model.forwardingMethod), tunnel: model.tunnel };
      };
      for (const nodeId of wanted.filter((one) => !present.some((server) => server.nodeId === one)))
        adjustments.push(async (actor, terms) =>
          this.servers.creation(actor, id, { spec: { nodeId, ...(await copyMethod(nodeId)) } }, terms).work(tx),
        );
      for (const server of present.filter(({ nodeId }) => nodeId !== null && !wanted.includes(nodeId)))
        adjustments.push((actor, terms) => this.servers.removal(actor, id, server.id, ANY_REVISION, terms).work(tx));
    }
    return adjustments;
  }

  /** A node can be a real server only if it has an address of its own in the family of the virtual IP. */
  private async listNodeIds(tx: EntityManager, virtualIp: string): Promise<string[]> {
    const virtualIps = new Set((await readAddresses(tx, 'virtual-ip')).map(({ address }) => address));
    const isUsable = (address: string): boolean =>
      familyOf(address) === familyOf(virtualIp) && !virtualIps.has(address);
    const nodes = await this.machines.list(tx);
    return nodes
      .filter(({ roles, addresses }) => roles.includes('dns') && addresses.some(isUsable))
      .map(({ id }) => id);
  }
}

const readOwnServices = (tx: EntityManager): Promise<{ id: string; address: string }[]> =>
  rowsOf(tx, 'SELECT id, address FROM virtual_service WHERE $1 = ANY (tags) AND address IS NOT NULL ORDER BY id', [
    TAG,
  ]);

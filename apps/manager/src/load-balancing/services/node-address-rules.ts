import { formatPorts, type PortRange, virtualAddressesOf } from '#libs/domain';
import type { FieldFault } from '#libs/errors';
import { type EntityManager, In } from 'typeorm';
import { type NameColumns, namedService } from '../../fleet/machine-documents/virtual-service-key.js';
import type { KnownMachine } from '../../fleet/machines/machine-directory.js';
import { readNodeAddresses } from '../addresses/read-addresses.js';
import { portsOf } from './packets/entrances.js';
import { sharedPorts } from './packets/packet-rules.js';
import { RealServerEntity } from './real-server.entity.js';
import type { ServiceDraft } from './virtual-service-draft.js';
import { VirtualServiceEntity } from './virtual-service.entity.js';

/** The tag of the services that keep a server's address answering while it is paired. They have no health checks. */
export const PAIRING_TAG = 'for:pairing';
/** SSH, the queue, the panel and the agent. Balancing them away would lock the admin out. */
const VITAL_PORTS = [22, 7379, 7443, 7480].map((port): PortRange => ({ protocol: 'tcp', from: port, to: port }));

export const cutsNodeOff = (service: NameColumns): boolean =>
  service.port === 0 || sharedPorts(portsOf(service), VITAL_PORTS) !== null;

interface Balanced {
  readonly service: ServiceDraft & { readonly id?: string };
  readonly servers: readonly RealServerEntity[];
}

const addressesOf = (service: ServiceDraft): readonly string[] => virtualAddressesOf(namedService(service));

/** Checks a service that is at a node's own address, or that has a real server at one. */
export async function findNodeAddressFaults(
  tx: EntityManager,
  balanced: Balanced,
  machines: readonly KnownMachine[],
): Promise<FieldFault[]> {
  const owners = new Map((await readNodeAddresses(tx)).map(({ address, nodeId }) => [address, nodeId]));
  const ownerIds = new Set(addressesOf(balanced.service).map((address) => owners.get(address)));
  if (ownerIds.size > 1)
    return [{ pointer: '/spec/addresses', message: 'must all be virtual IPs, or all be addresses of one node' }];
  const owner = machines.find(({ id }) => ownerIds.has(id));
  if (owner === undefined && !balanced.servers.some(({ address }) => owners.has(address))) return [];
  return [
    ...(owner === undefined ? [] : [...listPlaceFaults(balanced.service, owner), ...listMethodFaults(balanced, owner)]),
    ...listHiddenServers(balanced, await readOthers(tx, balanced, [...owners.keys()])),
  ];
}

function listPlaceFaults(service: ServiceDraft, { id, name, roles }: KnownMachine): FieldFault[] {
  if (!roles.includes('director'))
    return [
      { pointer: '/spec/address', message: `is the address of ${name}, which needs the role director to balance it` },
    ];
  if (service.directorIds?.includes(id) === false)
    return [{ pointer: '/spec/directorIds', message: `must include ${name}, because only that node has the address` }];
  if (!cutsNodeOff(service)) return [];
  const message = `would cut ${name} off, which needs ${VITAL_PORTS.map(formatPorts).join(', ')} at its own address`;
  return [{ pointer: service.kind === 'ports' ? '/spec/ports' : '/spec/port', message }];
}

function listMethodFaults({ service, servers }: Balanced, owner: KnownMachine): FieldFault[] {
  const targets = [
    ...servers.map((server, index) => ({ server, at: `/realServers/${index}/spec` })),
    ...service.pool.sorryServers.map((server, index) => ({ server, at: `/spec/pool/sorryServers/${index}` })),
  ];
  return targets
    .filter(({ server }) => server.forwardingMethod !== 'masquerading' && !owner.addresses.includes(server.address))
    .map(({ at }) => ({
      pointer: `${at}/forwardingMethod`,
      message: `must be masquerading, because the service is at the own address of ${owner.name}`,
      hint: `Direct routing and tunneling put that address on the server, which could then no longer reach ${owner.name}.`,
    }));
}

/** Reads the other services at node addresses, and those with real servers there. */
async function readOthers(tx: EntityManager, own: Balanced, nodeAddresses: string[]): Promise<Balanced[]> {
  const servers = await tx.findBy(RealServerEntity, { address: In(nodeAddresses) });
  const services = await tx.findBy(VirtualServiceEntity, [
    { address: In(nodeAddresses) },
    { id: In(servers.map(({ virtualServiceId }) => virtualServiceId)) },
  ]);
  return services
    .filter(({ id }) => id !== own.service.id)
    .map((service) => ({
      service,
      servers: servers.filter(({ virtualServiceId }) => virtualServiceId === service.id),
    }));
}

/** Whether `front` balances the address and port of a real server of `back`. */
function hides(front: ServiceDraft, back: ServiceDraft, { address, port }: RealServerEntity): boolean {
  if (front.tags.includes(PAIRING_TAG) || !addressesOf(front).includes(address)) return false;
  const ports = portsOf(back).map((range) => (port === 0 ? range : { ...range, from: port, to: port }));
  return sharedPorts(portsOf(front), ports) !== null;
}

/** IPVS would also balance the health checks of such a server, so once it was down it could never be seen to recover. */
function listHiddenServers(own: Balanced, others: readonly Balanced[]): FieldFault[] {
  const hint =
    'A node answers at its own address without a virtual service. To balance there, add the node as a real server by another address or port.';
  const ofOwnServers = own.servers.flatMap((server, index) =>
    [own, ...others]
      .filter(({ service }) => hides(service, own.service, server))
      .map(({ service }) => ({
        pointer: `/realServers/${index}/spec/address`,
        message: `is itself balanced by ${service.name}, so health checks could not reach the server`,
        hint,
      })),
  );
  const ofOtherServers = others
    .filter(({ service, servers }) => servers.some((server) => hides(own.service, service, server)))
    .map(({ service }) => ({
      pointer: '/spec/address',
      message: `has a real server of ${service.name} on this port, which health checks could no longer reach`,
      hint,
    }));
  return [...ofOwnServers, ...ofOtherServers];
}

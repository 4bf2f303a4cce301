import type { DirectorVirtualService, MachineState } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { type AddressPorts, type LoopGuard, tunnelOf } from '#libs/net';
import { checkableServers } from '../health/path-probes.js';
import { LAST_PORT, rangeOfKey, uncoveredParts } from './port-ranges.js';

const FTP_PORT = 21;
/** IPVS gives these ports to a service at the FTP port, unless they have a service of their own. */
const FTP_DATA_PORTS = [
  { from: 20, to: 20 },
  { from: 1024, to: LAST_PORT },
];

type ServicePorts = AddressPorts & { readonly serviceId: string };

/** The ports that a service matches in each of the kernel's lookups, in their order (ip_vs_service_find). */
const LOOKUPS: readonly ((service: DirectorVirtualService) => readonly AddressPorts[])[] = [
  ({ packets }) => packets?.addresses.flatMap((address) => packets.ports.map((ports) => ({ ...ports, address }))) ?? [],
  ({ key }) => (key.kind === 'address' && key.port !== 0 ? [rangeOfKey(key)] : []),
  ({ key }) =>
    key.kind === 'address' && key.protocol === 'tcp' && key.port === FTP_PORT
      ? FTP_DATA_PORTS.map((ports) => ({ ...rangeOfKey(key), ...ports }))
      : [],
  ({ key }) => (key.kind === 'address' && key.port === 0 ? [rangeOfKey(key)] : []),
];

function assignPorts(services: readonly DirectorVirtualService[]): ServicePorts[] {
  const byAddress = new Map<string, ServicePorts[]>();
  for (const lookUp of LOOKUPS) {
    for (const range of services.flatMap((one) => lookUp(one).map((ports) => ({ ...ports, serviceId: one.id })))) {
      const taken = byAddress.get(canonicalAddress(range.address)) ?? [];
      taken.push(...uncoveredParts(range, taken));
      byAddress.set(canonicalAddress(range.address), taken);
    }
  }
  return [...byAddress.values()].flat();
}

/** The guard does not depend on which director holds an address, so a failover needs no change to it. */
export function desiredLoopGuard({ director, realServer, servingDirectors }: MachineState): LoopGuard | null {
  if (director === null || servingDirectors === undefined) return null;
  const ports = assignPorts(director.virtualServices);
  const selectServedBy = (addresses: readonly string[]): LoopGuard['served'] => {
    const services = director.virtualServices.filter((service) =>
      checkableServers(service).some(
        ({ address, config }) =>
          config.forwardingMethod !== 'masquerading' && addresses.includes(canonicalAddress(address)),
      ),
    );
    const ids = new Set(services.map(({ id }) => id));
    return {
      ports: ports.filter(({ serviceId }) => ids.has(serviceId)),
      marks: services.flatMap(({ key, packets }) => (key.kind === 'firewall-mark' && packets === undefined ? key : [])),
    };
  };
  return {
    directors: servingDirectors.others,
    sent: selectServedBy(servingDirectors.others),
    served: selectServedBy(servingDirectors.own),
    tunnelDevices: realServer.flatMap((one) => (one.method === 'tunneling' ? tunnelOf(one).device : [])),
  };
}

import { canonicalAddress, isInNetwork, familyOf, hostPrefixLength } from '#libs/domain';
import type {
  Decapsulation,
  DeviceAddress,
  MachineNetwork,
  ManagedNetwork,
  DesiredNetwork,
  PolicyRoute,
  PolicyRule,
} from './network.js';
import { returnRoutes } from './return-routes.js';
import { isTunnelDevice, settingsFor, tunnelOf, tunnelsOf, type Setting } from './settings.js';

/** The kernel module that decapsulates foo-over-UDP and GUE, for both address families. */
export const FOU = 'fou';

/** A desired network, expanded into the kernel objects that implement it. */
export interface NetworkTarget {
  readonly modules: readonly { readonly module: string; readonly reason: string }[];
  readonly links: readonly { readonly device: string; readonly module: string; readonly reason: string }[];
  readonly decapsulations: readonly Decapsulation[];
  readonly settings: readonly Setting[];
  readonly addresses: readonly {
    readonly address: DeviceAddress;
    readonly announce: boolean;
    readonly reason: string;
  }[];
  readonly routes: readonly PolicyRoute[];
  readonly rules: readonly PolicyRule[];
}

/**
 * Chooses the device for an address: the device on which someone else already configured it, else a device in the same
 * subnet, else the default device. This puts each address on the right network when a node has several.
 */
export function placeOn(
  desired: Pick<DesiredNetwork, 'device'>,
  observed: MachineNetwork,
  managed: ManagedNetwork,
): (address: string) => string {
  const ours = new Set(managed.addresses.map(({ device, address }) => `${device} ${address}`));
  const own = observed.addresses.filter(({ device, address }) => device !== 'lo' && !ours.has(`${device} ${address}`));
  return (address) => {
    const same = own.filter((one) => one.address === address);
    const near = own.filter((one) => isInNetwork(address, one.address, one.prefixLength));
    const fitting = same.length > 0 ? same : near;
    const isDefaultFitting = fitting.some(({ device }) => device === desired.device);
    return isDefaultFitting ? desired.device : (fitting[0]?.device ?? desired.device);
  };
}

/** Lists the distinct UDP ports on which the node decapsulates GUE. */
export function decapsulationsOf({ realServer }: DesiredNetwork): Decapsulation[] {
  const all = realServer.flatMap((one) =>
    one.method === 'tunneling' && one.encapsulation === 'gue' && one.port !== undefined
      ? [{ family: familyOf(one.virtualIp), port: one.port }]
      : [],
  );
  return [...new Map(all.map((one) => [`${one.family} ${one.port}`, one])).values()];
}

function servedDirectly(desired: DesiredNetwork): string[] {
  const all = desired.realServer.flatMap((one) => (one.method === 'direct-routing' ? [one.virtualIp] : []));
  return [...new Set(all.map(canonicalAddress))];
}

/** Maps each virtual IP to its tunnel device. If several tunnels serve a virtual IP, the first one gets it. */
function servedByTunnel(desired: DesiredNetwork): Map<string, string> {
  const served = new Map<string, string>();
  for (const one of desired.realServer) {
    if (one.method !== 'tunneling') continue;
    const address = canonicalAddress(one.virtualIp);
    if (!served.has(address)) served.set(address, tunnelOf(one).device);
  }
  return served;
}

/** Whether addresses on this device are announced to the network, unlike those on loopback and tunnel devices. */
const isCarrying = (device: string): boolean => device !== 'lo' && !isTunnelDevice(device);

/**
 * Adds adopted addresses that the node already has to the record of managed objects. The addresses themselves are not
 * touched, so no traffic is dropped. Store the result before planning.
 */
export function adoptAddresses(
  desired: DesiredNetwork,
  observed: MachineNetwork,
  managed: ManagedNetwork,
): ManagedNetwork {
  const adopted = new Set(
    desired.addresses.filter((one) => one.adopted === true).map((one) => canonicalAddress(one.address)),
  );
  const known = new Set(managed.addresses.filter(({ device }) => isCarrying(device)).map(({ address }) => address));
  const taken = observed.addresses.filter(
    ({ device, address }) => isCarrying(device) && adopted.has(address) && !known.has(address),
  );
  if (taken.length === 0) return managed;
  const places = taken.map(({ device, address, prefixLength }) => ({ device, address, prefixLength }));
  return { ...managed, addresses: [...managed.addresses, ...places] };
}

/** Updates the record of addresses whose device was renamed. They would otherwise count as someone else's. */
export function followRenamedDevices(observed: MachineNetwork, managed: ManagedNetwork): ManagedNetwork {
  const addresses = managed.addresses.map((one) => {
    if (!isCarrying(one.device) || observed.links.some(({ name }) => name === one.device)) return one;
    const renamed = observed.addresses.find(
      ({ device, address, prefixLength }) =>
        isCarrying(device) && address === one.address && prefixLength === one.prefixLength,
    );
    return renamed ?? one;
  });
  return { ...managed, addresses };
}

/**
 * Removes addresses from the record of managed objects when another component takes them over. The addresses stay
 * configured, so no traffic is dropped.
 */
export function releaseAddresses(managed: ManagedNetwork, released: ReadonlySet<string>): ManagedNetwork {
  const kept = managed.addresses.filter(({ device, address }) => !isCarrying(device) || !released.has(address));
  return kept.length === managed.addresses.length ? managed : { ...managed, addresses: kept };
}

function addressesFor(
  desired: DesiredNetwork,
  managed: ManagedNetwork,
  placement: (address: string) => string,
): NetworkTarget['addresses'] {
  const tunneled = servedByTunnel(desired);
  const carried = desired.addresses.map(({ address: text, prefixLength, purpose, announce, adopted, uplinkIp }) => {
    const address = canonicalAddress(text);
    const reason = purpose === 'quorum-ip' ? 'the quorum IP of the cluster' : 'a virtual IP that this director carries';
    const asItWas = (one: DeviceAddress): boolean => one.address === address && isCarrying(one.device);
    const place = adopted === true ? managed.addresses.find(asItWas) : undefined;
    return { address: place ?? { device: placement(uplinkIp ?? address), address, prefixLength }, announce, reason };
  });
  const local = (device: string, address: string, reason: string): NetworkTarget['addresses'][number] => ({
    address: { device, address, prefixLength: hostPrefixLength(familyOf(address)) },
    announce: false,
    reason,
  });
  return [
    ...carried,
    ...[...tunneled].map(([address, device]) =>
      local(device, address, 'a virtual IP that this node serves by tunneling'),
    ),
    // An address on a tunnel device is already local, so it is not needed on loopback too.
    ...servedDirectly(desired)
      .filter((address) => !tunneled.has(address))
      .map((address) => local('lo', address, 'a virtual IP that this node serves by direct routing')),
  ];
}

/** Expands a desired network into modules, devices, sysctls, addresses, routes and rules. */
export function targetOf(desired: DesiredNetwork, observed: MachineNetwork, managed: ManagedNetwork): NetworkTarget {
  const tunnels = tunnelsOf(desired);
  const decapsulations = decapsulationsOf(desired);
  const placement = placeOn(desired, observed, managed);
  return {
    modules: [
      ...tunnels.map(({ module }) => ({ module, reason: 'the node decapsulates tunnelled packets' })),
      ...(decapsulations.length === 0 ? [] : [{ module: FOU, reason: 'the node decapsulates GUE' }]),
    ],
    links: tunnels.map(({ device, module }) => ({ device, module, reason: 'tunnelled packets arrive on this device' })),
    decapsulations,
    settings: settingsFor(desired, observed.sysctls, managed),
    addresses: addressesFor(desired, managed, placement),
    ...returnRoutes(desired, placement),
  };
}

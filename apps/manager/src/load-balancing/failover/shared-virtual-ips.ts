import type { FailoverSection } from '#libs/contracts';
import { canonicalAddress, familyOf, isInNetwork } from '#libs/domain';
import { findPrivateAddress, isOnPrivateNetwork } from '../../fleet/cluster/private-network.js';
import {
  type ActiveDirectorInput,
  directorIpFor,
  directorsForAddress,
} from '../../fleet/machine-documents/active-director.js';
import type { ClusterView, ViewedMachine, VirtualIp } from '../../fleet/machine-documents/cluster-view.js';
import { findRoutedNetwork } from '../../fleet/machine-documents/routed-addresses.js';
import { failoverOf } from './failover-settings.js';
import { findDoubts } from '../../fleet/node-reports/address-mobility.js';

type SharingInput = Pick<
  ClusterView,
  | 'clusterId'
  | 'machines'
  | 'virtualIps'
  | 'virtualServices'
  | 'settings'
  | 'adoptions'
  | 'pins'
  | 'privateIp'
  | 'overlay'
  | 'addressProviders'
  | 'movableAddresses'
>;

/** A group of virtual IPs that fail over together between the same directors. */
export interface SharedVirtualIps {
  readonly routerId: number;
  readonly virtualIps: readonly VirtualIp[];
  /** Always at least two directors. */
  readonly directors: readonly ViewedMachine[];
  /** The director that the addresses fail back to whenever it is available. */
  readonly preferredDirectorId: string | null;
  readonly usesVirtualMac: boolean;
}

const SECTION = 'failover';
const ROUTER_IDS = 255;

/**
 * Groups the virtual IPs that can fail over. An address needs at least two eligible directors whose agents support
 * failover.
 */
export function sharedVirtualIps(view: SharingInput): SharedVirtualIps[] {
  const settings = failoverOf(view.settings, view.clusterId);
  if (!settings.isEnabled) return [];
  const groups = new Map<string, Omit<SharedVirtualIps, 'routerId' | 'usesVirtualMac'> & { virtualIps: VirtualIp[] }>();
  for (const virtualIp of view.virtualIps) {
    const directors = directorsFor(virtualIp, view).filter(
      (director) => director.sections?.includes(SECTION) === true && ownAddressFor(virtualIp, director, view) !== null,
    );
    if (directors.length < 2) continue;
    const preferred = directors.find(({ id }) => id === virtualIp.preferredDirectorId)?.id ?? null;
    const key = [preferred, ...directors.map(({ id }) => id)].join(' ');
    const group = groups.get(key) ?? { virtualIps: [], directors, preferredDirectorId: preferred };
    group.virtualIps.push(virtualIp);
    groups.set(key, group);
  }
  return [...groups.values()].map((group, index) => ({
    ...group,
    // List IPv4 addresses first. VRRP advertisements use the IP family of the first address, so that family should
    // change as rarely as possible.
    virtualIps: [...group.virtualIps.filter(isIpv4), ...group.virtualIps.filter((one) => !isIpv4(one))],
    routerId: ((settings.routerId - 1 + index) % ROUTER_IDS) + 1,
    usesVirtualMac: settings.usesVirtualMac && group.virtualIps.some(isIpv4),
  }));
}

const isIpv4 = ({ address }: VirtualIp): boolean => !address.includes(':');

const directorsFor = ({ address }: VirtualIp, view: ActiveDirectorInput<ViewedMachine>): ViewedMachine[] =>
  directorsForAddress(address, view);

/** VRRP uses the network of the virtual IP. Where that address is routed, it uses the overlay. */
function ownAddressFor(virtualIp: VirtualIp, director: ViewedMachine, view: SharingInput): string | null {
  const { address } = virtualIp;
  const overlayIp = view.overlay?.[familyOf(address)];
  if (overlayIp === undefined) return directorIpFor(address, director, view.virtualIps);
  const isOnSegment = directorsFor(virtualIp, view).every(
    (one) =>
      findRoutedNetwork(address, one) === undefined &&
      one.addresses.some((own) => isInNetwork(address, own.address, own.prefixLength)),
  );
  if (isOnSegment) return directorIpFor(address, director, view.virtualIps);
  return findPrivateAddress(director, overlayIp) ?? null;
}

/** The addresses of these groups, in canonical form. */
export const addressesIn = (groups: readonly SharedVirtualIps[]): ReadonlySet<string> =>
  new Set(groups.flatMap(({ virtualIps }) => virtualIps.map(({ address }) => canonicalAddress(address))));

/** Directors must sync on the same network, so they use the private one only if all of them can. */
function syncNetworkOf(
  { privateIp }: SharingInput,
  shared: readonly SharedVirtualIps[],
): Pick<FailoverSection, 'syncNetworkIp'> {
  const canAll = shared
    .flatMap(({ directors }) => directors)
    .every((director) => isOnPrivateNetwork(director, privateIp));
  return canAll ? { syncNetworkIp: privateIp } : {};
}

/** Builds a director's failover section. Returns null if the director shares no virtual IP. */
function failoverSectionOf(
  machine: ViewedMachine,
  view: SharingInput,
  shared: readonly SharedVirtualIps[],
): FailoverSection | null {
  const own = shared.filter(({ directors }) => directors.some(({ id }) => id === machine.id));
  if (own.length === 0) return null;
  const { advertMilliseconds, transport, checksRouter } = failoverOf(view.settings, view.clusterId);
  const hasSuccessor = ({ directors }: SharedVirtualIps): boolean =>
    directors.some(({ id, isInMaintenance }) => id !== machine.id && !isInMaintenance);
  const doubtfulAddresses = own.flatMap(({ virtualIps, directors }) => [
    ...findDoubts({ addresses: virtualIps, candidates: directors }, view).keys(),
  ]);
  return {
    advertMilliseconds,
    transport,
    ...(checksRouter ? { checksRouter } : {}),
    ...(doubtfulAddresses.length > 0 ? { doubtfulAddresses } : {}),
    isHeld: machine.isInMaintenance && own.every(hasSuccessor),
    ...syncNetworkOf(view, shared),
    groups: own.flatMap(({ routerId, virtualIps, directors, preferredDirectorId, usesVirtualMac }) => {
      const [first] = virtualIps;
      const speaking = directors.flatMap((director) => {
        const address = first === undefined ? null : ownAddressFor(first, director, view);
        return address === null ? [] : [{ id: director.id, name: director.name, address }];
      });
      const ownAddress = speaking.find(({ id }) => id === machine.id)?.address;
      if (ownAddress === undefined) return [];
      // If the addresses are pinned to a director that has left or is in maintenance, ignore the pin, so that another
      // director can take over.
      const pin = view.pins?.find(
        ({ nodeId, addresses }) =>
          directors.some(({ id, isInMaintenance }) => id === nodeId && !isInMaintenance) &&
          virtualIps.some(({ address }) => addresses.includes(address)),
      );
      return [
        {
          routerId,
          addresses: virtualIps.map(({ address, prefixLength }) => ({
            address,
            prefixLength,
            ...(view.adoptions.addresses.includes(address) ? { adopted: true } : {}),
          })),
          isPreferred: preferredDirectorId === machine.id,
          ...(usesVirtualMac ? { usesVirtualMac } : {}),
          ...(pin === undefined || pin.nodeId === machine.id ? {} : { disabledUntil: pin.until }),
          ownAddress,
          others: speaking.filter(({ id }) => id !== machine.id).map(({ name, address }) => ({ name, address })),
        },
      ];
    }),
  };
}

/**
 * Adds the shared virtual IPs and the directors' failover sections to the view. If a director has not reported
 * its sections yet, its section is null, so that the document lists it among the sections that were left out.
 */
export function withFailover(view: ClusterView): ClusterView {
  if (!failoverOf(view.settings, view.clusterId).isEnabled) return view;
  const shared = sharedVirtualIps(view);
  const sections = new Map(view.sections);
  for (const machine of view.machines) {
    const failover = failoverSectionOf(machine, view, shared);
    const isLeftOut = machine.roles.includes('director') && machine.sections?.includes(SECTION) !== true;
    if (failover !== null || isLeftOut) sections.set(machine.id, { ...sections.get(machine.id), failover });
  }
  return { ...view, sections, floatingAddresses: addressesIn(shared) };
}

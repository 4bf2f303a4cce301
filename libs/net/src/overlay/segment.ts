import { OVERLAY_NODES_MAX, type OverlaySection } from '#libs/contracts';
import { type AddressFamily, canonicalAddress, familyOf } from '#libs/domain';
import { z } from 'zod';
import {
  isInOverlay,
  OVERLAY_DEVICE,
  OVERLAY_MTU,
  OVERLAY_PREFIX_LENGTHS,
  overlayAddressOf,
  overlayMacOf,
  returnMarkOf,
} from './addressing.js';
import { tunnelAddressOf } from './tunnel.js';

/** The table of a director is this number plus its host number. This table itself is the last resort. */
const FIRST_TABLE = 7700;
/** Before the rules for masqueraded replies. */
const RETURN_PRIORITY = 7478;
/** After the main and the default table. */
const LAST_RESORT_PRIORITY = 32_800;
/** The forwarding entries with this MAC get the broadcasts and multicasts. */
const FLOOD_MAC = '00:00:00:00:00:00';

export interface DesiredSegment extends Pick<OverlaySection, 'networks' | 'hostNumber' | 'peers'> {
  /** The address families that are enabled on this node. */
  readonly families: readonly AddressFamily[];
  /** The virtual IPs that the node serves by direct routing. */
  readonly served: readonly string[];
}

/** The routing rules and routes of one family, each as the arguments that add it. */
export interface ReturnRouting {
  readonly rules: readonly string[];
  readonly routes: readonly string[];
}

export interface ObservedSegment {
  readonly link: { readonly mtu: number; readonly mac: string | null; readonly isUp: boolean };
  readonly addresses: readonly string[];
  /** The forwarding entries, each as the arguments that add it. */
  readonly entries: readonly string[];
  readonly routing: Readonly<Partial<Record<AddressFamily, ReturnRouting>>>;
}

const renderEntry = (mac: string, destination: string): string => `${mac} dev ${OVERLAY_DEVICE} dst ${destination}`;
const renderRule = (priority: number, selector: string, table: number): string =>
  `priority ${priority} ${selector} table ${table}`;
const renderRoute = (gateway: string | undefined, table: number): string =>
  `default ${gateway === undefined ? '' : `via ${gateway} `}dev ${OVERLAY_DEVICE} table ${table}`;

const entriesJson = z.array(z.object({ mac: z.string(), dst: z.string().optional() }));
const rulesJson = z.array(
  z.object({ priority: z.number(), src: z.string(), fwmark: z.string().optional(), table: z.string().optional() }),
);
const routesJson = z.array(
  z.object({ dev: z.string().optional(), gateway: z.string().optional(), table: z.string().optional() }),
);

/** Parses `bridge -json fdb show dev DEVICE`. */
export const parseForwardingEntries = (text: string): string[] =>
  entriesJson.parse(JSON.parse(text)).flatMap(({ mac, dst }) => (dst === undefined ? [] : renderEntry(mac, dst)));

const isOurs = ({ table }: { table?: string | undefined }): boolean =>
  Number(table) >= FIRST_TABLE && Number(table) <= FIRST_TABLE + OVERLAY_NODES_MAX;

/** Parses `ip -json rule show` and `ip -json route show table all exact default`. Those of others are left out. */
export const parseReturnRouting = (rules: string, routes: string): ReturnRouting => ({
  rules: rulesJson
    .parse(JSON.parse(rules))
    .filter((rule) => isOurs(rule) && [RETURN_PRIORITY, LAST_RESORT_PRIORITY].includes(rule.priority))
    .map(({ priority, src, fwmark, table }) =>
      renderRule(priority, fwmark === undefined ? `from ${src}` : `fwmark ${Number(fwmark)}`, Number(table)),
    ),
  routes: routesJson
    .parse(JSON.parse(routes))
    .filter((route) => isOurs(route) && route.dev === OVERLAY_DEVICE)
    .map(({ gateway, table }) => renderRoute(gateway, Number(table))),
});

/**
 * Routes marked replies to their director. A reply is marked only after it has found some route, so a node without a
 * default route in this family also needs one of last resort.
 */
function returnRoutingOf({ networks, peers, served }: DesiredSegment, family: AddressFamily): ReturnRouting {
  const virtualIps = served.filter((address) => familyOf(address) === family).map(canonicalAddress);
  if (virtualIps.length === 0) return { rules: [], routes: [] };
  const directors = peers.filter(({ isDirector }) => isDirector).map(({ hostNumber }) => hostNumber);
  return {
    rules: [
      ...directors.map((number) => renderRule(RETURN_PRIORITY, `fwmark ${returnMarkOf(number)}`, FIRST_TABLE + number)),
      ...virtualIps.map((address) => renderRule(LAST_RESORT_PRIORITY, `from ${address}`, FIRST_TABLE)),
    ],
    routes: [
      ...directors.map((number) => renderRoute(overlayAddressOf(networks, family, number), FIRST_TABLE + number)),
      renderRoute(undefined, FIRST_TABLE),
    ],
  };
}

function without(all: readonly string[], others: readonly string[]): string[] {
  const excluded = new Set(others);
  return all.filter((one) => !excluded.has(one));
}

/** The commands of ip(8) and bridge(8) that a change needs, without the program's name and in this order. */
export type SegmentPlan = Readonly<Record<'link' | 'bridge' | AddressFamily, readonly string[]>>;

export function planReturnRouting(desired: ReturnRouting, observed: ReturnRouting): string[] {
  return [
    ...without(observed.rules, desired.rules).map((rule) => `rule del ${rule}`),
    ...without(observed.routes, desired.routes).map((route) => `route del ${route}`),
    ...without(desired.routes, observed.routes).map((route) => `route replace ${route}`),
    // When it is restarted, systemd-networkd deletes all rules of other programs, except those of the kernel.
    ...without(desired.rules, observed.rules).map((rule) => `rule add ${rule} protocol kernel`),
  ];
}

function planLink({ networks, hostNumber, families }: DesiredSegment, { link, addresses }: ObservedSegment): string[] {
  const mac = overlayMacOf(hostNumber);
  // The agent may have been stopped while the overlay was turned off, and on again with another network.
  const outdated = addresses.filter((address) => address.endsWith(`.${hostNumber}`) && !isInOverlay(address, networks));
  const isAsDesired = link.isUp && link.mtu === OVERLAY_MTU && link.mac === mac;
  return [
    ...(isAsDesired ? [] : [`link set ${OVERLAY_DEVICE} address ${mac} mtu ${OVERLAY_MTU} up`]),
    ...outdated.map((address) => `address flush dev ${OVERLAY_DEVICE} to ${address}`),
    ...families.flatMap((family) => {
      const address = overlayAddressOf(networks, family, hostNumber);
      const command = `address add ${address}/${OVERLAY_PREFIX_LENGTHS[family]} dev ${OVERLAY_DEVICE}`;
      if (addresses.includes(address)) return [];
      return family === 'ipv6' ? `${command} nodad` : command;
    }),
  ];
}

/** Plans the VXLAN device's addresses, its way to each peer, and the routes of replies. */
export function planSegment(desired: DesiredSegment, observed: ObservedSegment): SegmentPlan {
  const entries = desired.peers.flatMap(({ hostNumber }) =>
    [overlayMacOf(hostNumber), FLOOD_MAC].map((mac) => renderEntry(mac, tunnelAddressOf(hostNumber))),
  );
  const planFamily = (family: AddressFamily): string[] => {
    const routing = observed.routing[family];
    return routing === undefined ? [] : planReturnRouting(returnRoutingOf(desired, family), routing);
  };
  return {
    link: planLink(desired, observed),
    bridge: [
      ...without(observed.entries, entries).map((entry) => `fdb del ${entry}`),
      ...without(entries, observed.entries).map((entry) => `fdb append ${entry}`),
    ],
    ipv4: planFamily('ipv4'),
    ipv6: planFamily('ipv6'),
  };
}

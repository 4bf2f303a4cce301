import { type AddressFamily, type TunnelType, familyOf } from '#libs/domain';
import type { ManagedNetwork, DesiredNetwork } from './network.js';
import { isVirtualMacDevice } from './virtual-mac.js';

/** A sysctl and its desired value. */
export interface Setting {
  readonly name: string;
  readonly value: string;
  readonly reason: string;
  /** The module that provides the sysctl, and the value that the sysctl has after that module is loaded. */
  readonly module?: string;
  readonly initial?: string;
  /**
   * True if setting a later sysctl changes this sysctl as a side effect. Its old value is then recorded even if it is
   * already correct.
   */
  readonly isDisturbed?: boolean;
}

/** The current sysctl values, keyed by dotted name. */
export type SettingValues = Readonly<Record<string, string>>;

const TUNNELS = {
  ipip: {
    ipv4: { module: 'ipip', device: 'tunl0' },
    ipv6: { module: 'ip6_tunnel', device: 'ip6tnl0' },
  },
  gre: {
    ipv4: { module: 'ip_gre', device: 'gre0' },
    ipv6: { module: 'ip6_gre', device: 'ip6gre0' },
  },
} as const;

/** Lists the modules that a node needs to decapsulate a tunnel. GUE carries IP-in-IP (ip-fou(8)). */
export function modulesFor(type: TunnelType, family: AddressFamily): string[] {
  return [TUNNELS[type === 'gre' ? 'gre' : 'ipip'][family].module, ...(type === 'gue' ? ['fou'] : [])];
}

/** All modules that decapsulate any kind of tunnel. */
export const TUNNEL_MODULES: readonly string[] = [
  ...Object.values(TUNNELS).flatMap(({ ipv4, ipv6 }) => [ipv4.module, ipv6.module]),
  'fou',
];

export interface Tunnel {
  readonly family: AddressFamily;
  readonly module: string;
  readonly device: string;
}

type Tunneled = Extract<DesiredNetwork['realServer'][number], { method: 'tunneling' }>;

/** Returns the device on which the tunnelled packets of a virtual IP arrive. GUE carries IP-in-IP (ip-fou(8)). */
export function tunnelOf({ virtualIp, encapsulation }: Tunneled): Tunnel {
  const family = familyOf(virtualIp);
  return { family, ...TUNNELS[encapsulation === 'gre' ? 'gre' : 'ipip'][family] };
}

/** Lists the distinct tunnel devices of a desired network. */
export function tunnelsOf(desired: DesiredNetwork): Tunnel[] {
  const all = desired.realServer.flatMap((one) => (one.method === 'tunneling' ? [tunnelOf(one)] : []));
  return [...new Map(all.map((tunnel) => [tunnel.device, tunnel])).values()].sort((one, other) =>
    one.device < other.device ? 1 : -1,
  );
}

const TUNNEL_DEVICES = new Set<string>(Object.values(TUNNELS).flatMap(({ ipv4, ipv6 }) => [ipv4.device, ipv6.device]));
export const isTunnelDevice = (device: string): boolean => TUNNEL_DEVICES.has(device);

const isOnAWire = (device: string): boolean =>
  !['all', 'default', 'lo'].includes(device) && !isTunnelDevice(device) && !isVirtualMacDevice(device);
/** When the sysctl `cause` is set, Linux sets the sysctl `effect` to the opposite value (inet_forward_change). */
export const DISTURBING = { cause: 'net.ipv4.ip_forward', effect: 'net.ipv4.conf.all.accept_redirects' } as const;

const perDevice = (values: SettingValues, pattern: RegExp): { name: string; device: string }[] =>
  Object.keys(values)
    .map((name) => ({ name, device: pattern.exec(name)?.[1] ?? 'all' }))
    .filter(({ device }) => isOnAWire(device));

/** Lists the per-device sysctls whose values a plan needs. `*` matches any device. */
export function patternsOf(desired: DesiredNetwork): string[] {
  return [
    ...(tunnels4(desired).length > 0 ? ['net.ipv4.conf.*.rp_filter'] : []),
    ...(desired.director?.probesPaths === true
      ? ['all', desired.device].map((device) => `net.ipv4.conf.${device}.rp_filter`)
      : []),
    ...privateFilters(desired),
    ...(forwardsFor(desired).has('ipv6') ? ['net.ipv6.conf.*.accept_ra'] : []),
  ];
}

/** Names the general and the device's own rp_filter, if directly routed requests can arrive on a private device. */
const privateFilters = ({ privateDevice, realServer }: DesiredNetwork): string[] =>
  privateDevice !== undefined && realServer.some(({ method }) => method === 'direct-routing')
    ? ['all', privateDevice].map((device) => `net.ipv4.conf.${device}.rp_filter`)
    : [];

/** A strict rp_filter would drop requests on the private device, because the route to their clients is public. */
function acceptPrivateRequests(desired: DesiredNetwork, values: SettingValues, managed: ManagedNetwork): Setting[] {
  const names = privateFilters(desired);
  const isStrict = Math.max(...names.map((name) => Number(managed.sysctls[name] ?? values[name] ?? 0))) === 1;
  const reason = 'requests of public clients arrive on the private network';
  return isStrict ? names.slice(1).map((name) => ({ name, value: '2', reason })) : [];
}

const tunnels4 = (desired: DesiredNetwork): Tunnel[] => tunnelsOf(desired).filter(({ family }) => family === 'ipv4');

/** ip-sysctl: the effective arp_ignore and arp_announce are the larger of `all` and the device's. */
function suppressArpForVirtualIps(desired: DesiredNetwork): Setting[] {
  const isServing = desired.realServer.some(({ method }) => method !== 'masquerading');
  if (!isServing && desired.director?.usesVirtualMac !== true) return [];
  return ['all', desired.device].flatMap((device) => [
    {
      name: `net.ipv4.conf.${device}.arp_ignore`,
      value: '1',
      reason: 'answer ARP only for addresses of the receiving device, never for a virtual IP',
    },
    {
      name: `net.ipv4.conf.${device}.arp_announce`,
      value: '2',
      reason: 'never use a virtual IP as the source of an ARP request',
    },
  ]);
}

/**
 * Disables reverse path filtering on tunnels, because the route to their clients uses another device. The effective
 * rp_filter is the larger of `all` and the device's (ip-sysctl), so `all` must be 0 too. Devices that relied on `all`
 * get its old value.
 */
function openReversePath(desired: DesiredNetwork, values: SettingValues, managed: ManagedNetwork): Setting[] {
  const tunnels = tunnels4(desired);
  if (tunnels.length === 0) return [];
  const former = (name: string): number => Number(managed.sysctls[name] ?? values[name] ?? 0);
  const general = 'net.ipv4.conf.all.rp_filter';
  const isOpen = values[general] === '0';
  // A device that appeared after rp_filter was lowered for `all` never relied on the old value, so it is left alone.
  const leaning = perDevice(values, /^net\.ipv4\.conf\.(.+)\.rp_filter$/)
    .filter(({ name }) => !isOpen || managed.sysctls[name] !== undefined)
    .filter(({ name }) => former(name) < former(general))
    .map(({ name }) => ({
      name,
      value: String(former(general)),
      reason: 'keep the filter that the device inherited from conf.all',
    }));
  const reason = 'tunnelled packets arrive from clients that are routed elsewhere';
  const initial = values['net.ipv4.conf.default.rp_filter'] ?? '0';
  return [
    ...leaning,
    { name: general, value: '0', reason },
    ...tunnels.map(({ device, module }) => ({
      name: `net.ipv4.conf.${device}.rp_filter`,
      value: '0',
      reason,
      initial,
      module,
    })),
  ];
}

/**
 * Makes a masqueraded server ignore ICMP redirects. Its replies must pass through the director, and a redirect would
 * send them directly to a client in the same subnet.
 */
function refuseRedirects(desired: DesiredNetwork): Setting[] {
  const families = new Set(desired.realServer.flatMap((one) => ('address' in one ? [familyOf(one.address)] : [])));
  const reason = 'replies must keep going through the director';
  return [
    ...(families.has('ipv4') ? ['ipv4.conf.all', `ipv4.conf.${desired.device}`] : []),
    ...(families.has('ipv6') ? [`ipv6.conf.${desired.device}`] : []),
  ].map((place) => ({ name: `net.${place}.accept_redirects`, value: '0', reason }));
}

/** Returns the families in which a director forwards replies: those of its virtual IPs, or both if it holds none. */
function forwardsFor(desired: DesiredNetwork): ReadonlySet<AddressFamily> {
  if (desired.director?.hasMasquerading !== true) return new Set();
  const families = new Set(
    desired.addresses.filter(({ purpose }) => purpose === 'virtual-ip').map(({ address }) => familyOf(address)),
  );
  return families.size > 0 ? families : new Set(['ipv4', 'ipv6']);
}

/**
 * Returns the sysctls that probes through a virtual IP need. Such probes are answered from the virtual IP, which the
 * director also holds. The kernel drops these replies as spoofed, unless accept_local is set and rp_filter is off or
 * loose (ip-sysctl). The effective rp_filter is the larger of the values for `all` and for the device.
 */
function acceptOwnVirtualIps(desired: DesiredNetwork, values: SettingValues, managed: ManagedNetwork): Setting[] {
  if (desired.director?.probesPaths !== true) return [];
  const reason = 'real servers answer probes of a virtual IP from that address';
  const [general, own] = ['all', desired.device].map((device) => `net.ipv4.conf.${device}.rp_filter`);
  const former = (name = ''): number => Number(managed.sysctls[name] ?? values[name] ?? 0);
  return [
    { name: `net.ipv4.conf.${desired.device}.accept_local`, value: '1', reason },
    ...(own !== undefined && Math.max(former(general), former(own)) === 1 ? [{ name: own, value: '2', reason }] : []),
  ];
}

function forwarding(desired: DesiredNetwork, values: SettingValues, managed: ManagedNetwork): Setting[] {
  const families = forwardsFor(desired);
  const settings: Setting[] = [];
  if (families.has('ipv4')) {
    settings.push(
      { name: DISTURBING.effect, value: '0', reason: 'a router must not follow ICMP redirects', isDisturbed: true },
      { name: DISTURBING.cause, value: '1', reason: 'replies of masqueraded servers are forwarded' },
      ...['all', desired.device].map((device) => ({
        name: `net.ipv4.conf.${device}.send_redirects`,
        value: '0',
        reason: 'servers must keep replying through the director',
      })),
    );
  }
  if (families.has('ipv6')) {
    // A router ignores router advertisements unless accept_ra is 2, and would lose its own default route (ip-sysctl).
    const name = 'net.ipv6.conf.all.forwarding';
    const learning = perDevice(values, /^net\.ipv6\.conf\.(.+)\.accept_ra$/)
      .filter(({ name: one }) => (managed.sysctls[one] ?? (values[name] === '1' ? '' : values[one])) === '1')
      .map((one) => ({
        name: one.name,
        value: '2',
        reason: 'keep the routes that routers advertise while forwarding',
      }));
    settings.push(...learning, { name, value: '1', reason: 'replies of masqueraded IPv6 servers are forwarded' });
  }
  return settings;
}

/**
 * Without promote_secondaries, deleting a subnet's primary address also deletes all its secondary addresses
 * (ip-sysctl).
 */
function promoteSecondaries(desired: DesiredNetwork): Setting[] {
  if (!desired.addresses.some(({ address }) => familyOf(address) === 'ipv4')) return [];
  const reason = 'removing a virtual IP must not remove other addresses in its subnet';
  return [{ name: 'net.ipv4.conf.all.promote_secondaries', value: '1', reason }];
}

/** Lists the distinct sysctls of a desired network, in the order in which they are set. */
export function settingsFor(desired: DesiredNetwork, values: SettingValues, managed: ManagedNetwork): Setting[] {
  const settings = [
    ...forwarding(desired, values, managed),
    ...suppressArpForVirtualIps(desired),
    ...acceptOwnVirtualIps(desired, values, managed),
    ...acceptPrivateRequests(desired, values, managed),
    ...openReversePath(desired, values, managed),
    ...refuseRedirects(desired),
    ...promoteSecondaries(desired),
  ];
  return settings.filter(({ name }, index) => settings.findIndex((one) => one.name === name) === index);
}

/** How a packet reaches the real server; ipvsadm(8) `-g` gatewaying, `-m` masquerading, `-i` ipip. */
export const FORWARDING_METHODS = ['direct-routing', 'masquerading', 'tunneling'] as const;
export type ForwardingMethod = (typeof FORWARDING_METHODS)[number];

export const PROTOCOLS = ['tcp', 'udp', 'sctp'] as const;
export type Protocol = (typeof PROTOCOLS)[number];

export const ADDRESS_FAMILIES = ['ipv4', 'ipv6'] as const;
export type AddressFamily = (typeof ADDRESS_FAMILIES)[number];

/** The ways in which an agent can read and change the kernel's IPVS table. */
export const IPVS_DRIVERS = ['netlink', 'ipvsadm'] as const;
export type IpvsDriver = (typeof IPVS_DRIVERS)[number];

/** Schedulers of ipvsadm(8) and the kernel's ip_vs_* modules; a kernel may lack some. */
export const SCHEDULERS = [
  'rr', 'wrr', 'lc', 'wlc', 'lblc', 'lblcr', 'dh', 'sh', 'sed', 'nq', 'fo', 'ovf', 'mh', 'twos',
] as const; // prettier-ignore
export type Scheduler = (typeof SCHEDULERS)[number];

/** Flags of the hashing schedulers, ipvsadm(8) `-b`. */
export const SCHEDULER_FLAGS = ['sh-fallback', 'sh-port', 'mh-fallback', 'mh-port'] as const;
export type SchedulerFlag = (typeof SCHEDULER_FLAGS)[number];

/** Encapsulations of the forwarding method `tunneling`, ipvsadm(8) `--tun-type`. */
export const TUNNEL_TYPES = ['ipip', 'gue', 'gre'] as const;
export type TunnelType = (typeof TUNNEL_TYPES)[number];

/** Checksums of an encapsulation, ipvsadm(8) `--tun-nocsum`, `--tun-csum`, `--tun-remcsum`; `remote` is for gue only, ipip has none. */
export const TUNNEL_CHECKSUMS = ['none', 'checksum', 'remote'] as const;
export type TunnelChecksum = (typeof TUNNEL_CHECKSUMS)[number];

/** Engines that identify a persistent client by a packet's payload, ipvsadm(8) `--pe`. */
export const PERSISTENCE_ENGINES = ['sip'] as const;
export type PersistenceEngine = (typeof PERSISTENCE_ENGINES)[number];

/** `graceful` waits for connections and persistent clients, `firm` only for connections, and `immediate` cuts them. */
export const DRAIN_MODES = ['graceful', 'firm', 'immediate'] as const;
export type DrainMode = (typeof DRAIN_MODES)[number];

/** The roles that a node can have in the cluster. */
export const MACHINE_ROLES = [
  'manager',
  'director',
  'app-server',
  'sms',
  'standby',
  'storage',
  'witness',
  'dns',
  'mail',
] as const;
export type MachineRole = (typeof MACHINE_ROLES)[number];

/** The state that an admin sets for a real server in one service. */
export const ADMIN_STATES = ['enabled', 'drain', 'disabled'] as const;
export type AdminState = (typeof ADMIN_STATES)[number];

/** The observed state of any object. A stale observation is `unknown`, never its last good value. */
export const OBSERVED_STATES = ['up', 'degraded', 'down', 'unknown'] as const;
export type ObservedState = (typeof OBSERVED_STATES)[number];

export const WEIGHT_DEFAULT = 1;
/** ipvsadm(8) 1.31: weights are 0 to 2147483647; 0 is quiescent. */
export const WEIGHT_MAX = 2_147_483_647;
/** ipvsadm(8): `-x` and `-y` accept 0 (no threshold) to 65535 connections. */
export const THRESHOLD_MAX = 65_535;
/** ip_vs.h: the largest persistence timeout that the kernel accepts, in seconds (31 days). */
export const PERSISTENCE_MAX_SECONDS = 86_400 * 31;
/** A firewall mark is a 32-bit number; 0 means "no mark". */
export const FIREWALL_MARK_MAX = 4_294_967_295;
/** Marks that are reserved for the directors' probes through a virtual IP. Services cannot use them. */
export const PATH_PROBE_MARKS = { first: 0x4400_0000, last: 0x4400_ffff } as const;
/**
 * Marks that directors set on the packets of services with several ports or addresses, one mark per service. IPVS
 * compares all 32 bits. Bits 14 and 15 stay 0, because kube-proxy tests them individually.
 */
export const SERVICE_MARKS = { first: 0x4401_0000, last: 0x4401_3fff } as const;
/**
 * Limits per service for port ranges, and for pairs of range and address. Each pair is an entry in the director's
 * nftables map.
 */
export const PORT_RANGES_MAX = 256;
export const PACKET_ENTRIES_MAX = 1024;
/**
 * The user ids of sites, identical on all nodes. They lie above the ids that Debian assigns to people, and below
 * systemd's range.
 */
export const SITE_UIDS = { first: 30_000, last: 59_999 } as const;

import { DRAIN_MODES } from '#libs/domain';
import { z } from 'zod';
import { installedPackage } from './packages.js';
import { commandOutcome } from './commands.js';
import { cronRunReport } from './cron.js';
import { observedDatabaseServer, observedDatabaseSocket } from './databases.js';
import { kernelSettings, syncDaemon } from './director-settings.js';
import { observedFailover } from './failover.js';
import { observedFirewall } from './firewall.js';
import { etcdVersion, observedArbiter } from './redundancy/arbiter.js';
import { observedManagerPair } from './redundancy/manager-pair.js';
import { observedStandbyData } from './redundancy/standby-data.js';
import { observedWriterRole } from './redundancy/writer-roles.js';
import { nodeLoad } from './node-load.js';
import { listHash } from './shared-lists.js';
import { observedPhp } from './site-php.js';
import { observedSite } from './sites.js';
import { HOST_MONITORS_MAX, observedHostMonitor } from './sms/host-monitors.js';
import { statisticsReport } from './statistics.js';
import { observedCopy, observedMount, observedReplica, observedStore } from './storage.js';
import { observedNameServer } from './dns.js';
import { observedMailServer } from './mail.js';
import { observedUploadServer } from './uploads.js';
import { observedWebTools } from './web-tools.js';
import {
  device,
  id,
  instant,
  ip,
  line,
  machineRole,
  name,
  port,
  realServerConfig,
  virtualServiceConfig,
  virtualServiceKey,
} from './values.js';
import { observedNetworkSettings } from './network-settings.js';
import { observedRecovery } from './recovery.js';
import { observedRouting } from './address-providers.js';
import { observedOverlay } from './overlay.js';
import { observedRouterCheck } from './router-check.js';

/** Seconds after which an observation is stale and shown as unknown. */
export const OBSERVATION_TTL_SECONDS = 10;
/** Seconds between two full reports of an agent. */
export const REPORT_INTERVAL_SECONDS = 2;

const counters = z.object({
  connections: z.number(),
  packetsIn: z.number(),
  packetsOut: z.number(),
  bytesIn: z.number(),
  bytesOut: z.number(),
});

/** One step in the chain of decisions from a probe to the weight in the kernel. The stages are listed in order. */
export const cause = z.object({
  stage: z.enum(['probe', 'rise-fall', 'admin', 'drain', 'pool', 'slow-start', 'feedback', 'weight', 'kernel']),
  /** An explanation for the admin. */
  text: line(300),
  since: instant,
});

/** One check of one real server. */
export const observedCheck = z.object({
  name,
  kind: line(20),
  state: z.enum(['up', 'down', 'unknown']),
  reason: line(300),
  since: instant,
  consecutive: z.int(),
  lastLatencyMs: z.number().nullable(),
});

/** The progress of a drain. */
export const observedDrain = z.object({
  mode: z.enum(DRAIN_MODES),
  since: instant,
  /** Clients whose persistence still points here. */
  pinnedClients: z.number(),
  /** The rate at which connections ended in the last few minutes. Null until it can be estimated. */
  endingPerMinute: z.number().nullable(),
  /** The estimated time until no connections remain at that rate. Null if it cannot be estimated. */
  emptyInSeconds: z.number().nullable(),
});

/** The current state of a pool as a whole. */
export const observedPool = z.object({
  /**
   * `sorry`: the sorry servers answer. `panic`: too few servers are healthy, so all serve. `empty`: no server answers.
   */
  state: z.enum(['serving', 'sorry', 'panic', 'empty']),
  reason: line(300),
  since: instant,
  healthyServers: z.int(),
  totalServers: z.int(),
  healthyWeight: z.number(),
  /** True in panic if only the servers that still serve cached pages are used. */
  servesCachedPages: z.boolean().optional(),
});

/** The state of a real server, and the reasons for its current weight. */
export const observedRealServer = z.object({
  id: id.nullable(),
  address: ip,
  port,
  config: realServerConfig.nullable(),
  health: z
    .strictObject({
      state: z.enum(['up', 'down', 'unknown', 'unchecked']),
      reason: line(300),
      since: instant,
      consecutive: z.int(),
      lastLatencyMs: z.number().nullable(),
    })
    .nullable(),
  /** While the server is down: the reason of `health` without the counts of failures. */
  lastingReason: line(300).optional(),
  /** What the server answered to its only check, such as `200`. */
  answer: line(40).optional(),
  /** A `sorry` server stands in for the pool. */
  role: z.enum(['pool', 'sorry']),
  checks: z.array(observedCheck).max(8),
  causes: z.array(cause).max(16),
  /** Whether the kernel has the weight that the director decided on. It is sent with `causes`. */
  isAsDecided: z.boolean().optional(),
  drain: observedDrain.nullable(),
  activeConnections: z.number(),
  inactiveConnections: z.number(),
  /** Persistence templates: clients that are bound to this server. */
  persistentConnections: z.number(),
  counters: counters.nullable(),
});

export const observedVirtualService = z.object({
  id: id.nullable(),
  key: virtualServiceKey,
  config: virtualServiceConfig.nullable(),
  /** `foreign`: in the kernel but not managed by Directorate. `missing`: managed but not in the kernel. */
  presence: z.enum(['ours', 'foreign', 'missing']),
  counters: counters.nullable(),
  pool: observedPool.nullable(),
  realServers: z.array(observedRealServer).max(4096),
});

export const machineAddressObserved = z.object({
  device,
  address: ip,
  prefixLength: z.int(),
  mac: line(32).nullable(),
  managed: z.boolean(),
});

export const reportedFailure = z.object({
  subject: line(200),
  message: line(1000),
  part: line(40).optional(),
  /** The service ids, service keys and addresses that the failure affects. If absent, it affects the whole part. */
  concerns: z.array(line(100)).max(200).optional(),
});

const linkTraffic = z.object({
  device,
  /** The traffic in bytes per second. */
  receivedPerSecond: z.int().min(0),
  sentPerSecond: z.int().min(0),
});
export type LinkTraffic = z.infer<typeof linkTraffic>;

export const NETWORK_PORTS_MAX = 32;
export const networkPort = z.object({
  name: device,
  mac: z.string().max(100),
  hasLink: z.boolean(),
  bond: z.object({ mode: line(30), members: z.array(z.string().max(15)).max(NETWORK_PORTS_MAX) }).nullable(),
});
export type NetworkPortReport = z.infer<typeof networkPort>;

export const machineResources = z.object({
  processors: z.int().min(1),
  memoryBytes: z.number().min(0),
  /** The memory available to programs, as the kernel estimates it. */
  memoryFreeBytes: z.number().min(0),
  /** The size of the file system that holds the agent's state directory. */
  diskBytes: z.number().min(0),
  diskFreeBytes: z.number().min(0),
  /** The traffic of each network interface that has an address. */
  links: z.array(linkTraffic).max(20).optional(),
  ports: z.array(networkPort).max(NETWORK_PORTS_MAX).optional(),
});
export type MachineResources = z.infer<typeof machineResources>;

const restartNeeded = z.object({ program: line(100), remedy: line(500) });

export const STATE_EXCEPTIONS_MAX = 100;

/** An agent's complete report on its node. Fields from later releases are ignored. */
export const machineReport = z.object({
  kind: z.literal('machine'),
  at: instant,
  agentVersion: line(40),
  bootId: line(64),
  hostname: line(255),
  kernelRelease: line(100),
  uptimeSeconds: z.number(),
  roles: z.array(machineRole).max(10),
  /** Revision of the last document that was applied without a failing step; 0 before the first. */
  appliedRevision: z.int().min(0),
  /** The revision applied for each part, except for the items that failures list in `concerns`. */
  applied: z.record(z.string().max(40), z.int().min(0)).optional(),
  /** Set when the node's admin has requested to leave the cluster. Each request has a new id. */
  leaveRequest: id.optional(),
  /** The steps that failed in the last reconciliation, with the tool's error message. */
  failures: z.array(reportedFailure).max(100),
  addresses: z.array(machineAddressObserved).max(4096),
  virtualServices: z.array(observedVirtualService).max(4096),
  /** The state of the node's own certificate. An agent that does not renew it leaves this out. */
  certificate: z
    .object({
      expiresAt: instant,
      /** A renewal request (PKCS #10). Null if renewal is not due yet. */
      csrPem: z.string().max(8192).nullable(),
    })
    .optional(),
  /** Why this host does not act as the node: its disk came from another host. */
  held: line(1000).optional(),
  /** Null if the agent does not report its load or could not measure it. */
  load: nodeLoad.nullable().default(null),
  /** Total and free resources. */
  resources: machineResources.optional(),
  /** The tunnel modules that are loaded or loadable. */
  tunnelModules: z.array(line(20)).max(10).optional(),
  /** Whether IPVS is loaded or loadable. Nodes that are not directors report it too. */
  hasIpvs: z.boolean().optional(),
  /** Whether etcd, which voters need, is installed. Absent if unknown. */
  hasEtcd: z.boolean().optional(),
  /** The version of the installed etcd. Absent if unknown. */
  etcdVersion: etcdVersion.optional(),
  /** The programs that were updated, but that the agent cannot restart without an interruption. Absent if none. */
  restartsNeeded: z.array(restartNeeded).max(64).optional(),
  /** The node's own backup destination, which replaces the cluster's. Absent if it has none. */
  ownBackupPlace: line(1000).optional(),
  /** The destination of the cluster that the reported backups are in. After a change, it is briefly the former one. */
  backupDestination: z.object({ place: z.string().max(1100), markerId: line(64).nullable() }).optional(),
  /** The Debian packages that the node's stores, sites and databases need, and that it lacks. Absent if none. */
  missingPackages: z.array(line(60)).max(200).optional(),
  /** The addresses and bonds that were configured through the cluster. */
  networkSettings: observedNetworkSettings.optional(),
  /** Sent only while the node is in the overlay network. */
  overlay: observedOverlay.optional(),
  /** Sent only while the document has the section of the same name. */
  firewall: observedFirewall.optional(),
  /** Set while `directorate-agent doctor` waits for the node's firewall plan. */
  firewallPlanRequest: id.optional(),
  /** Whether drbd-utils is installed. */
  hasDrbd: z.boolean().optional(),
  /** Each `NodeAbility` that the agent has on this host. */
  abilities: z.array(line(40)).max(16).optional(),
  /** The packages of Directorate on the node. Sent with the ability `upgrade`, by agents since 0.5. */
  installedPackages: z.array(installedPackage).max(16).optional(),
  /** The sections of the machine document that the agent knows. */
  sections: z.array(line(40)).max(64).optional(),
  /** The stores that this node hosts. */
  stores: z.array(observedStore).max(64).optional(),
  storeReplica: observedReplica.optional(),
  mounts: z.array(observedMount).max(64).optional(),
  copies: z.array(observedCopy).max(64).optional(),
  /** Sent only while the document has the section of the same name. */
  databaseServers: z.array(observedDatabaseServer).max(64).optional(),
  /** Whether this app server can connect to the database services on other nodes. Since 0.5. */
  databaseSockets: z.array(observedDatabaseSocket).max(64).optional(),
  /** Sent only while the document has the section of the same name. */
  recoveries: z.array(observedRecovery).max(128).optional(),
  sites: z.array(observedSite).max(10_000).optional(),
  /** The number of further sites that are served as configured. They are omitted to keep this frequent report small. */
  sitesOmitted: z.int().min(0).optional(),
  /** The hash of the list of sites that `sites` and `sitesOmitted` describe. It says which sites were omitted. */
  sitesHash: listHash.optional(),
  /**
   * The revision up to which the node has stopped and resumed its sites, whatever else has failed, and the sites for
   * which it could not. Absent if there are too many of those. Agents before 0.5 omit it.
   */
  siteStates: z
    .object({
      revision: z.int().min(0),
      exceptions: z.array(z.object({ id, message: line(1000) })).max(STATE_EXCEPTIONS_MAX),
    })
    .optional(),
  php: observedPhp.optional(),
  /** Sent only while the document has the section `uploads`. */
  uploadServers: z.array(observedUploadServer).max(8).optional(),
  /** Sent only while the document has the section `dns`. */
  nameServer: observedNameServer.optional(),
  /** Sent only while the document has the section `mail`. */
  mailServer: observedMailServer.optional(),
  /** Sent only while the document has the section `webTools`. */
  webTools: observedWebTools.optional(),
  /** The virtual IPs that the node shares with other directors. Sent only if its document has that section. */
  failover: observedFailover.optional(),
  /** Covers virtual IPs and the addresses of roles. */
  routerCheck: observedRouterCheck.optional(),
  /** Sent only while the document has the section `addressProviders`. */
  routing: z.array(observedRouting).max(1024).optional(),
  /** `arbiter` and the next two fields are each sent only while the document has the section of the same name. */
  arbiter: observedArbiter.optional(),
  managerPair: observedManagerPair.optional(),
  writerRoles: z.array(observedWriterRole).max(256).optional(),
  /** Absent on a node without catalogue directories and copies. */
  standbyData: observedStandbyData.optional(),
  /** The heartbeats from the other gateway of the node's SMS pair, if the two monitor each other. */
  smsPartner: observedArbiter.shape.heartbeats.optional(),
  hostMonitors: z.array(observedHostMonitor).max(HOST_MONITORS_MAX).optional(),
  /** Empty on nodes that are not directors. */
  schedulers: z.array(line(20)).max(50),
  /** The capabilities and settings of IPVS. Null on nodes that are not directors. */
  ipvs: z
    .strictObject({
      driver: z.enum(['netlink', 'ipvsadm']),
      /** The IPVS version as the kernel prints it, such as `1.2.1`. */
      version: line(20),
      connectionTableSize: z.int(),
      tunnelTypes: z.array(line(20)).max(10),
      persistenceEngines: z.array(line(20)).max(10),
      timeouts: z.object({ tcpSeconds: z.int(), tcpFinSeconds: z.int(), udpSeconds: z.int() }),
      sync: z.array(syncDaemon).max(4),
      settings: kernelSettings,
    })
    .nullable(),
  services: z
    .array(
      z.object({
        name: name,
        state: z.enum(['running', 'stopped', 'failed']),
        detail: line(300),
        since: instant,
      }),
    )
    .max(256),
});

/**
 * A report whose services are not validated yet. The services make up most of a report, and can be validated one by
 * one.
 */
export const machineReportFrame = machineReport.extend({ virtualServices: z.array(z.unknown()).max(4096) });

/** An event on the node. */
export const eventReport = z.object({
  kind: z.literal('event'),
  at: instant,
  event: z.enum([
    'drift-repaired',
    'health-changed',
    'apply-failed',
    'agent-started',
    'service-changed',
    'foreign-found',
    'pool-changed',
    'drain-finished',
    'service-quarantined',
    'virtual-ips-moved',
  ]),
  severity: z.enum(['info', 'warning', 'error']),
  subject: line(200),
  message: line(1000),
  /** For drift, the steps that repaired it, each as an ipvsadm or ip command. */
  steps: z.array(line(500)).max(1000),
});

export const outcomeReport = z.object({ kind: z.literal('outcome'), at: instant, outcome: commandOutcome });
export const progressReport = z.object({
  kind: z.literal('progress'),
  at: instant,
  commandId: id,
  percent: z.number().min(0).max(100),
  message: line(1000),
});

/** One entry of a node's report stream, stored as JSON in the field `report`. */
export const report = z.discriminatedUnion('kind', [
  machineReport,
  eventReport,
  outcomeReport,
  progressReport,
  statisticsReport,
  cronRunReport,
]);
export type Report = z.infer<typeof report>;
export type MachineReport = z.infer<typeof machineReport>;
export type RestartNeeded = z.infer<typeof restartNeeded>;
export type EventReport = z.infer<typeof eventReport>;
export type ObservedVirtualService = z.infer<typeof observedVirtualService>;
export type ObservedRealServer = z.infer<typeof observedRealServer>;
export type Cause = z.infer<typeof cause>;
export type ObservedCheck = z.infer<typeof observedCheck>;
export type ObservedDrain = z.infer<typeof observedDrain>;
export type ObservedPool = z.infer<typeof observedPool>;

/** The subject of a director's failure to count connections. */
export const COUNTING = 'IPVS statistics';
/** If this is false, the report has zeros in place of the connection counts. */
export const hasCounted = ({ failures }: Pick<MachineReport, 'failures'>): boolean =>
  !failures.some(({ subject }) => subject === COUNTING);

import { DRAIN_MODES } from '#libs/domain';
import { z } from 'zod';
import { commandOutcome } from './commands.js';
import { kernelSettings, syncDaemon } from './director-settings.js';
import { observedFailover } from './failover.js';
import { observedArbiter } from './redundancy/arbiter.js';
import { observedManagerPair } from './redundancy/manager-pair.js';
import { observedWriterRole } from './redundancy/writer-roles.js';
import { nodeLoad } from './node-load.js';
import { observedSite } from './sites.js';
import { statisticsReport } from './statistics.js';
import { observedCopy, observedMount, observedReplica, observedStore } from './storage.js';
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

/** One link of the chain from a probe to the kernel's weight, in that order. */
export const cause = z.object({
  stage: z.enum(['probe', 'rise-fall', 'admin', 'drain', 'pool', 'slow-start', 'feedback', 'weight', 'kernel']),
  /** A sentence for people. */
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

/** How far a drain is. */
export const observedDrain = z.object({
  mode: z.enum(DRAIN_MODES),
  since: instant,
  /** Clients whose persistence still points here. */
  pinnedClients: z.number(),
  /** Connections that end per minute, from the decay of the last minutes; null while that cannot be told. */
  endingPerMinute: z.number().nullable(),
  /** Seconds until it is empty by that curve; null: not to be foreseen. */
  emptyInSeconds: z.number().nullable(),
});

/** How a pool as a whole is decided upon now. */
export const observedPool = z.object({
  /** `sorry`: sorry servers answer. `panic`: too few are healthy, so all serve. `empty`: nobody does. */
  state: z.enum(['serving', 'sorry', 'panic', 'empty']),
  reason: line(300),
  since: instant,
  healthyServers: z.int(),
  totalServers: z.int(),
  healthyWeight: z.number(),
});

/** Why a real server has the weight that it has. */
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
  /** `sorry`: stands in for the pool. */
  role: z.enum(['pool', 'sorry']),
  checks: z.array(observedCheck).max(8),
  causes: z.array(cause).max(16),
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
  /** `foreign`: in the kernel, but not ours. `missing`: ours, but not in the kernel. */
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
  /** Ids of services, keys of services and addresses that are not as they shall be for it; absent: the whole part is not. */
  concerns: z.array(line(100)).max(200).optional(),
});

const linkTraffic = z.object({
  device,
  /** Bytes. */
  receivedPerSecond: z.int().min(0),
  sentPerSecond: z.int().min(0),
});
export type LinkTraffic = z.infer<typeof linkTraffic>;

export const machineResources = z.object({
  processors: z.int().min(1),
  memoryBytes: z.number().min(0),
  /** What programs could still get, as the kernel estimates it. */
  memoryFreeBytes: z.number().min(0),
  /** Of the file system that the agent's own folder is on. */
  diskBytes: z.number().min(0),
  diskFreeBytes: z.number().min(0),
  /** Of each network card with an address. Absent: an agent before this field. */
  links: z.array(linkTraffic).max(20).optional(),
});
export type MachineResources = z.infer<typeof machineResources>;

/** What an agent sees of its machine; whole each time. Fields of a later release are skipped. */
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
  /**
   * Per part of the machine: the revision that stands there, but for what failures with `concerns` name. Absent: an agent of release 0.1
   * or 0.2.0, which tells `appliedRevision` only.
   */
  applied: z.record(z.string().max(40), z.int().min(0)).optional(),
  /** Its admin wants it out of the cluster; each request has an id of its own. Only to managers that read messages of version 2. */
  leaveRequest: id.optional(),
  /** Steps that the last reconciliation could not do, with the tool's own words. */
  failures: z.array(reportedFailure).max(100),
  addresses: z.array(machineAddressObserved).max(4096),
  virtualServices: z.array(observedVirtualService).max(4096),
  /** Only to managers that read messages of version 2; absent: its agent cannot renew its certificate. */
  certificate: z
    .object({
      expiresAt: instant,
      /** A request to renew it (PKCS #10); null: there is time. */
      csrPem: z.string().max(8192).nullable(),
    })
    .optional(),
  /** Why the machine does not act as the member: its disk was in another one. Only to managers that read messages of version 2. */
  held: line(1000).optional(),
  /** How busy it is; null: its agent does not tell, or could not measure it. */
  load: nodeLoad.nullable().default(null),
  /** What it has, and how much of that is free. Only to managers that read messages of version 2; absent: its agent does not tell. */
  resources: machineResources.optional(),
  /** Kernel modules for tunnelled packets that it has or can load. Absent: an agent before this field. */
  tunnelModules: z.array(line(20)).max(10).optional(),
  /** Whether its kernel has IPVS or can load it, also on machines that direct nothing. Absent: an agent before this field. */
  hasIpvs: z.boolean().optional(),
  /** Whether it has the program that voters run. Absent: not known. */
  hasEtcd: z.boolean().optional(),
  /** Whether drbd-utils is installed. */
  hasDrbd: z.boolean().optional(),
  /** Sections of the machine document that its agent knows. Only to managers that read messages of version 2; absent: none. */
  sections: z.array(line(40)).max(64).optional(),
  /** Stores that it keeps, and stores and sites that it uses. Only to managers that read messages of version 2; absent: none. */
  stores: z.array(observedStore).max(64).optional(),
  storeReplica: observedReplica.optional(),
  mounts: z.array(observedMount).max(64).optional(),
  copies: z.array(observedCopy).max(64).optional(),
  sites: z.array(observedSite).max(10_000).optional(),
  /** So many more sites are served as told and not in that list: a long one would be sent every two seconds. Absent: none. */
  sitesOmitted: z.int().min(0).optional(),
  /** Virtual IPs that it carries with other directors. Only to managers whose document has that section; absent: none. */
  failover: observedFailover.optional(),
  /** Each only while its document has the section of that name. */
  arbiter: observedArbiter.optional(),
  managerPair: observedManagerPair.optional(),
  writerRoles: z.array(observedWriterRole).max(256).optional(),
  /** What it hears of the other gateway of its SMS pair, if they monitor each other. */
  smsPartner: observedArbiter.shape.heartbeats.optional(),
  /** Only directors know; empty elsewhere. */
  schedulers: z.array(line(20)).max(50),
  /** What the kernel's IPVS can do and how it is set; null on machines that direct nothing. */
  ipvs: z
    .strictObject({
      driver: z.enum(['netlink', 'ipvsadm']),
      /** As the kernel prints it, `1.2.1`. */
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

/** The same with services that are not looked at yet: they are most of it, and can be checked one by one. */
export const machineReportFrame = machineReport.extend({ virtualServices: z.array(z.unknown()).max(4096) });

/** Something happened on the machine. */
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
  /** For drift: the steps that mended it, each as an ipvsadm or ip command. */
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

/** One entry of a machine's report stream: field `report`, JSON. */
export const report = z.discriminatedUnion('kind', [
  machineReport,
  eventReport,
  outcomeReport,
  progressReport,
  statisticsReport,
]);
export type Report = z.infer<typeof report>;
export type MachineReport = z.infer<typeof machineReport>;
export type EventReport = z.infer<typeof eventReport>;
export type ObservedVirtualService = z.infer<typeof observedVirtualService>;
export type ObservedRealServer = z.infer<typeof observedRealServer>;
export type Cause = z.infer<typeof cause>;
export type ObservedCheck = z.infer<typeof observedCheck>;
export type ObservedDrain = z.infer<typeof observedDrain>;
export type ObservedPool = z.infer<typeof observedPool>;

/** The subject of a director's failure to count connections. */
export const COUNTING = 'IPVS statistics';
/** Otherwise the report has zeros in place of the connections that nobody could count. */
export const hasCounted = ({ failures }: Pick<MachineReport, 'failures'>): boolean =>
  !failures.some(({ subject }) => subject === COUNTING);

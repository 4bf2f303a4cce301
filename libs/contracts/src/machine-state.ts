import { DRAIN_MODES, TUNNEL_TYPES } from '#libs/domain';
import { z } from 'zod';
import { directorSettings } from './director-settings.js';
import { CHECK_PATHS, serviceHealth } from './health-check.js';
import { poolPolicy } from './pool.js';
import { documentSections } from './sections.js';
import { listHashes } from './shared-lists.js';
import {
  adminState,
  id,
  ip,
  line,
  machineRole,
  name,
  port,
  realServerConfig,
  servicePackets,
  virtualServiceConfig,
  virtualServiceKey,
} from './values.js';
import { uplinkIp } from './address-providers.js';

export const directorRealServer = z.object({
  id,
  nodeId: id.nullable(),
  address: ip,
  port,
  config: realServerConfig,
  adminState,
  /** How connections end while `adminState` is `drain`. */
  drainMode: z.enum(DRAIN_MODES),
  /** Overrides the path of all checks for this server. */
  checkPath: z.enum(CHECK_PATHS).optional(),
  /** Where the node's agent reports its load. Null for a server that is not a node of the cluster. */
  agent: z.object({ machineId: id, address: ip, port: port.min(1) }).nullable(),
});

export const directorVirtualService = z.object({
  id,
  name: name,
  key: virtualServiceKey,
  /**
   * The packets that the director marks for a firewall-mark service. Absent if another program sets the mark.
   */
  packets: servicePackets.optional(),
  config: virtualServiceConfig,
  health: serviceHealth,
  pool: poolPolicy,
  realServers: z.array(directorRealServer).max(4096),
  /**
   * Real and sorry servers whose node has not yet confirmed that it is prepared for the service. Until the node
   * confirms, such a server has weight 0, is left out of the table, or is reached in the same way as before. `weight`
   * is the weight that the server gets afterwards.
   */
  awaited: z
    .array(z.object({ id, node: name, weight: realServerConfig.shape.weight }))
    .max(8192)
    .optional(),
});

/**
 * An address that the node must hold. With `announce`, it sends gratuitous ARP or an unsolicited NA after adding it.
 */
export const machineAddress = z.object({
  address: ip,
  prefixLength: z.int().min(1).max(128),
  purpose: z.enum(['virtual-ip', 'quorum-ip']),
  announce: z.boolean(),
  /** True if Directorate manages the address as it is, even if another program assigned it. */
  adopted: z.boolean().optional(),
  /**
   * True if no conflict check has run yet, so the node must probe the segment before adding the address. Needs message
   * version 2.
   */
  askFirst: z.boolean().optional(),
  uplinkIp,
});

/** What a node needs in order to be a real server behind one virtual IP or mark with one forwarding method. */
export const realServerPreparation = z.discriminatedUnion('method', [
  z.object({ method: z.literal('direct-routing'), virtualIp: ip }),
  z.object({
    method: z.literal('tunneling'),
    virtualIp: ip,
    /** Absent: ipip. */
    encapsulation: z.enum(TUNNEL_TYPES).optional(),
    /** UDP port of gue. */
    port: port.optional(),
  }),
  /** Replies from address:port go back through the director. */
  z.object({
    method: z.literal('masquerading'),
    address: ip,
    port,
    protocol: z.enum(['tcp', 'udp', 'sctp']).nullable(),
    directorIp: ip,
    /** The other directors that check this server. Replies to them must not depend on `directorIp`. */
    checkedBy: z.array(ip).max(4096).optional(),
  }),
]);

/**
 * The complete desired state of one node. Fields from later releases are ignored. It is always safe to apply a document
 * twice, late, or after a missed revision.
 */
export const machineState = z.object({
  version: z.literal(1),
  /** The message version that the manager reads. A document that release 0.1 stored has none. */
  messages: z.int().min(2).optional(),
  /**
   * The agent release that the document was built for. An agent stores its document without the fields that it does not
   * know, so every upgrade must bring a new revision, which this field causes. Needs message version 5.
   */
  agentVersion: line(40).optional(),
  clusterId: id,
  machineId: id,
  name: name,
  revision: z.int().min(1),
  epoch: z.int().min(1),
  roles: z.array(machineRole).max(10),
  addresses: z.array(machineAddress).max(4096),
  /** Present on directors only. */
  director: z
    .strictObject({
      virtualServices: z.array(directorVirtualService).max(4096),
      /** Services created by another program that Directorate adopts, such as `tcp 10.0.0.1:80`. */
      adopted: z.array(line(200)).max(4096),
      settings: directorSettings,
    })
    .nullable(),
  realServer: z.array(realServerPreparation).max(8192),
  /** The canonical addresses at which this director and the others are real servers by direct routing or a tunnel. */
  servingDirectors: z.object({ own: z.array(ip).max(4096), others: z.array(ip).max(4096) }).optional(),
  /** An address in the private network, if the node also has a public one. */
  privateIp: ip.optional(),
  /** Which services from the node's own catalogue must run. */
  services: z.array(z.object({ name: name, enabled: z.boolean() })).max(256),
  /** Contains only the sections that the agent has reported as known. */
  sections: documentSections.optional(),
  /** Names the shared lists in `sections`, so that later commands can refer to them. */
  listHashes: listHashes.optional(),
  /** The sections that the agent does not know. This is kept in the manager's copy and never sent to an agent. */
  leftOut: z.array(line(40)).max(64).optional(),
});

export type DirectorRealServer = z.infer<typeof directorRealServer>;
export type DirectorVirtualService = z.infer<typeof directorVirtualService>;
export type MachineAddress = z.infer<typeof machineAddress>;
export type RealServerPreparation = z.infer<typeof realServerPreparation>;
export type MachineState = z.infer<typeof machineState>;

import { z } from 'zod';
import { addressProvider } from './address-providers.js';
import { backupDestinationSection } from './backup-destination.js';
import { backupSchedule } from './backups.js';
import { challengesSection } from './challenges.js';
import { clusterPortsSection } from './cluster-ports.js';
import { databaseServer, databaseSocket } from './databases.js';
import { dnsSection } from './dns.js';
import { failoverSection } from './failover.js';
import { firewallSection } from './firewall.js';
import { mailSection, singleMailSection } from './mail.js';
import { managerWatchdogSection } from './manager-watchdog.js';
import { natSection } from './nat.js';
import { arbiterSection } from './redundancy/arbiter.js';
import { managerPairSection } from './redundancy/manager-pair.js';
import { partnershipSection } from './redundancy/partnership.js';
import { identityData } from './redundancy/standby-data.js';
import { writerRolesSection } from './redundancy/writer-roles.js';
import { sitesSection } from './sites.js';
import { HOST_MONITORS_MAX, hostMonitor } from './sms/host-monitors.js';
import { smsSection } from './sms/sms-configuration.js';
import {
  externalQuotas,
  identityStore,
  keptStore,
  mountedStore,
  outsideCopy,
  siteCopy,
  storeReplicaSection,
} from './storage.js';
import { servedProxy, TRUSTED_PROXIES_MAX } from './trusted-proxies.js';
import { uploadsSection } from './uploads.js';
import { id } from './values.js';
import { recoveryOrder } from './recovery.js';
import { overlaySection } from './overlay.js';
import { webToolsSection } from './web-tools.js';

/**
 * The optional parts of the machine document, each with a name of its own. An agent reports the names that it knows
 * and is sent no others, so a new part needs no new version: add an optional field here and a title below.
 */
export const documentSections = z.object({
  /** Set in a rehearsal of a recovery. The node then keeps its sites and servers from reaching other hosts. */
  rehearsal: z.literal(true).optional(),
  /** The cluster's own encrypted network. */
  overlay: overlaySection.optional(),
  /** Present while the firewall is on. An agent that knows this section also knows the commands `firewall.*`. */
  firewall: firewallSection.optional(),
  /** The nodes that were removed, and whose certificates this node refuses. */
  removedNodes: z.array(id).optional(),
  /** The stores that this node hosts for others. */
  stores: z.array(keptStore).max(64).optional(),
  /** The store that this node replicates with another node. */
  storeReplica: storeReplicaSection.optional(),
  /** The stores that this node mounts. */
  mounts: z.array(mountedStore).max(64).optional(),
  /** The database services that this node runs or manages. */
  databaseServers: z.array(databaseServer).max(64).optional(),
  /** The database services that this node's sites reach as `localhost`. */
  databaseSockets: z.array(databaseSocket).max(64).optional(),
  /** When this node makes its backups. An agent that knows this section also knows the commands `backup.*`. */
  backupSchedule: backupSchedule.optional(),
  /** Where this node's backups go, unless it has a destination of its own. */
  backupDestination: backupDestinationSection.optional(),
  /** The stores and database services whose data this node has to restore. */
  recoveries: z.array(recoveryOrder).max(128).optional(),
  /** The sites that this node serves. */
  sites: sitesSection.optional(),
  /** The addresses and ports that this node's sites must not reach. */
  clusterPorts: clusterPortsSection.optional(),
  /** The public addresses that this node sends to FTPS clients, and that its sites reach without the router. */
  nat: natSection.optional(),
  /** The proxies in front of the sites. */
  trustedProxies: z.array(servedProxy).max(TRUSTED_PROXIES_MAX).optional(),
  /**
   * The sites that this node copies to another store. An agent that knows this section also receives such copies, and
   * makes visitors wait while a site is paused.
   */
  copies: z.array(siteCopy).max(64).optional(),
  /** The sites that this node copies to or from an external NFS server. */
  outsideCopies: z.array(outsideCopy).max(64).optional(),
  /** The external NFS servers on which this node sets the quotas of sites. */
  externalQuotas: z.array(externalQuotas).max(64).optional(),
  /** The keys of this node's SFTP and FTPS servers. Their accounts are in the entries of the sites. */
  uploads: uploadsSection.optional(),
  /** Adminer and Roundcube, if they are turned on. */
  webTools: webToolsSection.optional(),
  /** The zones that this node's name server serves. */
  dns: dnsSection.optional(),
  /** The mail service that this node may run. An agent that knows this section also knows the commands `mail.*`. */
  mail: mailSection.optional(),
  /** Present if this node runs the mail service alone. */
  singleMail: singleMailSection.optional(),
  /** The ACME challenges that this node answers for the panel and the SMS gateways. */
  challenges: challengesSection.optional(),
  /** The configuration of this node's SMS gateway. */
  sms: smsSection.optional(),
  /** The hosts that this node monitors. */
  hostMonitors: z.array(hostMonitor).max(HOST_MONITORS_MAX).optional(),
  /** The virtual IPs that fail over between this node and other directors. They are not listed in `addresses`. */
  failover: failoverSection.optional(),
  /** The providers that route addresses which this node may hold. */
  addressProviders: z.array(addressProvider).optional(),
  /** Who votes on writer roles. */
  arbiter: arbiterSection.optional(),
  /**
   * How this node and the other voter decide while there is no witness. An agent that knows this section can vote
   * alone.
   */
  partnership: partnershipSection.optional(),
  /** The manager pair that this node belongs to, or belonged to before the pair was removed. */
  managerPair: managerPairSection.optional(),
  /** The roles that only one node may hold at a time. */
  writerRoles: writerRolesSection.optional(),
  /** The directories that move with identities. An agent that knows this section knows the commands `identity-data.*`. */
  identityData: z.array(identityData).max(256).optional(),
  /** The stores that must be mounted before this node may hold these identities. */
  identityStores: z.array(identityStore).max(256).optional(),
  /** Whom this node's manager watchdog notifies when no manager is available. */
  lookout: managerWatchdogSection.optional(),
});
export type DocumentSections = z.infer<typeof documentSections>;

/** The name of each section in messages for the admin. */
export const SECTION_TITLES: Readonly<Record<string, string>> = {
  rehearsal: 'rehearsal of a recovery',
  overlay: 'overlay network',
  firewall: 'firewall',
  removedNodes: 'revoked certificates of removed nodes',
  stores: 'hosted stores',
  storeReplica: 'replicated store',
  mounts: 'shared storage',
  databaseServers: 'database services',
  databaseSockets: 'access to databases',
  backupSchedule: 'backup schedule',
  backupDestination: 'backup destination',
  recoveries: 'recovery of lost data',
  sites: 'sites',
  clusterPorts: 'internal ports that are closed to sites',
  nat: 'public addresses behind NAT',
  trustedProxies: 'trusted proxies',
  copies: 'site moves',
  outsideCopies: 'site moves to and from external NFS servers',
  externalQuotas: 'quotas on external NFS servers',
  uploads: 'SFTP',
  webTools: 'Adminer and webmail',
  dns: 'DNS',
  mail: 'mail service',
  singleMail: 'mail service without a standby',
  challenges: 'certificates for service domains',
  sms: 'SMS gateway',
  hostMonitors: 'host monitors',
  failover: 'automatic failover between directors',
  addressProviders: 'address providers',
  arbiter: 'voting on writer roles',
  partnership: 'voting without a witness',
  managerPair: 'manager pair',
  writerRoles: 'writer roles',
  identityData: 'data copies for standbys',
  identityStores: 'stores of identities',
  lookout: 'alarms while no manager is available',
};

/** The sections that a program of this release knows. */
export const KNOWN_SECTIONS: readonly string[] = Object.keys(documentSections.shape);

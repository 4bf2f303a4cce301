import type { EntityManager } from 'typeorm';
import type { PoolPolicy } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { NameColumns } from '../../fleet/machine-documents/virtual-service-key.js';
import { PANEL_TAG } from '../../load-balancing/services/panel-service.js';
import { PAIRING_TAG } from '../../load-balancing/services/node-address-rules.js';
import type { RealServerEntity } from '../../load-balancing/services/real-server.entity.js';
import type { MachineAddress } from '../../fleet/machines/machine.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { findProvider } from '../../fleet/machine-documents/routed-addresses.js';
import { readAddressProviders } from '../../load-balancing/providers/address-provider.entity.js';

interface LostNode {
  readonly id: string;
  readonly name: string;
  readonly addresses: readonly MachineAddress[];
  readonly agentPort: number;
  readonly redisHash: string | null;
}

/** An address at which clients reach the cluster. */
export interface ServiceAddress {
  readonly address: string;
  readonly use: 'virtual IP' | 'node address' | 'mail address';
  /** Whether an address provider can route it to a host in any network. */
  readonly isRouted?: boolean;
}

export interface AddressPair {
  readonly ipv4: string;
  readonly ipv6: string;
}

export interface LostService extends NameColumns {
  readonly name: string;
  readonly pool: Pick<PoolPolicy, 'sorryServers'>;
  readonly servers: readonly Pick<RealServerEntity, 'id' | 'nodeId' | 'address' | 'port' | 'forwardingMethod'>[];
}

export interface ZoneRecord {
  readonly type: string;
  readonly value: string;
}

export interface Zone {
  readonly id: string;
  readonly name: string;
  /** Only the records that users have entered. The others are derived from the site. */
  readonly records: readonly ZoneRecord[];
}

/** What the backup of the manager says about its cluster. */
export interface LostCluster {
  readonly id: string;
  readonly name: string;
  readonly quorumIp: string | null;
  readonly nodes: readonly LostNode[];
  /** The roles that one node needs to do all the work. */
  readonly roles: MachineRole[];
  readonly addresses: readonly ServiceAddress[];
  /** Those of `addresses` that have a public address. */
  readonly addressesBehindNat: readonly string[];
  readonly addressPairs: readonly AddressPair[];
  /** The virtual services that have an address, oldest first. */
  readonly services: readonly LostService[];
  /** The addresses of the cluster's own software, which has no virtual service at some of them. */
  readonly listeners: readonly { readonly address: string; readonly user: 'sites' | 'DNS service' | 'mail service' }[];
  readonly zones: readonly Zone[];
  readonly counts: Readonly<Record<'sites' | 'databases' | 'mailboxes' | 'smsAccounts' | 'users', number>>;
  /** The size of the files on the stores, when it was last measured. */
  readonly fileBytes: number;
  readonly externalStores: readonly string[];
  readonly externalDatabases: readonly string[];
  readonly smsPairs: readonly string[];
  readonly redundancyGroups: readonly string[];
}

/** The roles follow from the configuration, because a backup may have been made when some nodes were already gone. */
const ROLES = `SELECT 'director' AS name WHERE EXISTS (SELECT FROM address WHERE purpose = 'virtual-ip')
  UNION ALL SELECT 'storage' WHERE EXISTS (SELECT FROM store WHERE kind = 'machine')
  UNION ALL SELECT 'app-server'
  UNION ALL SELECT 'dns' WHERE EXISTS (SELECT FROM dns_service)
  UNION ALL SELECT 'mail' WHERE EXISTS (SELECT FROM mail_service)
  UNION ALL SELECT 'sms' WHERE EXISTS (SELECT FROM sms_account) OR EXISTS (SELECT FROM sms_link)`;

const BEHIND_NAT = `SELECT address AS name FROM address WHERE public_address IS NOT NULL
  UNION SELECT spec->>'address' FROM mail_service WHERE spec->>'publicAddress' <> ''`;

const PAIRS = `SELECT paired_with AS ipv4, address AS ipv6 FROM address
  WHERE paired_with IN (SELECT address FROM address WHERE purpose = 'virtual-ip') ORDER BY id`;

const SERVICES = `SELECT name, kind, family, protocol, address, port, addresses, ports, firewall_mark AS "firewallMark", pool,
    (SELECT coalesce(json_agg(server), '[]') FROM (
       SELECT id, node_id AS "nodeId", address, port, forwarding_method AS "forwardingMethod"
       FROM real_server WHERE virtual_service_id = service.id) server) AS servers
  FROM virtual_service service WHERE address IS NOT NULL AND NOT tags && $1 ORDER BY id`;

const LISTENERS = `SELECT virtual_ip AS address, 'sites' AS "user" FROM site WHERE state <> 'archived'
  UNION SELECT jsonb_array_elements_text(spec->'addresses'), 'DNS service' FROM dns_service
  UNION SELECT spec->>'address', 'mail service' FROM mail_service`;

export async function readLostCluster(tx: EntityManager): Promise<LostCluster> {
  const listNames = async <T extends string>(from: string): Promise<T[]> =>
    (await rowsOf<{ name: T }>(tx, `SELECT name FROM ${from} ORDER BY name`)).map(({ name }) => name);
  const count = async (from: string): Promise<number> => (await listNames(from)).length;
  const [cluster] = await rowsOf<Pick<LostCluster, 'id' | 'name' | 'quorumIp' | 'fileBytes'>>(
    tx,
    `SELECT id, coalesce(name, 'main') AS name, quorum_ip AS "quorumIp",
       (SELECT coalesce(sum(used_bytes), 0)::float8 FROM (
          SELECT DISTINCT ON (store_id) used_bytes FROM store_usage JOIN store ON store.id = store_id
          WHERE kind = 'machine' ORDER BY store_id, hour DESC) newest) AS "fileBytes"
     FROM cluster`,
  );
  if (cluster === undefined) throw new Error('The backup has no cluster');
  return {
    ...cluster,
    nodes: await rowsOf(
      tx,
      'SELECT id, name, addresses, agent_port AS "agentPort", redis_hash AS "redisHash" FROM machine ORDER BY name',
    ),
    roles: await listNames<MachineRole>(`(${ROLES}) roles`),
    addresses: await markRouted(
      tx,
      await rowsOf(
        tx,
        `SELECT address, CASE WHEN node_id IS NULL THEN 'virtual IP' ELSE 'node address' END AS use
       FROM address WHERE purpose = 'virtual-ip'
       UNION SELECT spec->>'address', 'mail address' FROM mail_service
       WHERE spec->>'address' NOT IN (SELECT address FROM address WHERE node_id IS NOT NULL) ORDER BY use DESC, address`,
      ),
    ),
    addressesBehindNat: await listNames(`(${BEHIND_NAT}) translated`),
    addressPairs: await rowsOf(tx, PAIRS),
    services: await rowsOf(tx, SERVICES, [[PANEL_TAG, PAIRING_TAG]]),
    listeners: await rowsOf(tx, LISTENERS),
    zones: await rowsOf(tx, `SELECT id, name, spec->'records' AS records FROM site_object WHERE kind = 'dns-zone'`),
    counts: {
      sites: await count(`site WHERE state <> 'archived'`),
      databases: await count(`site_object WHERE kind = 'database'`),
      mailboxes: await count(`site_object WHERE kind = 'mailbox'`),
      smsAccounts: await count('sms_account'),
      users: await count('app_user'),
    },
    externalStores: await listNames(`store WHERE kind <> 'machine'`),
    externalDatabases: await listNames(`database_service WHERE spec->>'external' IS NOT NULL`),
    smsPairs: await listNames('sms_pair'),
    redundancyGroups: await listNames('redundancy_group'),
  };
}

async function markRouted(tx: EntityManager, services: readonly ServiceAddress[]): Promise<ServiceAddress[]> {
  const addressProviders = await readAddressProviders(tx);
  return services.map((one) => (findProvider(one.address, { addressProviders }) ? { ...one, isRouted: true } : one));
}

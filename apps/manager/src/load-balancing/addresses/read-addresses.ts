import type { EntityManager } from 'typeorm';
import type { MachineRole } from '#libs/domain';
import { preparedRows } from '../../platform/database/prepared.js';
import type { NetworkAddress, NodeAddress, VirtualIp } from '../../fleet/machine-documents/cluster-view.js';
import type { AddressPurpose } from './address.js';

/** Reads the cluster's addresses with the given purpose, oldest first. Node addresses are left out. */
export async function readAddresses(tx: EntityManager, purpose: AddressPurpose): Promise<NetworkAddress[]> {
  const sql =
    'SELECT address, prefix_length AS "prefixLength" FROM address WHERE purpose = $1 AND node_id IS NULL ORDER BY id';
  return preparedRows(tx, sql, [purpose]);
}

/** Reads the virtual IPs, oldest first. */
export async function readVirtualIps(tx: EntityManager): Promise<VirtualIp[]> {
  return preparedRows(
    tx,
    `SELECT address, prefix_length AS "prefixLength", preferred_director_id AS "preferredDirectorId",
       EXISTS (SELECT FROM unasked_address WHERE address_id = address.id) AS "isUnasked"
     FROM address WHERE purpose = 'virtual-ip' AND node_id IS NULL ORDER BY id`,
  );
}

/** The quorum IP has no reservation of its own while it is also a node address. */
export async function readQuorumIp(tx: EntityManager): Promise<NetworkAddress | null> {
  const [quorumIp] = await preparedRows<NetworkAddress>(
    tx,
    `SELECT address, prefix_length AS "prefixLength" FROM address
     WHERE purpose = 'quorum-ip' OR (node_id IS NOT NULL AND address IN (SELECT quorum_ip FROM cluster))`,
  );
  return quorumIp ?? null;
}

/** Reads the nodes' own addresses that services may use, oldest first. */
export async function readNodeAddresses(tx: EntityManager): Promise<NodeAddress[]> {
  return preparedRows(
    tx,
    'SELECT address, prefix_length AS "prefixLength", node_id AS "nodeId" FROM address WHERE node_id IS NOT NULL ORDER BY id',
  );
}

/** Reads all addresses that services may use. Virtual IPs come first, because they can fail over. */
export async function readServiceAddresses(tx: EntityManager): Promise<string[]> {
  const sql = `SELECT address FROM address WHERE purpose = 'virtual-ip' ORDER BY node_id IS NOT NULL, id`;
  return (await preparedRows<{ address: string }>(tx, sql)).map(({ address }) => address);
}

/**
 * Reads the node addresses whose node has this role, with the node's id. The role's servers answer there without a
 * virtual service.
 */
export async function readDirectAddresses(tx: EntityManager, role: MachineRole): Promise<Map<string, string>> {
  const sql = `SELECT address, node_id AS "nodeId" FROM address JOIN machine ON machine.id = node_id
    WHERE $1 = ANY (roles) AND state IN ('member', 'quarantined')`;
  const rows = await preparedRows<Omit<NodeAddress, 'prefixLength'>>(tx, sql, [role]);
  return new Map(rows.map(({ address, nodeId }) => [address, nodeId]));
}

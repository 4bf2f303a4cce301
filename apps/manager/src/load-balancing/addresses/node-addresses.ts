import type { EntityManager } from 'typeorm';
import { livingPair, quorumCarriers } from '../../fleet/cluster/manager-pair.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { findAddressUser } from './address-users.js';
import { AddressEntity } from './address.entity.js';
import { addressInUse } from './taken.js';
import { replaceAddress } from './replace-address.js';

/** Checks that the address is the node's own, and returns its prefix length. `at` is the JSON Pointer to the spec. */
export async function checkNodeAddress(
  tx: EntityManager,
  address: string,
  nodeId: string,
  at: string,
): Promise<number> {
  const sql = `SELECT name, addresses FROM machine WHERE id = $1 AND state IN ('member', 'quarantined')`;
  const [node] = await rowsOf<Pick<Machine, 'name' | 'addresses'>>(tx, sql, [nodeId]);
  if (node === undefined) throw invalidInput([{ pointer: `${at}/nodeId`, message: 'is not a node of this cluster' }]);
  const own = node.addresses.find((one) => one.address === address);
  if (own === undefined) {
    const message = `is not an address of ${node.name}, which has ${node.addresses.map((one) => one.address).join(', ')}`;
    throw invalidInput([{ pointer: `${at}/address`, message }]);
  }
  const cluster = await readCluster(tx);
  if (cluster.quorumIp === address && quorumCarriers(cluster) !== undefined)
    throw addressInUse(address, `${at}/address`, 'is the quorum IP, which moves with the manager');
  return own.prefixLength;
}

/** In a pair, a service gets a node address only if the admin names it. `hint` says what to give at `pointer` instead. */
export async function assertNodeAddressIsDefault(tx: EntityManager, pointer: string, hint: string): Promise<void> {
  if (livingPair(await readCluster(tx)) === null) return;
  throw invalidInput([{ pointer, message: 'is required, because a node address cannot fail over', hint }]);
}

/**
 * Deletes an address at which no node can answer any more. If something has no other address, it stays until the admin
 * moves that, or names a node that has the address.
 */
export async function releaseLostAddress(tx: EntityManager, address: string): Promise<void> {
  await tx.query(
    `UPDATE dns_service SET revision = revision + 1, spec = jsonb_set(spec, '{addresses}', (spec->'addresses') - $1::text)
     WHERE spec->'addresses' ? $1 AND jsonb_array_length(spec->'addresses') > 1`,
    [address],
  );
  if ((await findAddressUser(tx, address)) === null)
    await tx.query('DELETE FROM address WHERE address = $1', [address]);
}

/** For a node that is being removed. IPv6 goes first, so that a DNS service with only these keeps its IPv4 address. */
export async function releaseNodeAddresses(tx: EntityManager, nodeId: string): Promise<void> {
  for (const { address } of await tx.find(AddressEntity, { where: { nodeId }, order: { family: 'DESC' } }))
    await releaseLostAddress(tx, address);
}

/** Moves the services at a node's own addresses to the addresses that have replaced them on that node. */
export async function followNodeAddresses(
  tx: EntityManager,
  { id: nodeId, addresses }: Machine,
  moves: ReadonlyMap<string, string>,
): Promise<void> {
  for (const { address } of await tx.findBy(AddressEntity, { nodeId })) {
    const successor = addresses.find((one) => one.address === moves.get(address));
    if (successor !== undefined) await replaceAddress(tx, address, { ...successor, nodeId });
  }
}

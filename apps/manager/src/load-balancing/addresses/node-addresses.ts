import type { EntityManager } from 'typeorm';
import { quorumCarriers } from '../../fleet/cluster/manager-pair.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { findAddressUser } from './address-users.js';
import { AddressEntity } from './address.entity.js';
import { addressInUse } from './taken.js';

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

/** Deletes the unused addresses of a node that is being removed. The others wait for a node that replaces it. */
export async function releaseNodeAddresses(tx: EntityManager, nodeId: string): Promise<void> {
  for (const { id, address } of await tx.findBy(AddressEntity, { nodeId })) {
    if ((await findAddressUser(tx, address)) === null) await tx.delete(AddressEntity, { id });
  }
}

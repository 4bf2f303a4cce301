import type { EntityManager } from 'typeorm';
import { familyOf, hostPrefixLength } from '#libs/domain';
import type { MachineAddress } from '../../fleet/machines/machine.js';
import { newId } from '../../platform/common/new-id.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import { toNameSuffix } from '../../sites/core/site-services.js';
import type { RecoveryPlan } from '../plan/describe-plan.js';
import type { AddressMoves } from '../plan/new-addresses.js';
import { listZoneAddresses, replaceRecordAddresses } from '../plan/zone-addresses.js';
import { replaceAddress } from '../../load-balancing/addresses/replace-address.js';
import { releaseLostAddress } from '../../load-balancing/addresses/node-addresses.js';

/** Replaces addresses wherever the configuration has them. An address of this host becomes a node address. */
export async function moveAddresses(
  tx: EntityManager,
  { cluster, moves, isRehearsal }: RecoveryPlan,
  { nodeId, addresses: own }: { readonly nodeId: string; readonly addresses: readonly MachineAddress[] },
): Promise<void> {
  for (const { address: from, use } of cluster.addresses) {
    const address = moves.get(from) ?? from;
    const isOwn = own.some((one) => one.address === address) || (isRehearsal && use === 'node address');
    if (use === 'node address' && !isOwn) {
      // This host has no usable address of that IP version.
      await releaseLostAddress(tx, from);
      continue;
    }
    if (isOwn) await serveDirectly(tx, from);
    if (address !== from) await dropPublicAddress(tx, from);
    // The prefix length can differ also for an address that stays.
    const prefixLength = networkOf(address, own)?.prefixLength ?? hostPrefixLength(familyOf(address));
    await replaceAddress(tx, from, { address, prefixLength, nodeId: isOwn ? nodeId : null });
    if (isOwn && use === 'mail address') await ensureNodeAddress(tx, { address, prefixLength }, nodeId);
  }
  // The director then checks that no other host has an address before it assigns it.
  await tx.query(
    `INSERT INTO unasked_address SELECT id FROM address WHERE purpose = 'virtual-ip' ON CONFLICT DO NOTHING`,
  );
  await renameServices(tx, moves);
  for (const zone of cluster.zones.filter((one) => listZoneAddresses(one).some((address) => moves.has(address)))) {
    const records = zone.records.map((record) => replaceRecordAddresses(record, (address) => moves.get(address)));
    // The records of two old servers are equal if both now name this host.
    const distinct = [...new Map(records.map((record) => [JSON.stringify(record), record])).values()];
    await tx.query(
      `UPDATE site_object SET spec = jsonb_set(spec, '{records}', $2), revision = revision + 1 WHERE id = $1`,
      [zone.id, JSON.stringify(distinct)],
    );
  }
  // A trigger raises the serial of each zone to the present time. Secondaries may have a newer zone than the backup.
  await tx.query('UPDATE site_stamp SET stamp = DEFAULT');
}

/** This host answers at its own address without a virtual service, unless that leads to other hosts or ports. */
async function serveDirectly(tx: EntityManager, address: string): Promise<void> {
  const servers = 'virtual_service_id = service.id AND service.address = $1';
  await tx.query(
    `DELETE FROM real_server server USING virtual_service service
     WHERE ${servers} AND node_id IS NOT NULL AND server.port IN (0, service.port)`,
    [address],
  );
  await tx.query(
    `DELETE FROM virtual_service service WHERE address = $1 AND NOT EXISTS (SELECT FROM real_server WHERE ${servers})`,
    [address],
  );
}

/** A mail address has no row of its own. Without one, a later pairing would not know that it cannot move. */
async function ensureNodeAddress(
  tx: EntityManager,
  { address, prefixLength }: MachineAddress,
  nodeId: string,
): Promise<void> {
  await tx.query(
    `INSERT INTO address (id, revision, address, family, prefix_length, purpose, node_id)
     VALUES ($1, 1, $2, $3, $4, 'virtual-ip', $5) ON CONFLICT DO NOTHING`,
    [newId(new Date()), address, familyOf(address), prefixLength, nodeId],
  );
}

/** A public address leads to the address that was lost. */
async function dropPublicAddress(tx: EntityManager, address: string): Promise<void> {
  await tx.query('UPDATE address SET public_address = NULL WHERE address = $1', [address]);
  await tx.query(`UPDATE mail_service SET spec = spec - 'publicAddress' WHERE spec->>'address' = $1`, [address]);
}

/** The services that the manager created are named after their address, such as `web-192-0-2-80`. */
async function renameServices(tx: EntityManager, moves: AddressMoves): Promise<void> {
  const names = (await rowsOf<{ name: string }>(tx, 'SELECT name FROM virtual_service')).map(({ name }) => name);
  for (const [from, to] of moves) {
    for (const name of names.filter((one) => one.endsWith(toNameSuffix(from)))) {
      await tx.query(
        `UPDATE virtual_service SET name = $2
         WHERE name = $1 AND length($2) < 64 AND NOT EXISTS (SELECT FROM virtual_service WHERE name = $2)`,
        [name, name.slice(0, -toNameSuffix(from).length) + toNameSuffix(to)],
      );
    }
  }
}

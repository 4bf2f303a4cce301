import type { EntityManager } from 'typeorm';
import { familyOf, hostPrefixLength } from '#libs/domain';
import type { MachineAddress } from '../../fleet/machines/machine.js';
import { newId } from '../../platform/common/new-id.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import { toNameSuffix } from '../../sites/core/site-services.js';
import type { RecoveryPlan } from '../plan/describe-plan.js';
import type { AddressMoves } from '../plan/new-addresses.js';
import type { ServiceChange } from '../plan/own-addresses.js';
import { listZoneAddresses, replaceRecordAddresses } from '../plan/zone-addresses.js';
import { replaceAddress } from '../../load-balancing/addresses/replace-address.js';
import { releaseLostAddress } from '../../load-balancing/addresses/node-addresses.js';

/** Replaces addresses wherever the configuration has them. An address of this host becomes a node address. */
export async function moveAddresses(
  tx: EntityManager,
  { cluster, moves, atOwnAddresses, isRehearsal }: RecoveryPlan,
  { nodeId, addresses: own }: { readonly nodeId: string; readonly addresses: readonly MachineAddress[] },
): Promise<void> {
  for (const change of atOwnAddresses.services) await changeService(tx, change);
  await tx.query('UPDATE address SET paired_with = NULL');
  for (const { address: from, use } of cluster.addresses) {
    const address = moves.get(from) ?? from;
    const isOwn = own.some((one) => one.address === address) || (isRehearsal && use === 'node address');
    if (use === 'node address' && !isOwn) {
      // This host has no usable address of that IP version.
      await releaseLostAddress(tx, from);
      continue;
    }
    if (address !== from) await dropPublicAddress(tx, from);
    // The prefix length can differ also for an address that stays.
    const prefixLength = networkOf(address, own)?.prefixLength ?? hostPrefixLength(familyOf(address));
    await replaceAddress(tx, from, { address, prefixLength, nodeId: isOwn ? nodeId : null });
    if (isOwn && use === 'mail address') await ensureNodeAddress(tx, { address, prefixLength }, nodeId);
  }
  for (const { ipv4, ipv6 } of atOwnAddresses.pairs)
    await tx.query('UPDATE address SET paired_with = $1 WHERE address = $2', [ipv4, ipv6]);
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

async function changeService(tx: EntityManager, change: ServiceChange): Promise<void> {
  const { name } = change;
  switch (change.kind) {
    case 'remove':
      await tx.query('DELETE FROM virtual_service WHERE name = $1', [name]);
      return;
    case 'narrow':
      await tx.query('UPDATE virtual_service SET address = ($2::text[])[1], addresses = $2 WHERE name = $1', [
        name,
        change.addresses,
      ]);
      return;
    case 'masquerade':
      await tx.query('DELETE FROM real_server WHERE id = ANY ($1)', [change.removedServerIds]);
      await tx.query(
        `UPDATE real_server SET forwarding_method = 'masquerading', tunnel = NULL, revision = revision + 1
         WHERE virtual_service_id = (SELECT id FROM virtual_service WHERE name = $1)`,
        [name],
      );
      if (change.hasSorryChange) await masqueradeSorryServers(tx, name);
  }
}

/** The pool becomes the service's own, because its policy may also apply to services at virtual IPs. */
async function masqueradeSorryServers(tx: EntityManager, name: string): Promise<void> {
  await tx.query(
    `UPDATE virtual_service SET overrides = array_append(array_remove(overrides, 'pool'), 'pool'),
       pool = jsonb_set(pool, '{sorryServers}', (SELECT jsonb_agg(server || '{"forwardingMethod": "masquerading"}')
         FROM jsonb_array_elements(pool->'sorryServers') server))
     WHERE name = $1`,
    [name],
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

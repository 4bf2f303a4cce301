import type { EntityManager } from 'typeorm';
import { familyOf, hostPrefixLength } from '#libs/domain';
import type { MachineAddress } from '../../fleet/machines/machine.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import { toNameSuffix } from '../../sites/core/site-services.js';
import type { RecoveryPlan } from '../plan/describe-plan.js';
import type { AddressMoves } from '../plan/new-addresses.js';
import { listZoneAddresses, replaceRecordAddresses } from '../plan/zone-addresses.js';

/** Replaces addresses wherever the configuration has them. `own` are the addresses of this host. */
export async function moveAddresses(
  tx: EntityManager,
  { cluster, moves }: RecoveryPlan,
  own: readonly MachineAddress[],
): Promise<void> {
  for (const { address: from } of cluster.addresses) {
    const to = moves.get(from) ?? from;
    // The prefix length can differ also for an address that stays.
    await moveServiceAddress(tx, from, to, networkOf(to, own)?.prefixLength ?? hostPrefixLength(familyOf(to)));
  }
  for (const [from, to] of moves) if (from !== to) await movePublication(tx, from, to);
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

/** This is one statement, because a virtual service must always refer to an existing address. */
async function moveServiceAddress(tx: EntityManager, from: string, to: string, prefixLength: number): Promise<void> {
  await tx.query(
    `WITH services AS (
       UPDATE virtual_service SET address = CASE address WHEN $1 THEN $2 ELSE address END,
         addresses = array_replace(addresses, $1, $2)
       WHERE address = $1 OR $1 = ANY (addresses)
     ), sites AS (
       UPDATE site SET virtual_ip = $2, revision = revision + 1 WHERE virtual_ip = $1
     ), name_servers AS (
       UPDATE dns_service SET revision = revision + 1, spec = jsonb_set(spec, '{addresses}',
         to_jsonb(array_replace(ARRAY(SELECT jsonb_array_elements_text(spec->'addresses')), $1, $2)))
       WHERE spec->'addresses' ? $1
     ), mail AS (
       UPDATE mail_service SET revision = revision + 1,
         spec = spec || jsonb_build_object('address', $2::text, 'prefixLength', $3::int)
       WHERE spec->>'address' = $1
     )
     UPDATE address SET address = $2, prefix_length = $3, revision = revision + 1 WHERE address = $1`,
    [from, to, prefixLength],
  );
}

/** A pair stays together. A public address is dropped, because it leads to the address that was lost. */
async function movePublication(tx: EntityManager, from: string, to: string): Promise<void> {
  await tx.query('UPDATE address SET paired_with = $2 WHERE paired_with = $1', [from, to]);
  await tx.query('UPDATE address SET public_address = NULL WHERE address = $1', [to]);
  await tx.query(`UPDATE mail_service SET spec = spec - 'publicAddress' WHERE spec->>'address' = $1`, [to]);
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

import type { EntityManager } from 'typeorm';
import type { AddressEntity } from './address.entity.js';

/**
 * Gives everything that is offered at an address another one. If the cluster has that one already, the two are merged.
 * A merge ends the pair of `from` if the other address has a partner already, or another owner.
 * It is one statement, because a virtual service must always refer to an existing address.
 */
export async function replaceAddress(
  tx: EntityManager,
  from: string,
  to: Pick<AddressEntity, 'address' | 'prefixLength' | 'nodeId'>,
): Promise<void> {
  await tx.query(
    `WITH services AS (
       UPDATE virtual_service SET address = CASE address WHEN $1 THEN $2 ELSE address END,
         revision = revision + 1, addresses = (SELECT array_agg(one ORDER BY place) FROM (
           SELECT one, min(place) AS place
           FROM unnest(array_replace(addresses, $1, $2)) WITH ORDINALITY listed (one, place) GROUP BY one) once)
       WHERE address = $1 OR $1 = ANY (addresses)
     ), sites AS (
       UPDATE site SET virtual_ip = $2, revision = revision + 1 WHERE virtual_ip = $1
     ), name_servers AS (
       UPDATE dns_service SET revision = revision + 1, spec = jsonb_set(spec, '{addresses}',
         to_jsonb(array_replace(ARRAY(
           SELECT one FROM jsonb_array_elements_text(spec->'addresses') one WHERE one = $1 OR one <> $2), $1, $2)))
       WHERE spec->'addresses' ? $1
     ), mail AS (
       UPDATE mail_service SET revision = revision + 1, spec = spec ||
         jsonb_build_object('address', $2::text, 'prefixLength', CASE WHEN $4::text IS NULL THEN $3::int END)
       WHERE spec->>'address' = $1
     ), pairs AS (
       UPDATE address partner SET revision = revision + 1, paired_with = CASE WHEN $1 = $2 OR NOT EXISTS (
           SELECT FROM address WHERE paired_with = $2
             OR (address = $2 AND purpose = 'virtual-ip' AND node_id IS DISTINCT FROM partner.node_id)) THEN $2 END
       WHERE paired_with = $1
     ), merged AS (
       DELETE FROM address WHERE address = $1 AND $1 <> $2
         AND EXISTS (SELECT FROM address WHERE address = $2 AND purpose = 'virtual-ip') RETURNING id
     )
     UPDATE address SET address = $2, prefix_length = $3, node_id = $4, revision = revision + 1
     WHERE address = $1 AND NOT EXISTS (SELECT FROM merged)`,
    [from, to.address, to.prefixLength, to.nodeId],
  );
}

import type { EntityManager } from 'typeorm';
import type { ServedSite } from '#libs/contracts';
import { rowsOf } from '../../platform/database/rows-of.js';
import { type Mailbox, readMailObjects } from './site-mail.js';

/** Mailboxes from before release 0.5 have no number. */
export const generationOf = ({ spec }: Pick<Mailbox, 'spec'>): number => spec.generation ?? 1;

/** Reads the highest generation that each of these addresses has had. An undo does not lower it. */
export async function readLastGenerations(
  tx: EntityManager,
  siteId: string,
  addresses: readonly string[],
): Promise<(address: string) => number> {
  const sql = 'SELECT address, last_generation AS last FROM mailbox_address WHERE site_id = $1 AND address = ANY ($2)';
  const rows = await rowsOf<{ address: string; last: number }>(tx, sql, [siteId, addresses]);
  return (address) => rows.find((row) => row.address === address)?.last ?? 0;
}

/** Marks the sites that have ever had a mailbox, because the messages of a deleted one stay in the site's directory. */
export async function readSitesWithMailboxes(
  tx: EntityManager,
  sites: readonly { readonly id: string }[],
): Promise<Map<string, Pick<ServedSite, 'hasMailboxes'>>> {
  const rows = await rowsOf<{ id: string }>(
    tx,
    `SELECT site_id AS id FROM mailbox_address WHERE site_id = ANY ($1)
     UNION SELECT site_id FROM site_object WHERE kind = 'mailbox' AND site_id = ANY ($1)`,
    [sites.map(({ id }) => id)],
  );
  return new Map(rows.map(({ id }) => [id, { hasMailboxes: true }]));
}

export async function recordGeneration(
  tx: EntityManager,
  { siteId, name }: Mailbox,
  generation: number,
): Promise<void> {
  await tx.query(
    `INSERT INTO mailbox_address AS known VALUES ($1, $2, $3)
     ON CONFLICT (site_id, address) DO UPDATE SET last_generation = greatest(known.last_generation, $3)`,
    [siteId, name, generation],
  );
}

/** Returns the generations above the first that these mailboxes have, or get when they are added. */
export async function foreseeGenerations(
  tx: EntityManager,
  siteId: string,
  addresses: readonly string[],
): Promise<Record<string, number>> {
  const present = new Map(
    (await readMailObjects(tx, 'mailbox', [siteId]))(siteId).map((one) => [one.name, generationOf(one)]),
  );
  const lastOf = await readLastGenerations(tx, siteId, addresses);
  const all = addresses.map((address) => [address, present.get(address) ?? lastOf(address) + 1] as const);
  return Object.fromEntries(all.filter(([, generation]) => generation > 1));
}

/** Reads the generations above the first of all mailboxes, by `SITE_ID ADDRESS`. */
export async function readLaterGenerations(tx: EntityManager): Promise<Record<string, number>> {
  const rows = await rowsOf<{ key: string; generation: number }>(
    tx,
    `SELECT o.site_id || ' ' || o.name AS key, (o.spec ->> 'generation')::int AS generation
     FROM mailbox_address a JOIN site_object o ON o.kind = 'mailbox' AND o.site_id = a.site_id AND o.name = a.address
     WHERE a.last_generation > 1 AND (o.spec ->> 'generation')::int > 1 ORDER BY 1`,
  );
  return Object.fromEntries(rows.map(({ key, generation }) => [key, generation]));
}

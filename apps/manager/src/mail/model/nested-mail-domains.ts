import type { EntityManager } from 'typeorm';
import { OwnerConflict } from '#libs/errors';
import { rowsOf } from '../../platform/database/rows-of.js';
import { isProvenRow } from '../../sites/model/proven-domains.js';

/** The SQL condition that the mail domain `m` is at or below the domain in this column, which may be a wildcard. */
const isAtOrBelow = (column: string): string =>
  `starts_with(reverse('.' || m.name), reverse('.' || ltrim(${column}, '*.')))`;

/** The SQL condition that two sites belong to one account. Their owner may then nest their domains. */
export const areInOneAccount = (oneId: string, otherId: string): string =>
  `EXISTS (SELECT FROM site a JOIN site b USING (account_id) WHERE a.id = ${oneId} AND b.id = ${otherId})`;

/** Call this after these domains have got a site or another account. It refuses those that put a mail domain below another site's domain. */
export async function assertNoNestedMailDomain(tx: EntityManager, added: readonly string[]): Promise<void> {
  if (added.length === 0) return;
  const [nested] = await rowsOf<{ name: string; parent: string }>(
    tx,
    `SELECT m.name, other.domain AS parent FROM site_object m
     JOIN site_domain own ON own.site_id = m.site_id AND own.domain = m.name
     JOIN unnest($1::text[]) added ON ${isAtOrBelow('added')}
     JOIN site_domain other ON other.site_id <> m.site_id AND ${isAtOrBelow('other.domain')}
     WHERE m.kind = 'mail-domain' AND added IN (m.name, other.domain) AND ${isProvenRow('other')}
       AND NOT ${areInOneAccount('m.site_id', 'other.site_id')} LIMIT 1`,
    [added],
  );
  if (nested === undefined) return;
  throw new OwnerConflict(`The mail domain ${nested.name} would be below ${nested.parent} of another site.`, {
    hint: 'Give both domains to one site, or delete the mail domain.',
  });
}

import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';

/** Reads the domains that accept mail although their MX records lead to another provider. */
export async function readMovedDomains(tx: EntityManager): Promise<Set<string>> {
  const rows = await preparedRows<{ domain: string }>(tx, 'SELECT domain FROM moved_mail_domain', []);
  return new Set(rows.map(({ domain }) => domain));
}

export async function writeMovedDomains(tx: EntityManager, domains: ReadonlySet<string>): Promise<void> {
  await tx.query('DELETE FROM moved_mail_domain');
  await tx.query('INSERT INTO moved_mail_domain SELECT unnest($1::text[])', [[...domains]]);
}

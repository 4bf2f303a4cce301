import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../platform/database/rows-of.js';

const USERS = [
  {
    noun: 'virtual service',
    rows: 'virtual_service WHERE $1 = ANY (coalesce(addresses, ARRAY[address]))',
    hint: 'Delete the virtual services at this address first.',
  },
  {
    noun: 'site',
    rows: `site WHERE virtual_ip = $1 AND state <> 'archived'`,
    hint: 'Move the sites at this address to another virtual IP first.',
  },
  {
    noun: 'DNS service',
    rows: `dns_service WHERE spec->'addresses' ? $1`,
    hint: 'Remove the address from the DNS service first.',
  },
  {
    noun: 'mail service',
    rows: `mail_service WHERE spec->>'address' = $1`,
    hint: 'Give the mail service another address first.',
  },
];

/** Names something that keeps an address from being removed, and what to do about it. */
export async function findAddressUser(
  tx: EntityManager,
  address: string,
): Promise<{ title: string; hint: string } | null> {
  for (const { noun, rows, hint } of USERS) {
    const [user] = await rowsOf<{ name: string }>(tx, `SELECT name FROM ${rows} ORDER BY name LIMIT 1`, [address]);
    if (user !== undefined) return { title: `${noun} ${user.name}`, hint };
  }
  return null;
}

import type { EntityManager } from 'typeorm';
import { joinNames } from '#libs/domain';
import type { RestoreCorrection } from '../../changes/model/configuration-tables.js';
import { rowsOf } from '../../platform/database/rows-of.js';

const NAMED_AT_MOST = 10;

/** Logins are not part of revisions, so an undo or restore says where accounts and logins no longer match. */
export async function watchLogins(tx: EntityManager): Promise<RestoreCorrection> {
  const formerIds = (await rowsOf<{ id: string }>(tx, 'SELECT id FROM account')).map(({ id }) => id);
  const readNames = async (sql: string): Promise<string[]> =>
    (await rowsOf<{ name: string }>(tx, `${sql} ORDER BY name`, [formerIds])).map(({ name }) => name);
  return async () => {
    const left = await readNames(
      'SELECT name FROM app_user WHERE account_id = ANY ($1) AND account_id NOT IN (SELECT id FROM account)',
    );
    const bare = await readNames(
      'SELECT name FROM account a WHERE id <> ALL ($1) AND NOT EXISTS (SELECT FROM app_user WHERE account_id = a.id)',
    );
    const notes = [
      ...describe(left, 'These logins stay, but have no account until you undo this or delete them'),
      ...describe(bare, 'These accounts return without a login, so add one'),
    ];
    return notes.join(' ') || null;
  };
}

const describe = (names: readonly string[], sentence: string): string[] =>
  names.length === 0 ? [] : [`${sentence}: ${joinNames(names, NAMED_AT_MOST)}.`];

import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import type { Kind } from '#libs/kinds';
import type { ObjectPair } from '../../changes/model/revision.js';
import { namesIn } from '../../platform/common/names-in.js';
import { rowsOf } from '../../platform/database/rows-of.js';

/** Refuses an undo that would remove a site together with objects that a later revision gave it. */
export async function assertNoneRemovedWithSite(
  tx: EntityManager,
  kind: Kind,
  pairs: readonly ObjectPair[],
): Promise<void> {
  const siteIds = pairs.filter(({ type, before }) => type === 'site' && before === null).map(({ id }) => id);
  if (siteIds.length === 0) return;
  const objects = await rowsOf<{ name: string }>(
    tx,
    `SELECT s.name || '/' || t.name AS name FROM site_object t JOIN site s ON s.id = t.site_id
     WHERE t.kind = $1 AND t.site_id = ANY ($2) AND t.id <> ALL ($3) ORDER BY 1`,
    [kind.type, siteIds, pairs.map(({ id }) => id)],
  );
  if (objects.length === 0) return;
  throw new DomainError(
    'conflict',
    `This would also remove ${kind.plural} that were added later: ${namesIn(objects)}.`,
    {
      hint: `Delete those ${kind.plural} first, or delete the site instead of undoing its creation.`,
    },
  );
}

/** Refuses an undo that would bring back an object whose site has been purged since. */
export async function assertSitesExist(tx: EntityManager, kind: Kind, pairs: readonly ObjectPair[]): Promise<void> {
  const returning = pairs.filter(({ type, before }) => type === kind.type && before !== null);
  if (returning.length === 0) return;
  const siteIdOf = ({ before }: ObjectPair): unknown => before?.['site_id'];
  const present = await rowsOf<{ id: string }>(tx, 'SELECT id FROM site WHERE id = ANY ($1)', [
    returning.map(siteIdOf),
  ]);
  const restored = pairs.filter(({ type, before }) => type === 'site' && before !== null);
  const siteIds = new Set<unknown>([...present, ...restored].map(({ id }) => id));
  const orphan = returning.find((pair) => !siteIds.has(siteIdOf(pair)));
  if (orphan === undefined) return;
  throw new DomainError('conflict', `The site of the ${kind.noun} ${orphan.name} no longer exists.`, {
    hint: `Add the ${kind.noun} to another site instead.`,
  });
}

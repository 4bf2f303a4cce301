import type { EntityManager } from 'typeorm';
import type { ObjectPair } from '../revision.js';
import { objectChanges, type ObjectChange } from './object-changes.js';

/** Queues the changed objects within the change's transaction. `Announcements` turns them into events later. */
export async function noteChanges(tx: EntityManager, pairs: readonly ObjectPair[], cause: string): Promise<void> {
  const changes = objectChanges(pairs);
  const column = (value: (change: ObjectChange) => string | null): (string | null)[] => changes.map(value);
  await tx.query(
    `INSERT INTO configuration_change (change, subject_type, subject_id, subject_name, cause)
     SELECT c.change, c.type, c.id, coalesce(c.name, s.name, c.id), $5
     FROM unnest($1::text[], $2::text[], $3::text[], $4::text[]) WITH ORDINALITY c(change, type, id, name, place)
     LEFT JOIN virtual_service s ON s.id = c.id ORDER BY c.place`,
    [
      column(({ change }) => change),
      column(({ type }) => type),
      column(({ id }) => id),
      column(({ name }) => name),
      cause,
    ],
  );
}

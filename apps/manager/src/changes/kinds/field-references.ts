import type { EntityManager } from 'typeorm';
import { type FieldFault, OwnerConflict } from '#libs/errors';
import { fieldsOf, type Kind, kindOf, KINDS, type KindType, type ReferenceField, withArticle } from '#libs/kinds';
import { namesIn } from '../../platform/common/names-in.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { ConfigurationKinds } from './configuration-kinds.js';

interface NamedRow {
  readonly id: string;
  readonly name: string;
}

/** The value of a reference field as a list. */
export const referencesIn = (value: unknown): string[] => [value].flat().filter((one) => typeof one === 'string');

/** The spec of `libs/kinds` checks that every reference names a kind. */
const typeOf = ({ kind }: ReferenceField): KindType => kind as KindType;

/** Finds the objects that a client gave by name or id. Objects of other sites count as missing. */
export async function findReferenced(
  tx: EntityManager,
  kinds: ConfigurationKinds,
  field: ReferenceField,
  wanted: { readonly names: readonly string[]; readonly siteId: string | null; readonly pointer: string },
): Promise<{ readonly ids: string[]; readonly faults: FieldFault[] }> {
  const { noun, owner } = kindOf(typeOf(field));
  const { table, where } = kinds.get(typeOf(field));
  const isOwned = owner !== undefined;
  const rows = await rowsOf<NamedRow>(
    tx,
    `SELECT t.id, t.name FROM ${table} t WHERE ${where} AND (t.name = ANY ($1::text[]) OR t.id::text = ANY ($1::text[]))
     ${isOwned ? 'AND t.site_id = $2' : ''}`,
    isOwned ? [wanted.names, wanted.siteId] : [wanted.names],
  );
  const found = wanted.names.map((text) => rows.find(({ id, name }) => id === text || name === text));
  const message = `is not ${withArticle(noun)}${isOwned ? ' of this site' : ''}`;
  const pointerAt = (index: number): string => (field.isList === true ? `${wanted.pointer}/${index}` : wanted.pointer);
  return {
    ids: found.flatMap((row) => row?.id ?? []),
    faults: found.flatMap((row, index) => (row === undefined ? [{ pointer: pointerAt(index), message }] : [])),
  };
}

export function readReferencedNames(
  reader: EntityManager,
  kinds: ConfigurationKinds,
  field: ReferenceField,
  ids: readonly string[],
): Promise<NamedRow[]> {
  return rowsOf<NamedRow>(reader, `SELECT id, name FROM ${kinds.get(typeOf(field)).table} WHERE id = ANY ($1)`, [ids]);
}

/** Throws if a reference field of another object names this object. `among` lists the kinds to search. */
export async function assertUnreferenced(
  tx: EntityManager,
  kinds: ConfigurationKinds,
  kind: Kind,
  object: NamedRow,
  among: typeof KINDS = KINDS,
): Promise<void> {
  for (const other of among) {
    for (const [fieldName, field] of fieldsOf(other)) {
      if (field.type !== 'reference' || field.kind !== kind.type) continue;
      const { table, where, name } = kinds.get(other.type);
      const users = await rowsOf<{ name: string }>(
        tx,
        `SELECT (${name})::text AS name FROM ${table} t WHERE ${where} AND t.spec -> $1::text ? $2 ORDER BY 1`,
        [fieldName, object.id],
      );
      if (users.length === 0) continue;
      const noun = users.length === 1 ? other.noun : other.plural;
      throw new OwnerConflict(`The ${kind.noun} ${object.name} is used by the ${noun} ${namesIn(users)}.`, {
        hint: `Change or delete the ${noun} first.`,
      });
    }
  }
}

import { ApiProblem, type Schemas } from '#libs/api-client';
import { listAll } from '../../lookup.js';
import type { Session } from '../../session.js';
import { type Json, type Kind, without } from '../kinds.js';
import type { PresentState } from '../present-state.js';
import { type ObjectView, type PresentObject, toPresent } from '../present-object.js';

interface Naming {
  readonly pointer: string;
  readonly example: string;
}

/** Defines how `apply` and `export` handle one document kind. */
export interface ApplyKind {
  /** Whether objects of this kind have tags. `apply` uses a tag to recognise the objects that it created. */
  readonly isTagged: boolean;
  /** The field that identifies an object, with an example value for the error shown when the field is missing. */
  readonly naming: Naming | ((body: Json) => Naming);
  /**
   * Returns the object's name, address or node. Empty if the kind has only one object; null if the document omits it.
   */
  readonly identityOf: (body: Json) => string | null;
  /** The error to report when the object does not exist. Set only for kinds that `apply` cannot create. */
  readonly missing?: (identity: string) => {
    readonly pointer: string;
    readonly message: string;
    readonly hint: string;
  };
  /** Builds the body of a request that creates the object, if that differs from the document. */
  readonly creationOf?: (body: Json) => Json;
  /** Builds the body of an update request. Tags and create-only fields are already removed from `body`. */
  readonly changeOf: (body: Json, present: PresentObject) => Json;
  /** Whether an update has an effect although all visible values are equal. */
  readonly setsMore?: (change: Json, present: PresentObject) => boolean;
  /** Exports an object as a document without `kind` and `tags`. Null if there is nothing to export. */
  readonly documentOf: (identity: string, object: PresentObject, present: PresentState) => Json | null;
  /** Fetches the existing objects, keyed by identity. */
  readonly read: (session: Session, nodes: readonly Schemas['NodeView'][]) => Promise<Map<string, PresentObject>>;
}

export const textOf = (value: unknown): string | null => (typeof value === 'string' && value !== '' ? value : null);

/** Gives a setting that has no value the value null, so that `apply` removes a value that it gets later. */
export const withNulls = (names: readonly string[], settings: Json): Json => ({
  ...Object.fromEntries(names.map((name) => [name, null])),
  ...settings,
});

type PageOf = (session: Session) => Parameters<typeof listAll<ObjectView>>[0];

/** Reads a whole API list, keyed by name. Without permission, it prints a note and treats the list as empty. */
export const listed =
  (what: Kind, pageOf: PageOf): ApplyKind['read'] =>
  async (session) => {
    const items = await readable(session, what, async () => (await listAll(pageOf(session), {})).items);
    return new Map(items.map((view) => [view.name ?? '', toPresent(view)]));
  };

export async function readable<T>(session: Session, what: string, read: () => Promise<T[]>): Promise<T[]> {
  try {
    return await read();
  } catch (error) {
    if (!(error instanceof ApiProblem) || error.status !== 403) throw error;
    session.printer.note(`Left out: ${what} (${error.message})`);
    return [];
  }
}

/** The default handling for kinds whose objects are identified by name and have tags. */
export const namedKind = (read: ApplyKind['read']): ApplyKind => ({
  isTagged: true,
  naming: { pointer: '/name', example: 'shop' },
  identityOf: ({ name }) => textOf(name),
  changeOf: (body) => body,
  documentOf: (_identity, { name, spec }) => ({ name, spec }),
  read,
});

/** Like `namedKind`, for objects that cannot be renamed. */
export const fixedNameKind = (read: ApplyKind['read']): ApplyKind => ({
  ...namedKind(read),
  changeOf: (body) => without(body, 'name'),
});

/**
 * The handling of settings that always exist, and so are only updated. The API omits those in `optional` while they
 * are off.
 */
export const settingsKind = (
  what: Kind,
  optional: readonly string[],
  get: (session: Session) => Promise<ObjectView>,
): ApplyKind => ({
  isTagged: false,
  naming: { pointer: '', example: '' },
  identityOf: () => '',
  changeOf: (body) => without(body, 'name'),
  documentOf: (_identity, { spec }) => ({ spec }),
  read: async (session) => {
    const seen = await readable(session, what, async () => [toPresent(await get(session))]);
    return new Map(seen.map((object) => ['', { ...object, spec: withNulls(optional, object.spec) }]));
  },
});

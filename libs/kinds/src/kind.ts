import type { Field, Fields } from './field.js';

/** The first half of a scope. */
export type ScopeArea = 'accounts' | 'addresses' | 'cluster' | 'services' | 'sites' | 'sms' | 'storage';

/**
 * Describes one kind of configuration object. It is plain data, so that the manager, the command line and the panel can
 * all read it. See docs/development/adding-a-kind.md.
 */
export interface Kind {
  /** The name in documents for `apply`, change sets, revisions and events. It can never change once it is released. */
  readonly type: string;
  /** The name in the middle of a sentence, such as "SMS keyword". */
  readonly noun: string;
  readonly plural: string;
  /** The API path of the list. Null for settings, and for objects that are listed below another object. */
  readonly path: string | null;
  /** Reading needs the scope `<scope>:read`. Changing, and undoing a change, needs `<scope>:write`. */
  readonly scope: ScopeArea;
  /** A name for the examples in the API reference and in messages. */
  readonly exampleName?: string;
  /** Set if a cluster has at most one such object. The form then uses `exampleName` instead of asking for a name. */
  readonly isSingle?: boolean;
  /** Set if users need not choose a name. The form then makes one from these fields, or else from the noun. */
  readonly namedAfter?: readonly string[];
  /** Set if each object belongs to a site. It then has the site's grants, and is removed and restored with the site. */
  readonly owner?: 'site';
  /** The most objects of this kind that one site may own. */
  readonly maxPerSite?: number;
  /**
   * The fields of the spec. Validation, the API reference, flags, columns and the form are derived from them. A kind
   * with a nested spec leaves them out, and brings its own schemas, flags and form.
   */
  readonly fields?: Fields;
  /** The top-level fields of the spec that hold node ids. Documents for `apply` have node names in them. */
  readonly nodeFields?: readonly string[];
}

/** A kind whose objects have a name, and the five routes below `path`. */
export type ListedKind = Kind & { readonly path: string; readonly exampleName: string };

/** Checks a descriptor, and keeps its literal types. */
export const defineKind = <const K extends Kind>(kind: K): K => kind;

export const readScopeOf = ({ scope }: Kind): `${ScopeArea}:read` => `${scope}:read`;
export const writeScopeOf = ({ scope }: Kind): `${ScopeArea}:write` => `${scope}:write`;

/** The fields of a kind with their names, in the order of the descriptor. */
export const fieldsOf = ({ fields = {} }: Pick<Kind, 'fields'>): (readonly [name: string, field: Field])[] =>
  Object.entries(fields);

import type { Json, Kind } from './kinds.js';

/** The desired state of one object, and its location in the source file. */
export interface SourceDocument {
  readonly kind: Kind;
  /** Identifies the object within its kind: a name, address or node. Empty if the kind has only one object. */
  readonly identity: string;
  /** The request body for the API: the document without `kind`. */
  readonly body: Json;
  /** Returns the file and line of a JSON Pointer into the body, or of its nearest existing parent. */
  readonly place: (pointer: string) => string;
}

/** Names a document in messages, such as `virtual-service shop`. */
export const titleOf = ({ kind, identity }: Pick<SourceDocument, 'kind' | 'identity'>): string =>
  identity === '' ? kind : `${kind} ${identity}`;

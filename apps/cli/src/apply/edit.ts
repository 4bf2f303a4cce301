import type { Json, Kind } from './kinds.js';
import type { SourceDocument } from './source-document.js';

export type Action = 'create' | 'update' | 'delete';

/** One change of one object. */
export interface Edit {
  readonly action: Action;
  readonly kind: Kind | 'real-server';
  /** The object's name in messages, such as `virtual-service shop` or `real server 10.77.0.21:80`. */
  readonly title: string;
  /** The title under which the preview groups this edit. For a real server, that is its virtual service. */
  readonly owner: string;
  readonly id: string | null;
  readonly virtualServiceId: string | null;
  /** The object's revision when the plan was made. Null for a new object. */
  readonly revision: number | null;
  readonly body: Json | null;
  readonly before: Json | null;
  /** The document that caused the edit. Null for an object that is pruned. */
  readonly source: SourceDocument | null;
  /** The JSON Pointer of the body within its document, such as `/realServers/3`. */
  readonly base: string;
}

import { APPLY_KINDS } from './kinds/index.js';
import { KINDS, type Json, type Kind } from './kinds.js';
import type { PresentState } from './present-state.js';
import type { PresentObject } from './present-object.js';

const MARK = /^managed-by:apply\//;

/**
 * Exports the current state as documents that `apply` would leave unchanged. They also name the empty fields, because
 * `apply` ignores a field that a document omits. Secrets are left out.
 */
export function documentsOf(present: PresentState, kinds: readonly Kind[]): Json[] {
  return KINDS.filter((kind) => kinds.includes(kind)).flatMap((kind) =>
    present.all(kind).flatMap(([identity, object]) => {
      const document = documentOf(kind, identity, object, present);
      return document === null ? [] : [document];
    }),
  );
}

function documentOf(kind: Kind, identity: string, object: PresentObject, present: PresentState): Json | null {
  const document = APPLY_KINDS[kind].documentOf(identity, object, present);
  if (document === null) return null;
  const { name, site, ...rest } = document;
  const tags = object.tags.filter((tag) => !MARK.test(tag));
  return {
    kind,
    ...(name === undefined ? {} : { name }),
    ...(site === undefined ? {} : { site }),
    ...(APPLY_KINDS[kind].isTagged ? { tags } : {}),
    ...rest,
  };
}

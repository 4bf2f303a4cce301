import type { Schemas } from '#libs/api-client';
import { differs } from './compare.js';
import { titleOf, type SourceDocument } from './source-document.js';
import type { Edit } from './edit.js';
import { DocumentsRefused, type DocumentFault } from './faults.js';
import { APPLY_KINDS } from './kinds/index.js';
import { isJson, KINDS, without, type Json } from './kinds.js';
import { resolveNodeNames } from './node-names.js';
import type { PresentState } from './present-state.js';
import type { PresentObject } from './present-object.js';
import { serverEdits } from './real-server-edits.js';
import { type Environment, resolveSecrets } from './secrets.js';

/** The edits that make the cluster match the documents. */
export interface Plan {
  readonly edits: readonly Edit[];
  /** The number of documents that already match the cluster. */
  readonly unchanged: number;
}

/** The tag that marks objects created by `apply`. `--prune` deletes only objects with this tag. */
export const markOf = (set: string): string => `managed-by:apply/${set}`;
const MARK = /^managed-by:apply\//;

export interface PlanOptions {
  readonly set: string;
  readonly prune: boolean;
  /** Holds the secrets that documents refer to. */
  readonly environment: Environment;
  /** Whether existing objects get those secrets, too. No response shows whether they have them. */
  readonly updatesSecrets: boolean;
}

/** Computes the edits without sending anything. Fields that a document omits are neither compared nor changed. */
export function planOf(documents: readonly SourceDocument[], present: PresentState, terms: PlanOptions): Plan {
  const faults: DocumentFault[] = [];
  const edits: Edit[] = [];
  let unchanged = 0;
  for (const document of documents) {
    const getsSecrets = terms.updatesSecrets || present.find(document.kind, document.identity) === null;
    const withSecrets = { ...document, body: resolveSecrets(document, getsSecrets ? terms.environment : null, faults) };
    const resolved = { ...document, body: resolveNodeNames(withSecrets, present, faults) };
    const own = editsOf(resolved, present, terms, faults);
    edits.push(...own);
    if (own.length === 0) unchanged += 1;
  }
  if (faults.length > 0) throw new DocumentsRefused(faults);
  if (terms.prune) edits.push(...planPrune(documents, present, terms));
  return { edits, unchanged };
}

function editsOf(document: SourceDocument, present: PresentState, terms: PlanOptions, faults: DocumentFault[]): Edit[] {
  const { kind, identity, body } = document;
  const rules = APPLY_KINDS[kind];
  const object = present.find(kind, identity);
  const title = titleOf(document);
  const common = { kind, title, owner: title, virtualServiceId: null, source: document, base: '' };
  if (object === null) {
    const missing = rules.missing?.(identity);
    if (missing !== undefined) {
      faults.push({ place: document.place(missing.pointer), ...missing });
      return [];
    }
    const tags = [...(tagsOf(body) ?? []), markOf(terms.set)];
    const own = rules.creationOf?.(body) ?? body;
    const created = rules.isTagged ? { ...own, tags } : own;
    return [{ ...common, action: 'create', id: null, revision: null, body: created, before: null }];
  }
  const wanted = updateOf(document, object);
  const before: Json = { name: object.name, tags: object.tags, spec: object.spec };
  const { id, revision } = object;
  const isChanged = differs(wanted, before) || rules.setsMore?.(wanted, object) === true;
  const own: Edit[] = isChanged ? [{ ...common, action: 'update', id, revision, body: wanted, before }] : [];
  return kind === 'virtual-service' ? [...own, ...serverEdits(document, object, present)] : own;
}

/** Builds the body of an update request, without identifying fields and create-only fields. */
function updateOf({ kind, body }: SourceDocument, object: PresentObject): Json {
  const rest = without(body, 'tags', 'realServers', 'createAddress', 'template', 'node', 'passwordFrom');
  const named = tagsOf(body);
  const kept = object.tags.filter((tag) => MARK.test(tag));
  return {
    ...APPLY_KINDS[kind].changeOf(rest, object),
    // Tags are never sent for the cluster, which has none. For other kinds that have no tags, the tags are sent anyway,
    // and the API reports the error.
    ...(named !== null && kind !== 'cluster' ? { tags: [...named, ...kept] } : {}),
  };
}

/** The tags of a document, without marks. Invalid ones pass through, so that the API reports them. */
const tagsOf = ({ tags = null }: Json): unknown[] | null =>
  tags === null ? null : [tags].flat().filter((tag) => typeof tag !== 'string' || !MARK.test(tag));

/**
 * Deletes objects that `apply` created in this set and that are no longer in the documents. Dependent objects come
 * first.
 */
function planPrune(documents: readonly SourceDocument[], present: PresentState, { set }: PlanOptions): Edit[] {
  const described = new Set(documents.map(titleOf));
  return [...KINDS].reverse().flatMap((kind) =>
    present.all(kind).flatMap(([identity, object]): Edit[] => {
      const title = titleOf({ kind, identity });
      if (!object.tags.includes(markOf(set)) || described.has(title)) return [];
      const { id, revision, spec } = object;
      const where = { virtualServiceId: null, source: null, base: '' };
      return [{ action: 'delete', kind, title, owner: title, id, revision, body: null, before: { spec }, ...where }];
    }),
  );
}

/** Converts an edit to a change set item. */
export function itemOf(edit: Edit): Schemas['NewChangeSetItem'] {
  const { action, kind, id, virtualServiceId, revision, body } = edit;
  return {
    action,
    resource: kind as Schemas['ChangeSetResource'],
    ...(id === null ? {} : { id }),
    ...(virtualServiceId === null || action !== 'create' ? {} : { virtualServiceId }),
    ...(revision === null ? {} : { revision }),
    ...(isJson(body) ? { body } : {}),
  };
}

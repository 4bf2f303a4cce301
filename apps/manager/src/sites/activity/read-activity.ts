import type { EntityManager } from 'typeorm';
import { KINDS } from '#libs/kinds';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { PageQuery } from '../../platform/http/lists/list.dto.js';
import { type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import { OperationEntity } from '../../records/operations/operation.entity.js';
import { listResultNotes } from './operation-notes.js';
import type { SiteActivityView } from './site-activity.dto.js';
import { toFailureView, wordWarning } from '../../records/operations/operation.dto.js';

const RULES: ListRules<OperationEntity> = {
  entity: OperationEntity,
  sortable: { createdAt: 'id' },
  defaultSort: 'createdAt:desc',
  hasTags: false,
};
const OWNED_TYPES = KINDS.filter(({ owner }) => owner === 'site').map(({ type }) => `'${type}'`);
/** Objects are found by the site's name, which is never reused, so that deleted objects are included. */
const OF_SITE = `id = ANY (ARRAY(SELECT o.id FROM site s JOIN operation o ON o.subject_type = 'site' AND o.subject_id = s.id
    OR o.subject_type IN (${OWNED_TYPES.join()}) AND split_part(o.subject_name, '/', 1) = s.name
  WHERE s.id = ?))`;
/** Where the files are stored is the provider's business. */
const WITHOUT_MOVES = { sql: 'kind <> ALL (?)', value: ['site.move', 'site.cancel-move', 'site.release'] };
const LAST_NOTES = `SELECT id, ARRAY(SELECT note FROM operation_log WHERE operation_id = id AND note IS NOT NULL ORDER BY position DESC LIMIT 200) AS lines
  FROM unnest($1::char(26)[]) id`;
const QUEUED = `SELECT operation_id AS id FROM command WHERE state = 'pending' AND is_queued`;

export async function isOfSite(tx: EntityManager, siteId: string, operationId: string): Promise<boolean> {
  const sql = `SELECT FROM operation WHERE id = $2 AND ${OF_SITE.replace('?', '$1')}`;
  return (await rowsOf(tx, sql, [siteId, operationId])).length > 0;
}

/** Lists the operations of a site. A customer gets only the title and the state of those that others have started. */
export async function readActivity(
  reader: EntityManager,
  { actor, siteId, now }: { readonly actor: Actor; readonly siteId: string; readonly now: Date },
  query: PageQuery,
): Promise<Page<SiteActivityView>> {
  const isCustomer = actor.role === 'customer';
  const conditions = [{ sql: OF_SITE, value: siteId, isOwner: true }, ...(isCustomer ? [WITHOUT_MOVES] : [])];
  const { items, page } = await paginate(reader, RULES, query, conditions);
  const readable = items.filter((one) =>
    isCustomer ? one.actor.userId === actor.userId : actor.scopes.has('operations:read'),
  );
  const logs = await rowsOf<{ id: string; lines: string[] }>(reader, LAST_NOTES, [readable.map(({ id }) => id)]);
  const linesById = new Map(logs.map(({ id, lines }) => [id, lines.toReversed()]));
  const queuedIds = new Set((await rowsOf<{ id: string }>(reader, QUEUED)).map(({ id }) => id));
  return {
    page,
    items: items.map((operation) => {
      const lines = linesById.get(operation.id);
      const details = lines === undefined ? { userName: null, notes: [], error: null } : toDetails(operation, lines);
      return { ...toSummary(operation, now), ...details, isQueued: queuedIds.has(operation.id) };
    }),
  };
}

type Details = Pick<SiteActivityView, 'userName' | 'notes' | 'error'>;

function toSummary(operation: OperationEntity, now: Date): Omit<SiteActivityView, keyof Details | 'isQueued'> {
  const { id, kind, title, state, createdAt, finishedAt, subjectType, subjectName } = operation;
  const objectName = subjectType === 'site' ? null : (subjectName?.replace(/^[^/]*\//, '') ?? null);
  const durationMs = Math.max(0, (finishedAt ?? now).getTime() - createdAt.getTime());
  return { id, kind, title, objectName, state, createdAt, durationMs };
}

function toDetails({ kind, actor, result, warning, error }: OperationEntity, logged: readonly string[]): Details {
  const notes = [...logged, ...listResultNotes(kind, result), wordWarning(warning) ?? []].flat();
  return {
    userName: actor.userName,
    notes: [...new Set(notes)],
    error: error && toFailureView(error),
  };
}

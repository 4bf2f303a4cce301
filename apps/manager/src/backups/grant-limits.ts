import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { ASK_AN_OPERATOR } from '../sites/core/granted-change.js';
import type { SiteView } from '../sites/core/site.dto.js';
import type { Actor } from '../platform/actor/actor.js';
import { rowsOf } from '../platform/database/rows-of.js';

const DAY_MS = 86_400_000;
/** A restore of this path replaces all pages, so it counts as a full one. */
export const PAGES_PATH = 'html';
const LIMITS = {
  backup: { type: 'backup.create', perDay: 3, what: 'extra backups' },
  restore: { type: 'backup.restore', perDay: 3, what: 'restores' },
  // It often takes several attempts to find the right version of a file.
  'partial-restore': { type: 'backup.restore', perDay: 20, what: 'restores of single paths or mailboxes' },
} as const;

export type RunKind = keyof typeof LIMITS;

/** Whether the actor reaches the site only through a grant. */
export const isOwner = ({ scopes }: Actor): boolean => !scopes.has('sites:write');

/** Backups and restores use disk space outside of the site's quota, so a grant allows only a few of each per day. */
export async function assertBelowDailyLimit(
  tx: EntityManager,
  kind: RunKind,
  siteName: string,
  now: Date,
): Promise<void> {
  const { type, perDay, what } = LIMITS[kind];
  const runs = await rowsOf(
    tx,
    `SELECT operation_id FROM command WHERE type = $1 AND payload->>'site' = $2 AND created_at > $3
       AND operation_id NOT IN (SELECT operation_id FROM site_restore
         UNION SELECT operation_id FROM command WHERE is_queued AND state = 'cancelled') GROUP BY operation_id
     HAVING bool_and(payload ?| '{paths,mailboxes}' AND payload->'databaseIds' = '[]'
       AND NOT coalesce(payload->'paths' ? $5, false)) = $4
     UNION SELECT operation_id FROM site_restore
     WHERE $1 = 'backup.restore' AND terms->>'site' = $2 AND (terms->>'requestedAt')::timestamptz > $3
       AND (terms->'databases' = 'null' AND coalesce(NOT terms->'files'->'paths' ? $5, false)) = $4`,
    [type, siteName, new Date(now.getTime() - DAY_MS), kind === 'partial-restore', PAGES_PATH],
  );
  if (runs.length < perDay) return;
  const message = `A grant allows ${perDay} ${what} of a site in 24 hours, and ${siteName} has had ${runs.length}.`;
  throw new DomainError('forbidden', message, ASK_AN_OPERATOR);
}

export const isOverQuota = ({ spec, status }: SiteView): boolean =>
  spec.quotaBytes > 0 && (status.usedBytes ?? 0) > spec.quotaBytes;

/** A restore of paths or mail ignores the quota and keeps the replaced files, so repeated restores could otherwise fill the store. */
export function assertWithinQuota(site: SiteView): void {
  if (!isOverQuota(site)) return;
  throw new DomainError(
    'forbidden',
    `Only an operator can restore single paths or mail of ${site.name} while the site is over its quota.`,
    {
      hint: 'Delete the directories files-before-… of earlier restores, restore the whole site, or ask an operator.',
    },
  );
}

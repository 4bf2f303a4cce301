import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { ASK_AN_OPERATOR } from '../core/granted-change.js';
import type { SiteView } from '../core/site.dto.js';
import { rowsOf } from '../../platform/database/rows-of.js';

const RUNS_PER_DAY = 3;
const DAY_MS = 86_400_000;

/** Backups and restores use disk space outside of the site's quota, so a grant allows only a few of each per day. */
export async function assertBelowDailyLimit(
  tx: EntityManager,
  type: 'backup.create' | 'backup.restore',
  siteName: string,
  now: Date,
): Promise<void> {
  const runs = await rowsOf(
    tx,
    `SELECT DISTINCT operation_id FROM command WHERE type = $1 AND payload->>'site' = $2 AND created_at > $3`,
    [type, siteName, new Date(now.getTime() - DAY_MS)],
  );
  if (runs.length < RUNS_PER_DAY) return;
  const what = type === 'backup.create' ? 'extra backups' : 'restores';
  const message = `A grant allows ${RUNS_PER_DAY} ${what} of a site in 24 hours, and ${siteName} has had ${runs.length}.`;
  throw new DomainError('forbidden', message, ASK_AN_OPERATOR);
}

/** A restore ignores the quota and keeps the replaced files, so repeated restores could otherwise fill the store. */
export function assertWithinQuota({ name, spec, status }: SiteView): void {
  if (spec.quotaBytes === 0 || (status.usedBytes ?? 0) <= spec.quotaBytes) return;
  throw new DomainError(
    'forbidden',
    `Only an operator can restore the files of ${name} while the site is over its quota.`,
    {
      hint: 'Delete the directories html-before-… and restored-… of earlier restores, or ask an operator.',
    },
  );
}

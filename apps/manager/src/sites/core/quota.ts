import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { SiteEntity } from '../model/site.entity.js';

type Quota = Pick<SiteEntity, 'quotaBytes' | 'quotaFiles'>;

interface Usage {
  readonly usedBytes: number;
  readonly usedFiles: number;
}

/**
 * Refuses to lower a quota below the current usage, because the site could then write nothing, not even a log. A site may be above its
 * quota already, for example after a restore, so the quota can always be kept or raised.
 */
export function assertQuotaFits(wanted: Partial<Quota>, used: Usage | undefined, current: Quota): void {
  if (used === undefined) return;
  const usage: Quota = { quotaBytes: used.usedBytes, quotaFiles: used.usedFiles };
  const faults = (['quotaBytes', 'quotaFiles'] as const)
    .filter((field) => limitOf(wanted[field] ?? current[field]) < Math.min(usage[field], limitOf(current[field])))
    .map((field) => ({
      pointer: `/spec/${field}`,
      message: `must not be less than the current usage, ${usage[field]}`,
    }));
  if (faults.length > 0) throw invalidInput(faults);
}

const limitOf = (quota: number): number => (quota === 0 ? Infinity : quota);

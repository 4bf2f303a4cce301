import type { ProjectQuota, ProjectUse } from './quotas.js';

/** What a store's file system can still hold. */
export interface FreeSpace {
  readonly kib: number;
  readonly files: number;
}

/** A site without a quota may use this share of what the other sites leave. */
const SHARE = 0.9;
/** A limit is left alone while it is off by less than this share of the free space, so that it is seldom written. */
const TOLERANCE = 0.05;

/** `present` is 0 if the site has no limit yet. */
function chooseLimit(present: number, used: number, free: number): number {
  // A site that is above its share without having grown, as after an upgrade, keeps half of the free space. That
  // allowance is never raised, so the site cannot take the rest in steps.
  const allowance = Math.min(present === 0 ? Infinity : present, used + free / 2);
  const limit = Math.max(1, Math.floor(Math.max(SHARE * (used + free), allowance)));
  return present > 0 && Math.abs(limit - present) <= TOLERANCE * free ? present : limit;
}

/** Replaces each limit of 0 with one that follows the store's free space, so that no site can use up its store. */
export function withDefaultLimits(wanted: ProjectQuota, found: ProjectUse | undefined, free: FreeSpace): ProjectQuota {
  return {
    projectId: wanted.projectId,
    limitKib: wanted.limitKib || chooseLimit(found?.limitKib ?? 0, found?.usedKib ?? 0, free.kib),
    limitFiles: wanted.limitFiles || chooseLimit(found?.limitFiles ?? 0, found?.usedFiles ?? 0, free.files),
  };
}

import type { BackupPartStatus } from '#libs/contracts';
import { HOUR_MS } from '../../shared/time-limit.js';
import type { Snapshot } from '../snapshots.js';

/** A little less than a week, so that a site is due again in the same night of the week. */
const FRESH_MS = 6.5 * 24 * HOUR_MS;

/** The files of a site, or one of its databases. */
export interface BackupPart {
  readonly key: string;
  readonly name: string;
  /** The parts of one site are restored together, because its databases can refer to each other. */
  readonly site: string;
  /** The newest snapshot that has all of the part. */
  readonly snapshot: Snapshot | undefined;
}

export type SavedPart = BackupPart & { readonly snapshot: Snapshot };

/** Selects the sites to restore, beginning with the one that has waited longest. An admin's `keys` of null mean all. */
export function selectSites(
  parts: readonly BackupPart[],
  statuses: readonly BackupPartStatus[],
  choice: { readonly dueAt: Date } | { readonly keys: readonly string[] | null },
): SavedPart[][] {
  const byKey = new Map(statuses.map((status) => [status.key, status]));
  const attemptedAtMs = ({ key }: BackupPart): number => new Date(byKey.get(key)?.attemptedAt ?? 0).getTime();
  const isChosen = ({ key }: BackupPart): boolean => {
    if ('keys' in choice) return choice.keys?.includes(key) ?? true;
    const { verifiedAt = null, failure = null } = byKey.get(key) ?? {};
    return (
      failure !== null || verifiedAt === null || Math.abs(choice.dueAt.getTime() - Date.parse(verifiedAt)) > FRESH_MS
    );
  };
  const saved = parts.filter((part): part is SavedPart => part.snapshot !== undefined);
  saved.sort((one, other) => attemptedAtMs(one) - attemptedAtMs(other));
  return [...Map.groupBy(saved, ({ site }) => site).values()].filter((site) => site.some(isChosen));
}

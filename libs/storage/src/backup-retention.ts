export interface BackupRetention {
  readonly keptDays: number;
  readonly keptWeeks?: number | undefined;
  readonly keptMonths?: number | undefined;
}

const DAY_MS = 86_400_000;
/** Weeks begin on Monday, and 1 January 1970 was a Thursday. */
const weekOf = (day: string): number => Math.floor((Date.parse(day) / DAY_MS + 3) / 7);
const monthOf = (day: string): string => day.slice(0, 7);

/**
 * Selects the days whose backups are kept, from days such as `2026-12-20` in any order: the newest days, and the last
 * day of each of the newest weeks and months. Only periods with a backup count, so a pause expires nothing.
 */
export function selectKeptDays(
  days: readonly string[],
  { keptDays, keptWeeks = 0, keptMonths = 0 }: BackupRetention,
): Set<string> {
  const oldestFirst = days.toSorted();
  const selectLast = (count: number, periodOf: (day: string) => string | number): string[] =>
    [...new Map(oldestFirst.map((day) => [periodOf(day), day])).values()].reverse().slice(0, count);
  return new Set([
    ...selectLast(keptDays, (day) => day),
    ...selectLast(keptWeeks, weekOf),
    ...selectLast(keptMonths, monthOf),
  ]);
}

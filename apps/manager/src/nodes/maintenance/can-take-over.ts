import type { MachineReport } from '#libs/contracts';

type Progress = Pick<MachineReport, 'appliedRevision' | 'applied' | 'failures'>;

/**
 * Whether the remaining director (`theirs`) serves everything that the departing director (`own`) serves now.
 * Configuration that neither director can apply is ignored, because it is not being served now either.
 */
export function canTakeOver(theirs: Progress, revision: number, own: Progress | null): boolean {
  if (theirs.appliedRevision >= revision) return true;
  const parts = Object.values(theirs.applied ?? {});
  if (parts.length === 0 || parts.some((applied) => applied < revision)) return false;
  const unserved = new Set(own?.failures.flatMap(({ concerns }) => concerns ?? []));
  return theirs.failures.every(({ concerns }) => concerns?.every((concern) => unserved.has(concern)) === true);
}

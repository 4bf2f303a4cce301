/** The stages of the guides for two servers, and the record from which a later run continues on the same disks. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { selectByName } from '../../units/runner.js';
import { CLUSTER_DIRECTORY } from '../cluster/cluster.js';

/** Each stage starts from the state that the previous one left. `isRepeatable` is false if the stage adds a node. */
export const STAGES = [
  { name: 'pair', about: 'install WordPress on one server, and add the second', isRepeatable: false },
  { name: 'tie-breaker', about: 'failures with the tie-breaker', isRepeatable: true },
  { name: 'fence-devices', about: 'failures with fence devices', isRepeatable: true },
  { name: 'add-witness', about: 'add the witness', isRepeatable: false },
  { name: 'witness', about: 'failures with the witness', isRepeatable: true },
  { name: 'replacement', about: 'resume a cancelled run, and replace a dead server', isRepeatable: false },
] as const;

export type Stage = (typeof STAGES)[number];

export interface Progress {
  /** The commit whose packages are installed on the disks. */
  readonly commit: string;
  readonly secondServerKey: string;
  readonly finished: readonly string[];
}

const RECORD = join(CLUSTER_DIRECTORY, 'guide-progress.json');

export const readProgress = (): Progress | null =>
  existsSync(RECORD) ? (JSON.parse(readFileSync(RECORD, 'utf8')) as Progress) : null;

export const saveProgress = (progress: Progress): void => writeFileSync(RECORD, JSON.stringify(progress));

/** The next run then starts from empty hosts. */
export const discardProgress = (): void => rmSync(RECORD, { force: true });

/**
 * Returns the stages to run, up to the last of the named ones. The finished stages are left out, unless one of them is
 * named: a stage cannot be undone, so the run then starts from empty hosts. Throws for an unknown name.
 */
export function planStages(names: readonly string[], finished: readonly string[]): readonly Stage[] {
  const named = selectByName('stage', STAGES, names);
  if (names.length === 0) return STAGES;
  const start = names.some((name) => finished.includes(name)) ? 0 : finished.length;
  return STAGES.slice(start, STAGES.findLastIndex((stage) => named.includes(stage)) + 1);
}

import { DomainError } from '#libs/errors';
import { resticOutputOf } from '#libs/host';
import { withScratchDirectory } from '../extraction/scratch.js';
import type { Snapshot } from '../snapshots.js';
import { CHECK_MS, checkRepository, type Findings, type Repository } from './check-repository.js';

/** With more corrupt files, the disk or this node's memory is failing, and a repair could make things worse. */
const MAX_CORRUPT_FILES = 20;
/** Keeps the command line short. */
const MAX_IDS = 1000;

/**
 * Makes the index list only data that can be read. Otherwise restic would not store that data again, and every new backup
 * would be damaged too.
 */
export async function isolateDamage(
  repository: Repository,
  findings: Findings,
  depth: 'structure' | 'all',
): Promise<void> {
  const { restic, name } = repository;
  // This also finds the files that an admin has put back. Both restic 0.14 and 0.18 know the command by this name.
  const rebuildIndex = (): Promise<void> => restic.run(name, ['rebuild-index', '--quiet'], { limitMs: CHECK_MS });
  await rebuildIndex();
  if (!findings.hasBadFiles) return;
  const remaining = await checkRepository(repository, depth);
  if (remaining === null) return;
  const { corruptPacks, corruptSnapshots } = remaining;
  const count = corruptPacks.length + corruptSnapshots.length;
  if (count > MAX_CORRUPT_FILES)
    throw new DomainError(
      'conflict',
      `${count} files in ${restic.place} are corrupt, which is too many to repair. Set another backup destination.`,
    );
  // A bad connection or bad memory makes an intact file look corrupt, but hardly the same one twice.
  if (!isConfirmedBy(remaining, findings) && !isConfirmedBy(remaining, await checkRepository(repository, depth)))
    throw new DomainError(
      'conflict',
      `Files in ${restic.place} read differently each time, so none was removed. Check the network, the disks and this node's memory.`,
    );
  for (const id of corruptSnapshots) await restic.setAside(name, 'snapshots', id);
  if (corruptPacks.length === 0 || (await salvagePacks(repository, corruptPacks))) return;
  for (const id of corruptPacks) await restic.setAside(name, 'packs', id);
  await rebuildIndex();
}

const isConfirmedBy = ({ corruptPacks, corruptSnapshots }: Findings, other: Findings | null): boolean =>
  corruptPacks.every((id) => other?.corruptPacks.includes(id)) &&
  corruptSnapshots.every((id) => other?.corruptSnapshots.includes(id));

/** Replaces the packs with their intact parts. Returns false if restic is too old for that. */
async function salvagePacks({ restic, name, scratchRoot }: Repository, ids: readonly string[]): Promise<boolean> {
  try {
    // restic copies each pack into its working directory.
    await withScratchDirectory(scratchRoot, (directory) =>
      restic.run(name, ['repair', 'packs', ...ids], { limitMs: CHECK_MS, guard: ['/usr/bin/env', '-C', directory] }),
    );
    return true;
  } catch (error) {
    if (/unknown command|experimental/.test(resticOutputOf(error))) return false;
    throw error;
  }
}

/** `restic check` does not say which snapshots lack data. `restic stats` fails if any of the given ones does. */
export async function findDamagedSnapshots(
  repository: Repository,
  snapshots: readonly Snapshot[],
): Promise<Snapshot[]> {
  if (snapshots.length === 0) return [];
  if (snapshots.length <= MAX_IDS && (await areComplete(repository, snapshots))) return [];
  if (snapshots.length === 1) return [...snapshots];
  const middle = Math.floor(snapshots.length / 2);
  return [
    ...(await findDamagedSnapshots(repository, snapshots.slice(0, middle))),
    ...(await findDamagedSnapshots(repository, snapshots.slice(middle))),
  ];
}

async function areComplete({ restic, name }: Repository, snapshots: readonly Snapshot[]): Promise<boolean> {
  const ids = snapshots.map(({ id }) => id);
  try {
    await restic.run(name, ['stats', '--no-lock', '--mode=raw-data', ...ids], { limitMs: CHECK_MS });
    return true;
  } catch (error) {
    if (/\b(blob|id) \S+ not found/.test(resticOutputOf(error))) return false;
    throw error;
  }
}

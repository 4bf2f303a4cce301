import { existsSync } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import type { KeptStore } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { errorOutputOf } from '#libs/host';
import { RECOVERED } from '#libs/storage';
import type { Clock } from '../shared/clock.js';
import { SCRATCH } from './extraction/scratch.js';
import { SWITCHES } from './steps/file-switch.js';
import type { Restic, SavedFiles } from './restic.js';
import { MAX_SKIPPED_FILES, scanStore, type ScannedDirectory } from './scan-store.js';
import { type BackupLabel, coversDirectory, type Snapshot } from './snapshots.js';
import { HOUR_MS, isTimeout, withTimeLimit } from '../shared/time-limit.js';

/** Restores keep their files in these directories of a store. */
const WORK_DIRECTORIES = [SCRATCH, SWITCHES];
const GIB = 1024 ** 3;
/** Each restic run costs about a second, so sites below this size share one snapshot. */
const OWN_SNAPSHOT_BYTES = GIB;
/** A snapshot may take one hour, plus one hour for every this many bytes that its files occupy on disk. */
const BYTES_PER_HOUR = 20 * GIB;
/** After this many failures in a row, the cause is the repository rather than the sites. */
const MAX_FAILURES_IN_A_ROW = 3;
const TOO_MANY_HOLES = `it has more than ${MAX_SKIPPED_FILES} sparse files that exceed its quota.`;

export interface StoreToSave extends BackupLabel {
  readonly restic: Pick<Restic, 'save' | 'snapshots'>;
  readonly clock: Clock;
  readonly store: Pick<KeptStore, 'name' | 'folders'>;
  /** Where the store is mounted. */
  readonly root: string;
  /** The admin has confirmed that a recreated store is to be backed up as it is. */
  readonly resume: boolean;
}

export interface SavedStore extends SavedFiles {
  /** Sparse files that were left out, relative to the store's root. */
  readonly skipped: readonly string[];
  /** Sites that are not in this backup. */
  readonly failures: readonly { readonly name: string; readonly reason: string }[];
}

/**
 * Backs up a store in such a way that no site can hold up the other sites. Each large site, and each site with skipped
 * files, gets its own snapshot and time limit. The remaining sites share one snapshot. If the shared snapshot runs out
 * of time, each of those sites gets its own snapshot.
 */
export async function saveStore(wanted: StoreToSave): Promise<SavedStore> {
  const { restic, store, root, resume, backupName, occasion } = wanted;
  const earlier = await restic.snapshots(store.name);
  if (!resume) await refuseRecreatedStore(root, earlier[0]);
  const scanned = await scan(wanted);
  const lostNames = listLostNames(store);
  const saved: SavedFiles[] = [];
  let separate = scanned.filter(needsOwnSnapshot);
  try {
    const shared = await restic.save(store.name, {
      path: root,
      storeRoot: root,
      backupName,
      occasion,
      without: [...separate.map(({ name }) => name), ...lostNames],
      skipped: WORK_DIRECTORIES.map((name) => Buffer.from(`${root}/${name}`)),
      parentId: earlier.find(({ path }) => path === root)?.id,
      limitMs: timeLimitFor(scanned.filter((directory) => !needsOwnSnapshot(directory))),
    });
    saved.push(shared);
  } catch (error) {
    if (!isTimeout(error)) throw error;
    // A sparse file may have appeared after the first scan.
    separate = await addEmptyDirectories(root, await scan(wanted));
  }
  const skipped: string[] = [];
  const failures: { name: string; reason: string }[] = [];
  let failuresInARow = 0;
  for (const directory of separate.toSorted((one, other) => one.readBytes - other.readBytes)) {
    const { name } = directory;
    if (WORK_DIRECTORIES.includes(name) || lostNames.includes(name)) continue;
    if (directory.hasTooManyHoles) {
      failures.push({ name, reason: TOO_MANY_HOLES });
      continue;
    }
    try {
      saved.push(await saveDirectory(wanted, directory, earlier));
      skipped.push(...directory.skipped.map(String));
      failuresInARow = 0;
    } catch (error) {
      failuresInARow += 1;
      if (isDiskFull(error) || failuresInARow === MAX_FAILURES_IN_A_ROW) throw error;
      failures.push({ name, reason: errorOutputOf(error) });
    }
  }
  return {
    files: saved.reduce((sum, { files }) => sum + files, 0),
    bytes: saved.reduce((sum, { bytes }) => sum + bytes, 0),
    readErrors: new Map(saved.flatMap(({ readErrors }) => [...readErrors])),
    skipped,
    failures,
  };
}

type Saving = Omit<StoreToSave, 'resume'>;

/** Backs up one site of a store in a snapshot of its own. */
export async function saveSite(wanted: Saving & { readonly site: string }): Promise<SavedStore> {
  const { restic, store, root, site } = wanted;
  if (listLostNames(store).includes(site)) throw new DomainError('conflict', `${site} has not been recovered yet.`);
  const earlier = await restic.snapshots(store.name);
  await refuseRecreatedStore(root, earlier[0]);
  const [directory = emptyDirectory(site)] = await scan(wanted, site);
  if (directory.hasTooManyHoles) throw new DomainError('conflict', `${site} was not backed up: ${TOO_MANY_HOLES}`);
  const saved = await saveDirectory(wanted, directory, earlier);
  return { ...saved, skipped: directory.skipped.map(String), failures: [] };
}

const scan = ({ clock, store, root }: Saving, onlySite?: string): Promise<ScannedDirectory[]> =>
  withTimeLimit(clock, 3 * HOUR_MS, `Listing the files of ${root}`, (signal) =>
    scanStore(root, store.folders, signal, onlySite),
  );

const saveDirectory = (
  { restic, store, root, backupName, occasion }: Saving,
  directory: ScannedDirectory,
  earlier: readonly Snapshot[],
): Promise<SavedFiles> =>
  restic.save(store.name, {
    path: `${root}/${directory.name}`,
    storeRoot: root,
    backupName,
    occasion,
    without: [],
    skipped: directory.skipped.map((path) => Buffer.concat([Buffer.from(`${root}/`), path])),
    parentId: earlier.find((snapshot) => coversDirectory(snapshot, root, directory.name))?.id,
    limitMs: timeLimitFor([directory]),
  });

/** A backup of these empty directories would hide the backups that have their files, and let them expire. */
const listLostNames = ({ folders }: Saving['store']): string[] =>
  folders.filter(({ awaitsRecovery }) => awaitsRecovery).map(({ name }) => name);

const emptyDirectory = (name: string): ScannedDirectory => ({
  name,
  readBytes: 0,
  diskBytes: 0,
  skipped: [],
  hasTooManyHoles: false,
});

export const isDiskFull = (error: unknown): boolean => error instanceof DomainError && error.code === 'capacity';

const needsOwnSnapshot = ({ readBytes, skipped }: ScannedDirectory): boolean =>
  readBytes > OWN_SNAPSHOT_BYTES || skipped.length > 0;

const timeLimitFor = (directories: readonly ScannedDirectory[]): number =>
  HOUR_MS * (1 + directories.reduce((sum, { diskBytes }) => sum + diskBytes, 0) / BYTES_PER_HOUR);

async function addEmptyDirectories(root: string, scanned: readonly ScannedDirectory[]): Promise<ScannedDirectory[]> {
  const byName = new Map(scanned.map((directory) => [directory.name, directory]));
  return (await readdir(root)).map((name) => byName.get(name) ?? emptyDirectory(name));
}

/**
 * Refuses to back up a store that was created after its last backup, as happens when a disk or node was lost. A backup
 * of the empty store would become the newest one, and in time make those expire that have the sites' files.
 */
export async function refuseRecreatedStore(root: string, newest: Snapshot | undefined): Promise<void> {
  if (existsSync(`${root}/${RECOVERED}`)) return;
  const { birthtime } = await stat(root);
  // A creation time in the future comes from a wrong clock, and does not show that the store was recreated.
  if (newest === undefined || birthtime <= newest.at || birthtime > new Date()) return;
  throw new DomainError(
    'conflict',
    'Backups are paused because the store was created after its last backup. Restore its sites with "directorate nodes recover NODE --stores NAME". To back it up as it is, run "directorate-agent backup --resume".',
  );
}

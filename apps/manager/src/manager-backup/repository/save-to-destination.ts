import { type FileHandle, mkdir, open, readdir, rm, stat, utimes } from 'node:fs/promises';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import type { ManagerConfig } from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import { asOwnerOf, ownerOf, writeWhole } from '#libs/installation';
import {
  type DestinationRecord,
  hashDestination,
  readDestinationRecord,
  RECORD_HEARTBEAT_MS,
  recordFileOf,
  workDirectoryOf,
} from '../../backups/model/destination-record.js';
import type { Site } from '../../installation/site.js';
import { backUp } from '../back-up.js';
import type { Destination } from './backup-settings.js';
import { openDestination } from './open-destination.js';
import type { UnitSandbox } from './unit-sandbox.js';
import { WritableRepository } from './writable-repository.js';

const ABANDONED_MS = 3_600_000;

export interface SaveOptions {
  /** Whether to create the repository even though this host has used one there before. */
  readonly isNewPlace?: boolean;
  readonly sandbox?: UnitSandbox | undefined;
}

/** Saves a complete backup at the cluster's destination, and records the result for the running manager. */
export async function saveToDestination(
  site: Site,
  config: ManagerConfig,
  destination: Destination,
  { isNewPlace = false, sandbox }: SaveOptions = {},
): Promise<string> {
  const { stateDir } = config;
  const owner = await ownerOf(stateDir);
  const [destinationHash, begunAt] = [hashDestination(destination), site.now()];
  const former = await readDestinationRecord(stateDir);
  let savedAt = former?.destinationHash === destinationHash ? former.savedAt : null;
  const writeRecord = (state: DestinationRecord['state'], detail: string): Promise<void> =>
    asOwnerOf(owner, async () => {
      const record: DestinationRecord = { destinationHash, state, detail, begunAt, savedAt };
      await mkdir(workDirectoryOf(stateDir), { recursive: true, mode: 0o700 });
      await writeWhole(recordFileOf(stateDir), JSON.stringify(record), { mode: 0o600 });
    });
  const save = async (): Promise<string> => {
    const repository = await openRepository(site, config, destination, sandbox);
    if (!(await repository.exists())) {
      if (savedAt !== null && !isNewPlace) throw missingRepository(repository.place);
      await repository.create();
    }
    const backup = await asOwnerOf(owner, () => dumpToHiddenFile(site, config));
    await repository.save(() => Readable.from(readFromStart(backup))).finally(() => backup.close());
    savedAt = begunAt;
    // After a failure, another day's share could miss the damage and end the alarm.
    await repository.check(former?.state === 'done' ? begunAt : 'all');
    // A damaged repository is not pruned, because its old backups may be the only good ones.
    await repository.removeExpired(destination.retention);
    return `Backed up the manager to ${repository.place}, and read the backup back.`;
  };

  await writeRecord('running', 'The manager is being backed up.');
  const touch = (): void => void utimes(recordFileOf(stateDir), new Date(), new Date()).catch(() => undefined);
  const heartbeat = setInterval(touch, RECORD_HEARTBEAT_MS);
  try {
    // Only a directory can need root. The files of ssh must belong to the user of the nightly run.
    const detail = await (destination.location.kind === 'folder' ? save() : asOwnerOf(owner, save));
    await writeRecord('done', detail);
    return detail;
  } catch (error) {
    await writeRecord('failed', messageOf(error));
    throw error;
  } finally {
    clearInterval(heartbeat);
  }
}

async function openRepository(
  site: Site,
  config: ManagerConfig,
  destination: Destination,
  sandbox: UnitSandbox | undefined,
): Promise<WritableRepository> {
  const { location } = destination;
  const mountedAt = location.kind === 'folder' ? await sandbox?.findRepository(location.path) : undefined;
  if (mountedAt === undefined) await openDestination(site, config, destination);
  return new WritableRepository({ ...destination, mountedAt }, workDirectoryOf(config.stateDir));
}

const missingRepository = (place: string): DomainError =>
  new DomainError(
    'not-found',
    `The repository ${place} has disappeared. Mount its disk, or start an empty one: directorate-manager backup --scheduled --new-place`,
  );

/**
 * The dump ends before restic starts, because restic would save the output of a failed dump as a good snapshot. The
 * file has no passphrase, so it loses its name at once.
 */
async function dumpToHiddenFile(site: Site, config: ManagerConfig): Promise<FileHandle> {
  const directory = workDirectoryOf(config.stateDir);
  for (const name of (await readdir(directory)).filter((one) => one.includes('.backup'))) {
    if (Date.now() - (await stat(join(directory, name))).mtimeMs > ABANDONED_MS) await rm(join(directory, name));
  }
  const { file } = await backUp(site, config, { file: join(directory, `${process.pid}.backup`), passphrase: null });
  return open(file).finally(() => rm(file));
}

/** Unlike a file's own read stream, this leaves the file open when its reader fails. */
async function* readFromStart(file: FileHandle): AsyncGenerator<Buffer> {
  for (let position = 0; ;) {
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(256 * 1024), position });
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}

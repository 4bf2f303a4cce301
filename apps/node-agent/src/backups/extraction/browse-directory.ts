import { BACKUP_ENTRIES_PER_PAGE, type BackupDirectory, instant } from '#libs/contracts';
import { listEntries, type SnapshotSource } from './snapshot-entries.js';

/** Pipes, sockets and devices are not listed, because they are not restored. */
const TYPES: Readonly<Record<string, BackupDirectory['entries'][number]['type']>> = {
  dir: 'directory',
  file: 'file',
  symlink: 'link',
};
/** The result of a command is limited to 256 KiB, and JSON can make a name six times as long. */
const PAGE_BYTES = 200 * 1024;

/** Returns one page of a directory, or null if the snapshot has no directory at this absolute path. */
export async function browseDirectory(
  source: SnapshotSource,
  directory: string,
  offset: number,
): Promise<BackupDirectory | null> {
  const page: BackupDirectory = { entries: [], total: 0 };
  let found: BackupDirectory | null = null;
  let bytes = 0;
  await listEntries(source, [directory], ({ path, type: resticType, size, mtime }) => {
    const type = TYPES[resticType];
    if (path === directory && type === 'directory') found = page;
    if (type === undefined || !path.startsWith(`${directory}/`)) return;
    page.total += 1;
    if (page.total <= offset || page.entries.length === BACKUP_ENTRIES_PER_PAGE || bytes > PAGE_BYTES) return;
    const modifiedAt = instant.safeParse(new Date(mtime).toJSON()).data ?? null;
    const entry = { name: path.slice(directory.length + 1), type, sizeBytes: size, modifiedAt };
    bytes += Buffer.byteLength(JSON.stringify(entry));
    page.entries.push(entry);
  });
  return found;
}

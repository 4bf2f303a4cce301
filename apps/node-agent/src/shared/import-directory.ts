import { lstat, mkdir, readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { type ImportAnswer, STAGED_PREFIX } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { oneLine } from './one-line.js';

type Entry = ImportAnswer['sources'][number];
const SHOWN = 200;
const OTHERS_WRITE = 0o002;

/** The import directory, where admins put the directories and archives to import into sites. */
export class ImportDirectory {
  constructor(readonly path: string) {}

  /** Lists the available sources, newest first. */
  async list(): Promise<Entry[]> {
    await this.prepare();
    const isShown = (name: string): boolean => !name.startsWith('.') && !name.startsWith(STAGED_PREFIX);
    const names = (await readdir(this.path)).filter((name) => isShown(name) && name === oneLine(name, 255));
    const found = await Promise.all(names.map((name) => this.inspect(name)));
    return found
      .flatMap((entry) => entry ?? [])
      .sort((one, other) => other.changedAt.localeCompare(one.changedAt))
      .slice(0, SHOWN);
  }

  /** Returns the path of the source with this name, or throws if there is none. */
  async pathOf(name: string): Promise<string> {
    const ready = await this.list();
    if (ready.some((entry) => entry.name === name) || (await this.inspect(name)) !== null) return join(this.path, name);
    const names = ready.slice(0, 10).map((entry) => entry.name);
    const hint = names.length === 0 ? `It is empty. Copy the export there.` : `It contains: ${names.join(', ')}.`;
    throw new DomainError('not-found', `There is no directory or file ${name} in ${this.path}.`, { hint });
  }

  /** Returns null for links and special files, because root would follow a link to any target. */
  private async inspect(name: string): Promise<Entry | null> {
    const found = await lstat(join(this.path, name)).catch(() => null);
    if (found === null || !(found.isFile() || found.isDirectory())) return null;
    const isFolder = found.isDirectory();
    return {
      name,
      kind: isFolder ? 'folder' : 'archive',
      bytes: isFolder ? null : found.size,
      changedAt: found.mtime.toISOString(),
    };
  }

  /** Creates the import directory and checks that root controls it, because its contents are read as root. */
  async prepare(): Promise<void> {
    await mkdir(this.path, { recursive: true, mode: 0o750 });
    const { uid, mode } = await stat(this.path);
    if (uid === process.getuid?.() && (mode & OTHERS_WRITE) === 0) return;
    const why = uid === process.getuid?.() ? 'Any user can write to' : `User ${uid} owns`;
    throw new DomainError('conflict', `${why} ${this.path}, so nothing is imported from there.`, {
      hint: `Restrict it to root: chown root ${this.path}; chmod o-w ${this.path}`,
    });
  }
}

import { chmod, chown, readdir, readFile, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { type MailFile, type MailPaths, type MailProgram } from '#libs/mail';
import type { MailGroups } from './mail-directories.js';

/**
 * Postfix waits until a file is two seconds old, in case someone is still writing it, and uses its former configuration
 * meanwhile. These files are replaced as a whole, so they are dated back.
 */
const POSTFIX_FILE_AGE_MS = 3000;

/** Keeps the files of the mail servers as they were rendered, and writes only those that differ. */
export class ConfigFiles {
  /** Null until the files of an earlier agent have been read. */
  private written: Map<string, string> | null = null;

  constructor(private readonly paths: MailPaths) {}

  /** Calls `onChange` after each file that was written or removed, with the programs that must now be reloaded. */
  async write(
    files: ReadonlyMap<string, MailFile>,
    groups: MailGroups,
    onChange: (reloads: readonly MailProgram[]) => void,
  ): Promise<void> {
    const written = (this.written ??= await this.readAll());
    for (const [path, { text, reader, reloads }] of files) {
      if (written.get(path) === text) continue;
      await replaceDatedFile(
        path,
        text,
        typeof reader === 'number' ? reader : groups[reader],
        await this.chooseTime(path),
      );
      written.set(path, text);
      onChange(reloads);
    }
    for (const path of written.keys()) {
      if (files.has(path)) continue;
      await rm(path, { force: true });
      written.delete(path);
      onChange([]);
    }
  }

  forget(): void {
    this.written = null;
  }

  /** Chooses the modification time for the next version of a file. */
  private async chooseTime(path: string): Promise<Date> {
    if (path.startsWith(`${this.paths.postfix}/`)) return new Date(Date.now() - POSTFIX_FILE_AGE_MS);
    // Dovecot and rspamd notice a change only by the time of the file, in whole seconds.
    const former = await stat(path).catch(() => null);
    return new Date(Math.max(Date.now(), (former?.mtimeMs ?? 0) + 1000));
  }

  private async readAll(): Promise<Map<string, string>> {
    const { postfix, dovecot, sieve, rspamd, certificate } = this.paths;
    const paths = [certificate];
    for (const directory of [postfix, dovecot, sieve, rspamd]) {
      const names = await readdir(directory, { recursive: true });
      paths.push(...names.map((name) => `${directory}/${name}`));
    }
    const texts = new Map<string, string>();
    for (const path of paths) {
      const text = await readFile(path, 'utf8').catch(() => null);
      if (text !== null) texts.set(path, text);
    }
    return texts;
  }
}

async function replaceDatedFile(path: string, text: string, group: number, time: Date): Promise<void> {
  const temporary = path.replace(/[^/]+$/, '+new');
  await rm(temporary, { force: true });
  await writeFile(temporary, text, { mode: 0o600 });
  await chown(temporary, 0, group);
  await chmod(temporary, 0o640);
  await utimes(temporary, time, time);
  await rename(temporary, path);
}

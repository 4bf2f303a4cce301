import { chmod, chown, readdir, readFile, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { type MailFile, type MailPaths, type MailProgram } from '#libs/mail';
import type { MailGroups } from './mail-directories.js';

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
      await replaceWithNewerFile(path, text, typeof reader === 'number' ? reader : groups[reader]);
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

/** Dovecot and rspamd notice a change only by the time of the file, in whole seconds. */
async function replaceWithNewerFile(path: string, text: string, group: number): Promise<void> {
  const former = await stat(path).catch(() => null);
  const time = new Date(Math.max(Date.now(), (former?.mtimeMs ?? 0) + 1000));
  const temporary = path.replace(/[^/]+$/, '+new');
  await rm(temporary, { force: true });
  await writeFile(temporary, text, { mode: 0o600 });
  await chown(temporary, 0, group);
  await chmod(temporary, 0o640);
  await utimes(temporary, time, time);
  await rename(temporary, path);
}

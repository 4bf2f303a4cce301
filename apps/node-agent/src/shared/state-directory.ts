import { chmod, link, mkdir, open, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { Mutex } from './mutex.js';

/** The agent's own files, with mode 0600 in a directory with mode 0700. Writes are atomic, even across a crash. */
export class StateDirectory {
  private readonly writersByName = new Map<string, Mutex>();

  constructor(readonly path: string) {}

  async prepare(): Promise<void> {
    await mkdir(this.path, { recursive: true, mode: 0o700 });
    await chmod(this.path, 0o700);
  }

  pathOf(name: string): string {
    return join(this.path, name);
  }

  async read(name: string): Promise<string | null> {
    try {
      return await readFile(this.pathOf(name), 'utf8');
    } catch (error) {
      if (isMissing(error)) return null;
      throw error;
    }
  }

  /** Overlapping writes to one file run in the order of the calls, because they share a temporary file. */
  write(name: string, text: string): Promise<void> {
    const writers = this.writersByName.get(name) ?? new Mutex();
    this.writersByName.set(name, writers);
    return writers.run(async () => {
      const temporary = await this.writeAside(name, text);
      await rename(temporary, this.pathOf(name));
      await this.sync();
    });
  }

  /** Creates a file unless it exists. Returns the file's content, which another process may have written first. */
  async writeOnce(name: string, text: string): Promise<string> {
    const temporary = await this.writeAside(name, text);
    try {
      await link(temporary, this.pathOf(name));
    } catch (error) {
      if (codeOf(error) !== 'EEXIST') {
        // On a file system without hard links, fall back to a rename, which does not protect against a concurrent
        // writer.
        if ((await this.read(name)) === null) await rename(temporary, this.pathOf(name));
      }
    } finally {
      await rm(temporary, { force: true });
    }
    await this.sync();
    return (await this.read(name)) ?? text;
  }

  /** Atomically replaces the file `name` with the file `by`. */
  async replace(name: string, by: string): Promise<void> {
    await rename(this.pathOf(by), this.pathOf(name));
    await this.sync();
  }

  async remove(name: string): Promise<void> {
    await rm(this.pathOf(name), { force: true });
    await this.sync();
  }

  private async writeAside(name: string, text: string): Promise<string> {
    const temporary = this.pathOf(`${name}.${process.pid}.new`);
    const file = await open(temporary, 'w', 0o600);
    try {
      await file.writeFile(text);
      await file.sync();
    } finally {
      await file.close();
    }
    return temporary;
  }

  /** Makes creations, renames and removals durable (fsync(2) on the directory). */
  private async sync(): Promise<void> {
    const directory = await open(this.path, 'r');
    try {
      await directory.sync();
    } catch (error) {
      // Some network file systems cannot sync directories. They order their operations themselves.
      if (!['EINVAL', 'ENOTSUP', 'EOPNOTSUPP'].includes(codeOf(error))) throw error;
    } finally {
      await directory.close();
    }
  }
}

/** Whether a file operation failed because there is no such file. */
export function isMissing(error: unknown): boolean {
  return codeOf(error) === 'ENOENT';
}

function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

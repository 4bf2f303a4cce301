import { type FileHandle, mkdir, open, readFile, rename, rm } from 'node:fs/promises';
import { dirname } from 'node:path';
import { messageOf } from '#libs/errors';
import { Batches } from '../shared/batches.js';

interface Write<Value> {
  readonly key: string;
  /** Null deletes the key. */
  readonly value: Value | null;
  /** Whether the change applies in memory even if it cannot be written. */
  readonly isForced: boolean;
}

const NEWLINE = 0x0a;
/** The file is rewritten when it exceeds twice the size of its current entries by this much. */
const SLACK_BYTES = 4 * 1024 * 1024;
const LINES_PER_WRITE = 2000;

const toLine = (key: string, value: unknown): string => `${JSON.stringify([key, value])}\n`;

/**
 * A map that survives a power cut. Its file has one line of JSON per change, and changes that arrive together share
 * one fsync.
 */
export class DurableMap<Value> {
  /** The size of the current entries in the file. */
  bytes = 0;
  private readonly items = new Map<string, { readonly value: Value; readonly bytes: number }>();
  private readonly writes = new Batches<Write<Value>, null>((writes) => this.commit(writes), {
    most: LINES_PER_WRITE,
    atATime: 1,
  });
  private file: FileHandle | null = null;
  private fileBytes = 0;
  private path = '';

  constructor(private readonly complain: (complaint: string) => void) {}

  get size(): number {
    return this.items.size;
  }

  get(key: string): Value | undefined {
    return this.items.get(key)?.value;
  }

  /** Lists the entries in the order in which they were added. */
  *entries(): Generator<[string, Value]> {
    for (const [key, { value }] of this.items) yield [key, value];
  }

  /** Reads the file. Until this has succeeded, nothing can be written. */
  async open(path: string): Promise<void> {
    if (this.file !== null) return;
    this.path = path;
    await mkdir(dirname(this.path), { recursive: true, mode: 0o700 });
    const file = await open(this.path, 'a', 0o600);
    try {
      const content = await readFile(this.path);
      // A last line without its end was never confirmed.
      this.fileBytes = content.lastIndexOf(NEWLINE) + 1;
      await file.truncate(this.fileBytes);
      await syncDirectory(dirname(this.path));
      for (let at = 0, end = 0; at < this.fileBytes; at = end) {
        end = content.indexOf(NEWLINE, at) + 1;
        this.readLine(content.toString('utf8', at, end));
      }
      this.file = file;
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  /** Resolves when the entry is on disk. Otherwise it rejects, and the map is unchanged. */
  async put(key: string, value: Value): Promise<void> {
    await this.writes.add({ key, value, isForced: false });
  }

  /** Records a change that has already happened, so it applies even if the disk is full. Null deletes the key. */
  async force(key: string, value: Value | null): Promise<void> {
    await this.writes
      .add({ key, value, isForced: true })
      .catch((error: unknown) => this.complain(`Cannot write to ${this.path}: ${messageOf(error)}`));
  }

  async close(): Promise<void> {
    await this.writes.settled();
    await this.file?.close();
    this.file = null;
  }

  private readLine(line: string): void {
    try {
      const [key, value] = JSON.parse(line) as [string, Value | null];
      this.apply(key, value, line);
    } catch {
      this.complain(`${this.path} has a damaged line, which was skipped.`);
    }
  }

  private apply(key: string, value: Value | null, line: string): void {
    const bytes = value === null ? 0 : Buffer.byteLength(line);
    this.bytes += bytes - (this.items.get(key)?.bytes ?? 0);
    if (value === null) this.items.delete(key);
    else this.items.set(key, { value, bytes });
  }

  private async commit(writes: readonly Write<Value>[]): Promise<null[]> {
    const changes = writes.map((write) => ({ ...write, line: toLine(write.key, write.value) }));
    let isWritten = false;
    try {
      await this.append(changes.map(({ line }) => line).join(''));
      isWritten = true;
    } finally {
      for (const { key, value, line, isForced } of changes) if (isWritten || isForced) this.apply(key, value, line);
      await this.compact().catch((error: unknown) => this.complain(`Cannot rewrite ${this.path}: ${messageOf(error)}`));
    }
    return writes.map(() => null);
  }

  private async append(text: string): Promise<void> {
    if (this.file === null) throw new Error(`the file ${this.path} is not open`);
    try {
      await this.file.appendFile(text);
      await this.file.datasync();
      this.fileBytes += Buffer.byteLength(text);
    } catch (error) {
      await this.file.truncate(this.fileBytes);
      throw error;
    }
  }

  private async compact(): Promise<void> {
    const former = this.file;
    if (former === null) return;
    if (this.size === 0) {
      // This needs no free space, and leaves no texts behind.
      await former.truncate(0);
      this.fileBytes = 0;
    } else if (this.fileBytes > 2 * this.bytes + SLACK_BYTES) {
      this.file = await this.rewrite();
      this.fileBytes = this.bytes;
      await syncDirectory(dirname(this.path));
      await former.close();
    }
  }

  private async rewrite(): Promise<FileHandle> {
    const [path, entries] = [`${this.path}.new`, [...this.entries()]];
    const file = await open(path, 'a', 0o600);
    try {
      await file.truncate(0);
      for (let at = 0; at < entries.length; at += LINES_PER_WRITE) {
        const lines = entries.slice(at, at + LINES_PER_WRITE).map(([key, value]) => toLine(key, value));
        await file.appendFile(lines.join(''));
      }
      await file.datasync();
      await rename(path, this.path);
      return file;
    } catch (error) {
      await file.close();
      await rm(path, { force: true });
      throw error;
    }
  }
}

async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, 'r');
  await directory.sync().finally(() => directory.close());
}

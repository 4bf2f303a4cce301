import { existsSync } from 'node:fs';
import { chmod, chown, mkdir, readdir, readFile, rename, rm, stat, statfs } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { z } from 'zod';
import { findUser, pipeProgram, writeWhole } from '#libs/host';
import { isMissing } from '../../shared/state-directory.js';

/** InnoDB extends its files by up to this much, so a statement can fail although some space is left. */
const FULL_BELOW_BYTES = 64 * 2 ** 20;
/** A fast disk takes about this much between two checks of the connections. */
const SHORT_BELOW_BYTES = 4 * 2 ** 30;

const dataState = z.object({
  /** What the data was last used for. `replacing` means that it must not be used at all. */
  duty: z.enum(['single', 'writer', 'standby', 'replacing']),
  /** The GTID position of a new copy, until the server's own binary log has it. */
  copyPosition: z.string().optional(),
  /** For a writer: the other node of its pair, which may have taken over since. Null if it had none. Since 0.4. */
  partnerId: z.string().nullable().optional(),
});
export type DataState = z.infer<typeof dataState>;

/** The files of one database service on this node. Nothing here deletes the newest data. */
export class DataDirectory {
  constructor(readonly path: string) {}

  pathOf(name: string): string {
    return join(this.path, name);
  }

  /** Null if this node has never had data of the service. */
  async readState(): Promise<DataState | null> {
    try {
      return dataState.parse(JSON.parse(await readFile(this.pathOf('state.json'), 'utf8')));
    } catch (error) {
      if (isMissing(error)) return null;
      throw error;
    }
  }

  writeState(state: DataState): Promise<void> {
    return writeWhole(this.pathOf('state.json'), JSON.stringify(state), { mode: 0o600 });
  }

  async hasData(): Promise<boolean> {
    const state = await this.readState();
    return state !== null && state.duty !== 'replacing' && existsSync(this.pathOf('data'));
  }

  async readFreeBytes(): Promise<number | null> {
    const space = await statfs(this.path).catch(() => null);
    return space === null ? null : space.bavail * space.bsize;
  }

  /** Changes with every commit. It comes from the files, because a large commit blocks the statements that show it. */
  async readBinaryLogEnd(): Promise<string> {
    const newest = (await readFile(this.pathOf('data/bin.index'), 'utf8')).trimEnd().split('\n').at(-1) ?? '';
    return `${newest} ${(await stat(join(this.pathOf('data'), newest))).size}`;
  }

  async isDiskFull(): Promise<boolean> {
    return ((await this.readFreeBytes()) ?? Infinity) < FULL_BELOW_BYTES;
  }

  /** Whether less than a tenth of the disk is free, and so little that one statement could soon fill it. */
  async isDiskShort(): Promise<boolean> {
    const { bavail, blocks, bsize } = await statfs(this.path);
    return bavail * bsize < Math.min(SHORT_BELOW_BYTES, (blocks * bsize) / 10);
  }

  async readDiskMegabytes(): Promise<number> {
    const { blocks, bsize } = await statfs(this.path);
    return Math.floor((blocks * bsize) / 2 ** 20);
  }

  async prepare(): Promise<void> {
    const { uid, gid } = await findUser('mysql');
    await mkdir(this.pathOf('run'), { recursive: true, mode: 0o755 });
    for (const path of [dirname(this.path), this.path]) await chmod(path, 0o755);
    await chmod(this.pathOf('run'), 0o700);
    await chown(this.pathOf('run'), uid, gid);
  }

  /** Moves the relay log to where the next start does not delete it, and returns that place. The server must not run. */
  async keepRelayLog(now: Date): Promise<string> {
    const target = this.pathOf(`unapplied-${now.toISOString().replaceAll(/[-:.]/g, '')}`);
    await mkdir(target, { mode: 0o700 });
    for (const name of await readdir(this.pathOf('data')))
      if (/^relay\.\d+$/.test(name)) await rename(this.pathOf(`data/${name}`), join(target, name));
    return target;
  }

  /** Creates the data of an empty server. */
  create(): Promise<void> {
    return this.replace(async (target) => {
      const options = ['--user=mysql', '--skip-test-db', '--skip-name-resolve', '--innodb-log-file-size=16M'];
      // Otherwise recent versions reserve 8 TiB of address space, which some kernels and containers refuse.
      options.push('--loose-innodb-buffer-pool-size-max=128M');
      // Any MariaDB that starts deletes the temporary tables in its directory for them, also those of another server.
      options.push(`--tmpdir=${this.pathOf('run')}`);
      await pipeProgram({ program: 'mariadb-install-db', args: ['--no-defaults', `--datadir=${target}`, ...options] });
      return { duty: 'single' };
    });
  }

  /** Replaces the data with what `fill` writes, and keeps the previous data in `former`. The server must not run. */
  async replace(fill: (target: string) => Promise<DataState>): Promise<void> {
    const [incoming, data, former] = [this.pathOf('incoming'), this.pathOf('data'), this.pathOf('former')];
    await this.prepare();
    await rm(incoming, { recursive: true, force: true });
    await mkdir(incoming, { mode: 0o700 });
    try {
      const state = await fill(incoming);
      await pipeProgram({ program: 'chown', args: ['-R', 'mysql:mysql', incoming] });
      // The tools do not sync all that they write, and the server would not start after a power cut.
      await pipeProgram({ program: 'sync', args: ['-f', incoming] });
      if (existsSync(data)) {
        await this.writeState({ duty: 'replacing' });
        await rm(former, { recursive: true, force: true });
        await rename(data, former);
      }
      await rename(incoming, data);
      await this.writeState(state);
    } finally {
      await rm(incoming, { recursive: true, force: true });
    }
  }
}

import { existsSync } from 'node:fs';
import { etcdVersion } from '#libs/contracts';
import type { CommandRunner } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import { readFileId } from '../../shared/file-id.js';

export const ETCD_PROGRAM = '/usr/bin/etcd';
/** etcd 3.4 refuses to start on ARM without this variable. */
export const ETCD_ENV: Record<string, string> = process.arch === 'arm64' ? { ETCD_UNSUPPORTED_ARCH: 'arm64' } : {};
export const hasEtcd = (): boolean => existsSync(ETCD_PROGRAM);

/** The longest time for which a report waits for the version. A slow node reports it later. */
const WAIT_MS = 2000;

/** Finds the version of the installed etcd. The program is run once, and again after its package was updated. */
export class InstalledEtcd {
  private fileId: string | undefined;
  private version: string | undefined;
  private reading: Promise<void> = Promise.resolve();

  constructor(
    private readonly commands: CommandRunner,
    private readonly clock: Clock,
  ) {}

  /** Returns undefined if etcd is not installed, or did not print its version. */
  async readVersion(): Promise<string | undefined> {
    const fileId = readFileId(ETCD_PROGRAM);
    if (fileId === undefined) return undefined;
    if (fileId !== this.fileId) {
      this.fileId = fileId;
      const finished = new AbortController();
      void this.runEtcd().then((version) => {
        this.version = version;
        finished.abort();
      });
      this.reading = this.clock.sleep(WAIT_MS, finished.signal);
    }
    await this.reading;
    return this.version;
  }

  private async runEtcd(): Promise<string | undefined> {
    const args = [...Object.entries(ETCD_ENV).map((pair) => pair.join('=')), ETCD_PROGRAM, '--version'];
    const result = await this.commands.run({ program: 'env', args, timeoutMs: 120_000 }).catch(() => null);
    return etcdVersion.safeParse(/^etcd Version: (\d+\.\d+\.\d+)/m.exec(result?.stdout ?? '')?.[1]).data;
  }
}

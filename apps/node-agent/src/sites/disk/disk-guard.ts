import { statfs } from 'node:fs/promises';
import { type CommandRunner, limitFileSize } from '#libs/host';

const MIB = 2 ** 20;
/** nginx leaves this share of a disk free, but at most `RESERVE_BYTES`. */
const RESERVE_SHARE = 0.1;
const RESERVE_BYTES = 1024 * MIB;
/** Ordinary pages and forms must still pass on a disk that is nearly full. */
const SMALLEST_LIMIT_BYTES = MIB;
/** A smaller change of the spare space is ignored, because each new limit starts a program for each process. */
const STEP = 1 / 8;
/** The next check comes before a fast disk could have been filled. */
const BYTES_PER_MS = 4 * MIB;
const [SHORTEST_PAUSE_MS, LONGEST_PAUSE_MS] = [250, 5000];

export interface DiskGuardOptions {
  readonly commands: CommandRunner;
  /** The directories in which nginx keeps bodies, responses and cached pages. They may be on different disks. */
  readonly directories: readonly string[];
  readonly listNginxPids: () => Promise<readonly number[]>;
  /** Called whenever the spare space has shrunk by a step. */
  readonly onShrink: () => void;
}

/**
 * Keeps requests and responses from filling the node's disk. nginx has no limit for the sum of its temporary files, and
 * none at all for a response that it caches. So each file is limited to the space that is still spare, and the limit
 * falls as the files grow. nginx ends only the request whose file has reached it.
 */
export class DiskGuard {
  private limitBytes = Infinity;
  private limitedPids: ReadonlySet<number> = new Set();

  constructor(private readonly options: DiskGuardOptions) {}

  get pauseMs(): number {
    return Math.min(LONGEST_PAUSE_MS, Math.max(SHORTEST_PAUSE_MS, this.limitBytes / BYTES_PER_MS));
  }

  async check(): Promise<void> {
    const { commands, directories, listNginxPids, onShrink } = this.options;
    const spareBytes = Math.min(...(await Promise.all(directories.map(readSpareBytes))));
    if (spareBytes === Infinity) return;
    const wantedBytes = Math.max(SMALLEST_LIMIT_BYTES, Math.floor(spareBytes * (1 - STEP)));
    if (Math.abs(wantedBytes / this.limitBytes - 1) > STEP) {
      if (wantedBytes < this.limitBytes && this.limitBytes !== Infinity) onShrink();
      [this.limitBytes, this.limitedPids] = [wantedBytes, new Set()];
    }
    const results = (await listNginxPids()).map(async (pid) => {
      if (!this.limitedPids.has(pid)) await limitFileSize(commands, pid, this.limitBytes);
      return pid;
    });
    // A worker that has just ended or changed its user fails here. The next check tries again if it still exists.
    const settled = await Promise.allSettled(results);
    this.limitedPids = new Set(settled.flatMap((result) => (result.status === 'fulfilled' ? [result.value] : [])));
  }
}

async function readSpareBytes(directory: string): Promise<number> {
  const disk = await statfs(directory).catch(() => null);
  if (disk === null) return Infinity;
  return disk.bavail * disk.bsize - Math.min(disk.blocks * disk.bsize * RESERVE_SHARE, RESERVE_BYTES);
}

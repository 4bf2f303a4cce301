import { constants, readFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import type { NodeLoad } from '#libs/contracts';
import type { Clock } from '../../shared/clock.js';

export interface LoadReaderOptions {
  /** `/proc`, or a directory with the same layout. */
  readonly proc: string;
  /** A file in which a service on the node writes its number of waiting jobs. Null if there is none. */
  readonly queueFile: string | null;
  readonly processors: () => number;
  readonly clock: Clock;
}

/** A queue file that has not been written for this long is ignored. */
const QUEUE_FRESH_MS = 30_000;
/** The maximum number of bytes to read. The file belongs to another service and may contain anything. */
const QUEUE_BYTES_MAX = 32;

export const systemLoad = (queueFile: string | null, clock: Clock): LoadReader =>
  new LoadReader({ proc: '/proc', queueFile, processors: availableParallelism, clock });

/** Measures the load of this node from /proc/pressure (PSI, kernel 4.20), /proc/loadavg and the queue file. */
export class LoadReader {
  constructor(private readonly options: LoadReaderOptions) {}

  async read(): Promise<NodeLoad> {
    const { clock, processors } = this.options;
    const loadPerCpu = this.loadAverage() / Math.max(1, processors());
    const queueLength = await this.queueLength();
    return {
      at: clock.now().toISOString(),
      cpuPressurePercent: this.pressure('cpu'),
      memoryPressurePercent: this.pressure('memory'),
      ioPressurePercent: this.pressure('io'),
      loadPerCpu: Math.round(loadPerCpu * 1000) / 1000,
      queueLength,
    };
  }

  /** Parses `some avg10=1.23 …`. Returns null if the kernel has no PSI or was booted with psi=0. */
  private pressure(resource: string): number | null {
    const text = this.readProcFile('pressure', resource);
    const found = /^some avg10=(\d+(?:\.\d+)?) /m.exec(text)?.[1];
    return found === undefined ? null : Math.min(100, Number(found));
  }

  private loadAverage(): number {
    return Number(/^(\d+(?:\.\d+)?) /.exec(this.readProcFile('loadavg'))?.[1] ?? 0);
  }

  /** Reads synchronously, because the kernel serves /proc from memory. */
  private readProcFile(...path: string[]): string {
    try {
      return readFileSync(join(this.options.proc, ...path), 'utf8');
    } catch {
      return '';
    }
  }

  /**
   * Ignores pipes, symlinks and stale files, and reads only a few bytes, so the file cannot block the agent or leak
   * other data.
   */
  private async queueLength(): Promise<number | null> {
    const { queueFile, clock } = this.options;
    if (queueFile === null) return null;
    try {
      const file = await open(queueFile, constants.O_RDONLY | constants.O_NONBLOCK | constants.O_NOFOLLOW);
      try {
        const found = await file.stat();
        if (!found.isFile() || clock.now().getTime() - found.mtimeMs > QUEUE_FRESH_MS) return null;
        const { buffer, bytesRead } = await file.read(Buffer.alloc(QUEUE_BYTES_MAX), 0, QUEUE_BYTES_MAX, 0);
        const number = /^\s*(\d{1,9})\s*$/.exec(buffer.toString('latin1', 0, bytesRead))?.[1];
        return number === undefined ? null : Number(number);
      } finally {
        await file.close();
      }
    } catch {
      return null;
    }
  }
}

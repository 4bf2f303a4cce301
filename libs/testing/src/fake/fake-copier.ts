import type { Duplex } from 'node:stream';
import type { CopiedRound, CopyPort, CopyRound } from '#libs/host';

/** Records copy rounds without copying anything. The test decides how each round ends. */
export class FakeCopier implements CopyPort {
  packages: readonly string[] = [];
  /** What was copied, in order. */
  readonly rounds: CopyRound[] = [];
  /** The results of the next rounds. Later rounds succeed. */
  readonly endings: (Error | Partial<CopiedRound>)[] = [];
  /** The directories created on external NFS servers. */
  readonly made: string[] = [];
  /** The directories that received a copy. */
  readonly received: string[] = [];

  missingPackages(): Promise<readonly string[]> {
    return Promise.resolve(this.packages);
  }

  isMade(): Promise<boolean> {
    return Promise.resolve(true);
  }

  makeOutside(folder: string): Promise<void> {
    this.made.push(folder);
    return Promise.resolve();
  }

  copy(round: CopyRound): Promise<CopiedRound> {
    this.rounds.push(round);
    const ending = this.endings.shift();
    if (ending instanceof Error) return Promise.reject(ending);
    round.onProgress({ copiedBytes: 100, percent: 100 });
    return Promise.resolve({ copiedBytes: 100, isWhole: true, ...ending });
  }

  receive(folder: string, connection: Duplex): Promise<void> {
    this.received.push(folder);
    return new Promise((resolve) => connection.once('close', resolve));
  }
}

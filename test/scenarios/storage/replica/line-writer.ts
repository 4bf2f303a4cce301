import { embedFile } from '#libs/host';
import type { LabMachine, LabProcess } from '../../../../lab/src/index.js';
import { eventually, expect, expectEqual } from '../../../../lab/src/checks/expect.js';

const PROGRAM = embedFile(import.meta.url, './line-writer.pl');

/**
 * Writes numbered lines to a file that it opens only once. If the lock on the file is lost, the kernel fails further
 * writes.
 */
export class LineWriter {
  private acknowledged = 0;
  private lastAtMs: number | undefined;
  private longestPauseMs = 0;
  private errors = '';
  private process: LabProcess | undefined;

  constructor(
    private readonly machine: LabMachine,
    private readonly uid: number,
    private readonly path: string,
  ) {}

  async start(mode: 'locked' | 'unlocked'): Promise<void> {
    const onLine = (line: string, stream: string): void => {
      if (stream === 'stderr') {
        this.errors += line;
        return;
      }
      const nowMs = performance.now();
      this.longestPauseMs = Math.max(this.longestPauseMs, nowMs - (this.lastAtMs ?? nowMs));
      [this.acknowledged, this.lastAtMs] = [Number(line), nowMs];
    };
    this.process = await this.machine.spawn(this.asUser('perl', '-e', PROGRAM, this.path, mode), { onLine });
    await this.goesOn();
  }

  /** Waits for more lines, and returns the longest pause since the previous call. */
  async goesOn(): Promise<string> {
    const from = this.acknowledged;
    await eventually('further lines', 90_000, () =>
      Promise.resolve(this.errors !== '' || this.acknowledged > from + 3),
    );
    expectEqual(this.errors, '', 'errors of the writer');
    const seconds = (this.longestPauseMs / 1000).toFixed(1);
    this.longestPauseMs = 0;
    return `the writer waited ${seconds} s at most`;
  }

  /** Stops the writer and reads the file from the server, bypassing this machine's cache. */
  async verify(): Promise<string> {
    await this.process?.kill('SIGKILL');
    await this.process?.exited;
    return this.readBack(this.machine);
  }

  async readBack(machine: LabMachine): Promise<string> {
    const { stdout, stderr } = await machine.exec(this.asUser('dd', `if=${this.path}`, 'iflag=direct', 'bs=1M'));
    const lines = stdout.split('\n');
    const lost = Array.from({ length: this.acknowledged }, (_, index) => index + 1).filter(
      (n) => lines[n - 1] !== String(n),
    );
    expect(lost.length === 0, `lines ${lost.join(' ')} of ${this.acknowledged} are lost: ${stderr}`);
    return `all ${this.acknowledged} acknowledged lines are there`;
  }

  private asUser(...argv: string[]): string[] {
    return ['setpriv', '--reuid', String(this.uid), '--regid', String(this.uid), '--clear-groups', ...argv];
  }
}

import { constants } from 'node:os';
import { type RunEnding, RUN_STREAMS, type RunStream, SITE_RUN_LIMITS, type SiteRunProgress } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type StartedProgram } from '#libs/host';
import type { Clock } from '../../shared/clock.js';

export interface RunBounds {
  readonly timeoutSeconds: number;
  readonly outputBytes: number;
}

/** Bounds the size of an answer for a command that writes single bytes. */
const UNREAD_CHUNKS = 5000;
/** Output that arrives within this time is sent together. */
const GATHER_MS = 50;
/** The status with which the sandbox's entry program reports a failure of its own. */
const NOT_STARTED = 125;

/** One running command, with the output that has not been read yet. */
export class SiteRun {
  ending: RunEnding | null = null;
  private chunks: { readonly stream: RunStream; readonly data: Buffer; readonly end: number }[] = [];
  private writtenBytes = 0;
  private readBytes = 0;
  private news = new AbortController();
  private readonly timer = new AbortController();

  constructor(
    private readonly program: StartedProgram,
    input: Buffer,
    private readonly bounds: RunBounds,
    private readonly clock: Clock,
  ) {
    // A command need not read its input.
    program.stdin.on('error', () => undefined).end(input);
    for (const stream of RUN_STREAMS) program[stream].on('data', (data: Buffer) => this.append(stream, data));
    void program.ended.then(
      ({ code, signal }) => this.end('exited', code ?? 128 + constants.signals[signal as NodeJS.Signals]),
      (error: unknown) => {
        this.append('stderr', Buffer.from(`directorate: ${messageOf(error)}\n`));
        this.end('exited', NOT_STARTED);
      },
    );
    void clock.sleep(bounds.timeoutSeconds * 1000, this.timer.signal).then(() => this.kill('timed-out'));
  }

  /** Returns the output after this many bytes, and discards what came before. Waits a while if there is none. */
  async read(after: number): Promise<SiteRunProgress> {
    this.chunks = this.chunks.filter(({ end }) => end > after);
    this.readBytes = Math.max(this.readBytes, Math.min(after, this.writtenBytes));
    if (!this.isFull()) for (const stream of RUN_STREAMS) this.program[stream].resume();
    if (this.chunks.length === 0 && this.ending === null)
      await this.clock.sleep(SITE_RUN_LIMITS.waitMs, this.news.signal);
    if (this.ending === null && !this.isFull()) await this.clock.sleep(GATHER_MS, this.timer.signal);
    const output = this.chunks.map(({ stream, data }) => ({ stream, data: data.toString('base64') }));
    return { output, next: this.writtenBytes, ending: this.ending };
  }

  /** Does not wait for the processes, which outlast SIGKILL while their store hangs. */
  kill(reason: Exclude<RunEnding['reason'], 'exited'>): void {
    if (this.ending !== null) return;
    this.program.signal('SIGKILL');
    this.end(reason, null);
    for (const stream of RUN_STREAMS) this.program[stream].resume();
  }

  private append(stream: RunStream, received: Buffer): void {
    if (this.ending !== null) return;
    const data = received.subarray(0, this.bounds.outputBytes - this.writtenBytes);
    this.writtenBytes += data.length;
    if (data.length > 0) this.chunks.push({ stream, data, end: this.writtenBytes });
    if (data.length < received.length) this.kill('output-limit');
    else if (this.isFull()) this.program[stream].pause();
    this.announce();
  }

  private end(reason: RunEnding['reason'], exitStatus: number | null): void {
    this.ending ??= { reason, exitStatus };
    this.timer.abort();
    this.announce();
  }

  private announce(): void {
    this.news.abort();
    this.news = new AbortController();
  }

  private isFull(): boolean {
    return this.writtenBytes - this.readBytes >= SITE_RUN_LIMITS.unreadBytes || this.chunks.length >= UNREAD_CHUNKS;
  }
}

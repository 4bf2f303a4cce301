import type { RestartNeeded } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { oneLine } from '../shared/one-line.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import type { RunningProgram } from './running-program.js';

export interface ProgramUpdatesOptions {
  readonly programs: () => Promise<readonly RunningProgram[]>;
  readonly isOutdated: (pid: number) => Promise<boolean>;
  readonly clock: Clock;
  readonly log: Log;
  readonly onChange: () => void;
}

const CHECK_MS = 15_000;
const MOST_REPORTED = 64;

/** Restarts programs whose package was updated, and reports those that cannot be restarted without an interruption. */
export class ProgramUpdates {
  private readonly loop: WakeableLoop;
  private outdatedPids: ReadonlySet<number> = new Set();
  private needed: RestartNeeded[] = [];

  constructor(private readonly options: ProgramUpdatesOptions) {
    const { clock, log } = options;
    const work = (): Promise<void> => this.check();
    this.loop = new WakeableLoop({ name: 'checking for updated programs', intervalMs: CHECK_MS, clock, log, work });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  report(): RestartNeeded[] {
    return this.needed;
  }

  async check(): Promise<void> {
    const { programs, isOutdated, onChange } = this.options;
    const outdated: RunningProgram[] = [];
    for (const program of await programs()) if (await isOutdated(program.pid)) outdated.push(program);
    // Act only at the second sight, because dpkg may still be unpacking the other files of the package.
    const due = outdated.filter(({ pid }) => this.outdatedPids.has(pid));
    this.outdatedPids = new Set(outdated.map(({ pid }) => pid));
    const needed: RestartNeeded[] = [];
    for (const program of due) {
      const remedy = await this.restart(program);
      if (remedy !== null) needed.push({ program: program.name, remedy: oneLine(remedy, 500) });
    }
    const former = this.needed;
    this.needed = needed.slice(0, MOST_REPORTED);
    if (JSON.stringify(former) !== JSON.stringify(this.needed)) onChange();
  }

  /** Returns what the admin has to do, or null if nothing. */
  private async restart(program: RunningProgram): Promise<string | null> {
    try {
      const outcome = await program.restartIfHarmless();
      if (outcome === 'restarted') this.options.log.info('restarting an updated program', { program: program.name });
      return typeof outcome === 'string' ? null : outcome.remedy;
    } catch (error) {
      return `The agent could not restart it, and keeps trying: ${messageOf(error)}`;
    }
  }
}

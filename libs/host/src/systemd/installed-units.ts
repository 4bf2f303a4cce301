import { existsSync } from 'node:fs';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { CommandRunner } from '../command/command-runner.js';

/** What systemd knows about a unit; see org.freedesktop.systemd1(5). */
export interface UnitState {
  /** `loaded`, or why the unit cannot be started, such as `not-found` or `masked`. */
  readonly load: string;
  readonly activity: 'running' | 'stopped' | 'changing';
  /** `success`, or how the last run failed, such as `exit-code`. */
  readonly result: string;
  readonly startsAtBoot: boolean;
  /** How often systemd has restarted the unit since it was last started on request. */
  readonly restarts: number;
}

const ACTIVITIES: Readonly<Record<string, UnitState['activity']>> = {
  active: 'running',
  reloading: 'running',
  refreshing: 'running',
  inactive: 'stopped',
  failed: 'stopped',
};
/** Longer than systemd's default timeouts of 90 seconds, so that systemd reports the cause. */
const JOB_MS = 120_000;
const DROP_IN = '[Unit]\nBefore=directorate-shutdown.service\n';

/** Controls systemd units that a package or the admin has installed. */
export class InstalledUnits {
  constructor(
    private readonly commands: CommandRunner,
    private readonly runtimeUnitsDir = '/run/systemd/system',
  ) {}

  async readState(unit: string): Promise<UnitState> {
    const args = ['show', '--property=LoadState,ActiveState,Result,UnitFileState,NRestarts', unit];
    const { stdout } = await this.commands.run({ program: 'systemctl', args });
    const property = (name: string): string => new RegExp(`^${name}=(.*)$`, 'm').exec(stdout)?.[1] ?? '';
    return {
      load: property('LoadState'),
      activity: ACTIVITIES[property('ActiveState')] ?? 'changing',
      result: property('Result'),
      startsAtBoot: property('UnitFileState') === 'enabled',
      restarts: Number(property('NRestarts')),
    };
  }

  async start(unit: string): Promise<void> {
    // Resets the unit's start limit. It fails for a unit that systemd has unloaded, which has no such history.
    await this.systemctl('reset-failed', unit).catch(() => undefined);
    await this.systemctl('start', unit);
  }

  stop(unit: string): Promise<void> {
    return this.systemctl('stop', unit);
  }

  async kill(unit: string): Promise<void> {
    // Without a stop job, `Restart=` would bring the unit back.
    await this.systemctl('stop', '--no-block', unit);
    await this.systemctl('kill', '--signal=SIGKILL', unit).catch(async (error: unknown) => {
      if ((await this.readState(unit)).activity !== 'stopped') throw error;
    });
  }

  disable(unit: string): Promise<void> {
    return this.systemctl('disable', '--quiet', unit);
  }

  /** Makes the next shutdown stop the unit only after the agent has handed over the node's roles. */
  async keepUntilDrained(unit: string): Promise<void> {
    const file = join(this.runtimeUnitsDir, `${unit}.d`, 'directorate-shutdown.conf');
    if (existsSync(file)) return;
    await mkdir(dirname(file), { recursive: true });
    await writeFile(file, DROP_IN);
    await this.systemctl('daemon-reload').catch(async (error: unknown) => {
      await rm(file);
      throw error;
    });
  }

  private async systemctl(...args: string[]): Promise<void> {
    await this.commands.run({ program: 'systemctl', args, timeoutMs: JOB_MS });
  }
}

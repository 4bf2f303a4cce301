import { messageOf } from '#libs/errors';
import type { InstalledUnits, UnitState } from '#libs/host';
import type { ServiceRecords } from './service-records.js';

interface UnitStatus {
  readonly state: 'running' | 'stopped' | 'failed';
  readonly detail: string;
}

/** The supervisor's record of one service's crashes. */
interface Crashes {
  readonly add: () => void;
  readonly mayStart: () => boolean;
}

/** Runs the services of the catalogue that are systemd units. */
export class UnitServices {
  /** For each service that should run and has been seen running, how often systemd had restarted it by then. */
  private readonly restarts = new Map<string, number>();

  constructor(
    private readonly systemd: InstalledUnits,
    private readonly records: ServiceRecords,
  ) {}

  /** With `isWanted` null, the cluster has no use for the unit, and leaves it to systemd and the admin. */
  async reconcile(name: string, unit: string, isWanted: boolean | null, crashes: Crashes): Promise<UnitStatus> {
    const { systemd, records } = this;
    if (isWanted !== true || records.unit(name) !== unit) await this.release(name);
    if (isWanted === null) return this.observe(unit);
    const seen = await systemd.readState(unit);
    if (!isWanted && seen.activity !== 'stopped') await systemd.stop(unit);
    if (seen.load !== 'loaded') return { state: 'failed', detail: describeUnloaded(unit, seen) };
    // After a reboot, an enabled unit would run here while another node has the role.
    if (seen.startsAtBoot) await systemd.disable(unit);
    await systemd.keepUntilDrained(unit);
    if (!isWanted) return { state: 'stopped', detail: unit };
    await records.setUnit(name, unit);
    return this.keepRunning(name, unit, seen, crashes);
  }

  /** Acts once, as systemctl does. */
  async control(name: string, unit: string, action: 'start' | 'stop' | 'restart'): Promise<UnitStatus> {
    this.restarts.delete(name);
    try {
      if (action !== 'start') await this.systemd.stop(unit);
      if (action === 'stop') return { state: 'stopped', detail: unit };
      await this.systemd.start(unit);
      return await this.observe(unit);
    } catch (error) {
      return { state: 'failed', detail: messageOf(error) };
    }
  }

  /** Stops the unit that runs for the cluster under this name, if there is one. */
  async release(name: string): Promise<void> {
    const unit = this.records.unit(name);
    if (unit === null) return;
    this.restarts.delete(name);
    if ((await this.systemd.readState(unit)).activity !== 'stopped') await this.systemd.stop(unit);
    await this.records.setUnit(name, null);
  }

  async kill(name: string): Promise<void> {
    const unit = this.records.unit(name);
    if (unit !== null) await this.systemd.kill(unit);
  }

  private async keepRunning(name: string, unit: string, seen: UnitState, crashes: Crashes): Promise<UnitStatus> {
    const known = this.restarts.get(name);
    if (known !== undefined && (seen.activity === 'stopped' || seen.restarts > known)) crashes.add();
    if (seen.activity !== 'stopped') {
      this.restarts.set(name, seen.restarts);
      return describe(unit, seen);
    }
    this.restarts.delete(name);
    const ended: UnitStatus = { state: 'failed', detail: `${unit} has ended; see journalctl -u ${unit}` };
    if (!crashes.mayStart()) return ended;
    const status = await this.control(name, unit, 'start');
    if (status.state === 'running') this.restarts.set(name, 0);
    else crashes.add();
    return status.state === 'stopped' ? ended : status;
  }

  private observe(unit: string): Promise<UnitStatus> {
    return this.systemd.readState(unit).then(
      (seen) => describe(unit, seen),
      (error: unknown): UnitStatus => ({ state: 'failed', detail: messageOf(error) }),
    );
  }
}

const describeUnloaded = (unit: string, { load }: UnitState): string =>
  load === 'not-found' ? `${unit} is not installed` : `${unit} cannot be loaded (${load})`;

function describe(unit: string, seen: UnitState): UnitStatus {
  if (seen.activity === 'running') return { state: 'running', detail: unit };
  if (seen.load !== 'loaded') return { state: 'failed', detail: describeUnloaded(unit, seen) };
  if (seen.result !== 'success')
    return { state: 'failed', detail: `${unit} has failed (${seen.result}); see journalctl -u ${unit}` };
  return { state: 'stopped', detail: seen.activity === 'changing' ? `${unit} is starting or stopping` : unit };
}

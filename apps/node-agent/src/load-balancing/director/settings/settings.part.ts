import { z } from 'zod';
import { syncDaemon, type MachineState } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { IpvsPort, ModulePort } from '#libs/host';
import { DIRECTOR_SETTINGS } from '../../../machine-state/changed-concerns.js';
import type { Failure, MachinePart, PartResult } from '../../../machine-state/part.js';
import { RecreatedDevices } from '../../../machine/recreated-devices.js';
import type { Clock } from '../../../shared/clock.js';
import type { StateDirectory } from '../../../shared/state-directory.js';
import type { DirectorDocument } from '../table/ipvs-table.part.js';
import { directorWithSync } from './connection-sync.js';
import { trackingConflict } from './desired-kernel-settings.js';
import {
  NO_SETTINGS,
  planSettings,
  renderSettingsStep,
  type ManagedSettings,
  type SettingsSeen,
  type SettingsStep,
  type DesiredSettings,
} from './settings-plan.js';

const FILE = 'managed-ipvs.json';
const MODULE = 'ip_vs';
const seconds = z.int();
const record = z.strictObject({
  bootId: z.string(),
  kernel: z.record(z.string(), z.string()),
  timeouts: z.strictObject({ tcpSeconds: seconds, tcpFinSeconds: seconds, udpSeconds: seconds }).nullable(),
  sync: z.array(z.strictObject({ state: z.enum(['master', 'backup']), former: syncDaemon.nullable() })),
});

export interface SettingsPartOptions {
  readonly ipvs: Pick<
    IpvsPort,
    'settings' | 'setSetting' | 'timeouts' | 'setTimeouts' | 'daemons' | 'startDaemon' | 'stopDaemon'
  >;
  readonly modules: ModulePort;
  readonly folder: StateDirectory;
  /**
   * Identifies the current boot. A reboot resets all settings, so changes recorded during an earlier boot are ignored.
   */
  readonly bootId: string;
  readonly clock: Clock;
  /** Returns the network device on the cluster's segment. */
  readonly device: () => string;
  /** Defaults to the kernel's index. */
  readonly deviceIndexOf?: (device: string) => number;
  /** Returns the desired `net.ipv4.vs.*` values for these services. */
  readonly kernelFor: (director: DirectorDocument) => Readonly<Record<string, string>>;
  /** Called with the desired settings that this kernel does not support. */
  readonly onUnknown: (names: readonly string[]) => void;
  /** Called once when the director's services need conflicting values of a setting. */
  readonly onConflict: (message: string) => void;
  /** Milliseconds between two checks while the settings are correct. */
  readonly checkIntervalMs: number;
}

const NOTHING: PartResult = { aim: '', steps: [], failures: [] };

/**
 * Keeps timeouts, connection sync and `net.ipv4.vs.*` in line with the document. The original values are recorded
 * before each change, and restored when the node stops being a director.
 */
export class SettingsPart implements MachinePart {
  readonly id = 'ipvs-settings';
  readonly name = 'IPVS settings';
  private managed: ManagedSettings = NO_SETTINGS;
  private settled: { readonly aim: string; readonly atMs: number } | null = null;
  private desiredFor: {
    readonly document: MachineState;
    readonly device: string;
    readonly desired: DesiredSettings;
    readonly aim: string;
  } | null = null;
  private present: SettingsSeen | null = null;
  private reportedUnknown = '';
  private reportedConflict: string | null = null;

  private readonly recreated: RecreatedDevices;

  constructor(private readonly options: SettingsPartOptions) {
    this.recreated = new RecreatedDevices(options.deviceIndexOf);
  }

  async load(): Promise<void> {
    const text = await this.options.folder.read(FILE);
    if (text === null) return;
    const { bootId, ...managed } = record.parse(JSON.parse(text));
    if (bootId === this.options.bootId) this.managed = managed;
  }

  /**
   * Returns the settings as last read from the kernel. Null before the first read, and on nodes that are not directors.
   */
  seen(): SettingsSeen | null {
    return this.present;
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const director = document?.director ?? null;
    if (director === null && isSame(this.managed, NO_SETTINGS)) {
      this.present = null;
      return NOTHING;
    }
    const { desired, aim } = document === null ? { desired: null, aim: '' } : this.desiredSettings(document);
    const nowMs = this.options.clock.monotonicMs();
    if (this.settled?.aim === aim && nowMs - this.settled.atMs < this.options.checkIntervalMs)
      return { ...NOTHING, aim };
    const loading = await this.loadModule();
    await this.stopSyncOnRecreatedDevices(desired?.sync ?? []);
    const seen = await this.observe();
    const plan = planSettings(desired, seen, this.managed);
    this.reportUnknown(director, plan.unknown);
    await this.remember(plan.before);
    const failures: Failure[] = [];
    for (const step of plan.steps) {
      try {
        await this.apply(step);
      } catch (error) {
        failures.push({
          subject: renderSettingsStep(step),
          message: messageOf(error),
          concerns: [DIRECTOR_SETTINGS],
        });
      }
    }
    if (failures.length === 0) await this.remember(plan.after);
    this.settled = failures.length === 0 ? { aim, atMs: nowMs } : null;
    this.present = plan.steps.length === 0 ? seen : await this.observe();
    return { aim, steps: [...loading, ...plan.steps.map(renderSettingsStep)], failures };
  }

  private desiredSettings(document: MachineState): { desired: DesiredSettings | null; aim: string } {
    const device = this.options.device();
    if (this.desiredFor?.document === document && this.desiredFor.device === device) return this.desiredFor;
    const director = directorWithSync(document, device);
    if (director === null) return { desired: null, aim: '' };
    const { timeouts, sync } = director.settings;
    const desired: DesiredSettings = { kernel: this.options.kernelFor(director), timeouts, sync };
    this.desiredFor = { document, device, desired, aim: JSON.stringify(desired) };
    this.reportConflict(trackingConflict(director));
    return this.desiredFor;
  }

  /** The kernel still lists a daemon whose device was deleted. Stopping it makes the plan start a new one. */
  private async stopSyncOnRecreatedDevices(desired: DesiredSettings['sync']): Promise<void> {
    const { ipvs } = this.options;
    const devices = this.recreated.check(desired.map((daemon) => daemon.interface));
    if (devices.length === 0) return;
    for (const daemon of await ipvs.daemons()) {
      if (devices.includes(daemon.interface)) await ipvs.stopDaemon(daemon.state);
    }
  }

  private async loadModule(): Promise<string[]> {
    const { modules } = this.options;
    if ((await modules.state(MODULE)) !== 'loadable') return [];
    await modules.load(MODULE);
    return [`modprobe ${MODULE}`];
  }

  private async observe(): Promise<SettingsSeen> {
    const { ipvs } = this.options;
    const timeouts = await ipvs.timeouts();
    const sync = await ipvs.daemons();
    return { timeouts, sync, kernel: await ipvs.settings() };
  }

  private apply(step: SettingsStep): Promise<void> {
    const { ipvs } = this.options;
    switch (step.kind) {
      case 'set':
        return ipvs.setSetting(step.name, step.value);
      case 'set-timeouts':
        return ipvs.setTimeouts(step.timeouts);
      case 'stop-daemon':
        return ipvs.stopDaemon(step.state);
      case 'start-daemon':
        return ipvs.startDaemon(step.daemon);
    }
  }

  /** Reports unsupported settings once, but only those that an admin set. Our own defaults may target newer kernels. */
  private reportUnknown(director: DirectorDocument | null, unknown: readonly string[]): void {
    const asked = unknown.filter((name) => director?.settings.kernel[name] !== undefined);
    const text = asked.join(' ');
    if (text !== this.reportedUnknown && asked.length > 0) this.options.onUnknown(asked);
    this.reportedUnknown = text;
  }

  private reportConflict(conflict: string | null): void {
    if (conflict !== null && conflict !== this.reportedConflict) this.options.onConflict(conflict);
    this.reportedConflict = conflict;
  }

  private async remember(next: ManagedSettings): Promise<void> {
    if (isSame(next, this.managed)) return;
    await this.options.folder.write(FILE, JSON.stringify({ bootId: this.options.bootId, ...next }));
    this.managed = next;
  }
}

const isSame = (one: ManagedSettings, other: ManagedSettings): boolean => JSON.stringify(one) === JSON.stringify(other);

import { existsSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { uptime } from 'node:os';
import { z } from 'zod';
import { type FirewallSection, firewallSection, id, type KeptListener, keptListener } from '#libs/contracts';
import type { BackgroundProcesses } from '#libs/host';
import type { StateDirectory } from '../../shared/state-directory.js';
import { pendingFile, startRollbackTimer } from '../settings/rollback-timer.js';

/** directorate-firewall.service loads this file at boot, and the timer of a trial at its deadline. */
const CONFIRMED_RULES = 'confirmed.nft';
const [CONFIRMED_SECTION, TRIAL, KEPT] = ['confirmed.json', 'trial.json', 'kept.json'];
/** A confirmation in the last second must still reach the node. */
const DELIVERY_SECONDS = 3;

const storedTrial = z.object({ id, bootId: z.string(), endsAtUptime: z.number() });

/** Stores the last confirmed rules, and the trial of newer ones. The directory exists while there may be rules. */
export class FirewallFiles {
  constructor(
    private readonly directory: StateDirectory,
    private readonly processes: Pick<BackgroundProcesses, 'start'>,
    private readonly bootId: string,
  ) {}

  exist(): boolean {
    return existsSync(this.directory.path);
  }

  /** This also ends the timer of a trial. */
  remove(): Promise<void> {
    return rm(this.directory.path, { recursive: true, force: true });
  }

  async readConfirmed(): Promise<FirewallSection | null> {
    return firewallSection.nullable().parse(JSON.parse((await this.directory.read(CONFIRMED_SECTION)) ?? 'null'));
  }

  async saveConfirmed(section: FirewallSection | null, rules: string): Promise<void> {
    const { directory } = this;
    if ((await directory.read(CONFIRMED_RULES)) === rules) return;
    await directory.prepare();
    await directory.write(CONFIRMED_SECTION, JSON.stringify(section));
    await directory.write(CONFIRMED_RULES, rules);
  }

  /** Returns the recorded listeners. `find` is called only once, so that a later program opens no port. */
  async recordKept(find: () => Promise<KeptListener[]>): Promise<KeptListener[]> {
    const text = await this.directory.read(KEPT);
    if (text !== null) return z.array(keptListener).parse(JSON.parse(text));
    const kept = await find();
    await this.directory.prepare();
    await this.directory.write(KEPT, JSON.stringify(kept));
    return kept;
  }

  forgetKept(): Promise<void> {
    return rm(this.directory.pathOf(KEPT), { force: true });
  }

  /** Starts the trial if it is new. Returns false once its time is over, or the node has rebooted. */
  async continueTrial(trial: NonNullable<FirewallSection['trial']>): Promise<boolean> {
    const { directory, processes, bootId } = this;
    const known = await this.readTrial();
    if (known?.id === trial.id) return known.bootId === bootId && uptime() < known.endsAtUptime;
    await this.endTrial();
    const seconds = trial.seconds + DELIVERY_SECONDS;
    const endsAtUptime = uptime() + seconds;
    await directory.write(pendingFile(trial), '');
    const command = ['nft', '-f', directory.pathOf(CONFIRMED_RULES)];
    await startRollbackTimer(directory, processes, { name: 'firewall-rollback', id: trial.id, seconds, command });
    await directory.write(TRIAL, JSON.stringify({ id: trial.id, bootId, endsAtUptime }));
    return true;
  }

  async endTrial(): Promise<void> {
    const known = await this.readTrial();
    if (known === null) return;
    await this.directory.remove(pendingFile(known));
    await this.directory.remove(TRIAL);
  }

  private async readTrial(): Promise<z.infer<typeof storedTrial> | null> {
    const text = await this.directory.read(TRIAL);
    return text === null ? null : storedTrial.parse(JSON.parse(text));
  }
}

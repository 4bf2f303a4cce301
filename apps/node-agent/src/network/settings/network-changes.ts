import { uptime } from 'node:os';
import { isDeepStrictEqual } from 'node:util';
import {
  type CommandPayload,
  NETWORK_STEPS_MAX,
  type NetworkResult,
  type ObservedNetworkSettings,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { changeSettings, type Layout, NO_NETWORK_SETTINGS, planLayout } from '#libs/net';
import type { Failure } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import { CommandFailed, CommandRefused } from '../../shared/command-errors.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import type { EventSink } from '../../shared/new-event.js';
import { oneLine } from '../../shared/one-line.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import { findChangeObstacle, type ObstacleSources } from './change-obstacles.js';
import type { SettingsFiles, StoredChange } from './settings-files.js';

export interface NetworkChangesOptions extends ObstacleSources {
  readonly files: SettingsFiles;
  readonly bootId: string;
  readonly isClusterAddress: (device: string, address: string) => boolean;
  /** A copy of a node's disk must not take the addresses of the original. */
  readonly isCopy: () => boolean;
  readonly clock: Clock;
  readonly log: Log;
  readonly outbox: EventSink;
  readonly onChange: () => void;
  /** Called when an address is gone, because connections that use it would hang. */
  readonly onAddressLost: () => void;
}

const SUBJECT = 'network settings';
const CHECK_MS = 10_000;
const PENDING_CHECK_MS = 500;
/** Each failed attempt may interrupt the network, so attempts are rare. */
const RETRY_MS = 300_000;

/**
 * Changes the node's own addresses and bonds, and rolls a change back unless it is confirmed in time. The settings are
 * not part of the node's document, because a node that has cut itself off must decide alone.
 */
export class NetworkChanges {
  private confirmed = NO_NETWORK_SETTINGS;
  private pending: StoredChange | null = null;
  private isLoaded = false;
  private fault: string | null = null;
  private retryAtMs = 0;
  private readonly mutex = new Mutex();
  private readonly loop: WakeableLoop;

  constructor(private readonly options: NetworkChangesOptions) {
    this.loop = new WakeableLoop({
      name: SUBJECT,
      intervalMs: () => (this.pending === null ? CHECK_MS : PENDING_CHECK_MS),
      clock: options.clock,
      log: options.log,
      work: () =>
        this.runExclusively(() => this.maintain()).catch((error: unknown) => {
          this.fault = oneLine(messageOf(error), 500);
          throw error;
        }),
    });
  }

  /** Resolves when the stored settings have been applied, or have failed. */
  start(): Promise<void> {
    const applied = this.loop.wake();
    this.loop.start();
    return applied;
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  report(): ObservedNetworkSettings {
    const { confirmed, pending } = this;
    return { confirmed, pending: pending && { settings: pending.settings, rollbackAt: pending.rollbackAt } };
  }

  failures(): Failure[] {
    return this.fault === null ? [] : [{ subject: SUBJECT, message: this.fault }];
  }

  change(order: CommandPayload<'network.change'>, id: string): Promise<NetworkResult> {
    const { clock, files, layout, bootId } = this.options;
    const { change, confirmWithinSeconds: seconds } = order;
    return this.runCommand(async () => {
      if (Date.parse(order.until) < clock.now().getTime())
        throw new CommandRefused('superseded', "The change arrived too late. Check the node's clock, and repeat it.");
      if (this.pending !== null)
        throw new CommandRefused('conflict', 'Another network change is pending. Confirm or undo it first.');
      const observed = await this.observe();
      const settings = changeSettings(this.confirmed, change, observed);
      const obstacle = await findChangeObstacle(change, this.options);
      if (obstacle !== null) throw new CommandRefused('conflict', obstacle);
      const { steps, undo } = planLayout(observed, this.confirmed, settings);
      if (order.dryRun) return steps;
      const rollbackAt = new Date(clock.now().getTime() + seconds * 1000).toISOString();
      const pending = { id, settings, undo: [...undo], bootId, rollbackAt, rollbackAtUptime: uptime() + seconds };
      this.pending = pending;
      try {
        await files.begin(pending, seconds);
        await this.noticeLostAddresses(() => layout.apply(steps).finally(() => this.undoIfOvertaken(pending)));
      } catch (error) {
        await this.rollBack(pending);
        throw new CommandFailed('apply-failed', `The change failed and was rolled back: ${messageOf(error)}`, null);
      }
      return steps;
    });
  }

  confirm(): Promise<NetworkResult> {
    return this.runCommand(async () => {
      const { pending } = this;
      if (pending === null || !(await this.options.files.confirm(pending))) throw nothingPending();
      [this.confirmed, this.pending, this.retryAtMs] = [pending.settings, null, 0];
      return [];
    });
  }

  undo(): Promise<NetworkResult> {
    return this.runCommand(async () => {
      const { pending } = this;
      if (pending === null) throw nothingPending();
      await this.rollBack(pending);
      return pending.undo;
    });
  }

  private async runCommand(work: () => Promise<readonly string[]>): Promise<NetworkResult> {
    const steps = await this.runExclusively(work);
    void this.loop.wake();
    this.options.onChange();
    return { ...this.report(), steps: steps.slice(0, NETWORK_STEPS_MAX).map((step) => oneLine(`ip ${step}`, 500)) };
  }

  private runExclusively<T>(work: () => Promise<T>): Promise<T> {
    const { files } = this.options;
    return this.mutex.run(async () => {
      if (!this.isLoaded) [this.confirmed, this.pending] = [await files.readConfirmed(), await files.readPending()];
      this.isLoaded = true;
      return work();
    });
  }

  private async maintain(): Promise<void> {
    const { bootId, outbox, clock, isCopy } = this.options;
    if (this.pending !== null) {
      if (this.pending.bootId === bootId && uptime() < this.pending.rollbackAtUptime) return;
      await this.rollBack(this.pending);
      const message = 'a change was rolled back because it was not confirmed';
      outbox.event({ event: 'service-changed', severity: 'warning', subject: SUBJECT, message, steps: [] });
    }
    if (isCopy() || clock.monotonicMs() < this.retryAtMs) return;
    if (!isDeepStrictEqual(this.confirmed, NO_NETWORK_SETTINGS)) await this.restoreConfirmed();
    this.fault = null;
  }

  /** Applies the confirmed settings again after a boot or a restart of networking. */
  private async restoreConfirmed(): Promise<void> {
    const { layout, log, clock } = this.options;
    const observed = await this.observe();
    const { steps, undo } = planLayout(observed, this.confirmed, this.confirmed);
    if (steps.length > 0) {
      log.info('applying the network settings', { steps: steps.join('; ') });
      await this.noticeLostAddresses(() => layout.apply(steps)).catch(async (error: unknown) => {
        this.retryAtMs = clock.monotonicMs() + RETRY_MS;
        await layout.undo(undo);
        throw error;
      });
    }
    const names = new Set([...observed.links, ...this.confirmed.bonds].map(({ name }) => name));
    const homeless = this.confirmed.addresses.find(({ device }) => !names.has(device));
    if (homeless !== undefined) throw new Error(`there is no interface ${homeless.device} for ${homeless.address}`);
  }

  /** A timer that ran out during a slow change has undone only the steps before that moment, and will not run again. */
  private async undoIfOvertaken(change: StoredChange): Promise<void> {
    const { files, layout } = this.options;
    if (await files.isPending(change)) return;
    await layout.undo(change.undo);
    throw new Error('it took longer than the time for its confirmation. Repeat it, and allow more time.');
  }

  private async rollBack(change: StoredChange): Promise<void> {
    const { files, layout, bootId } = this.options;
    await files.rollBack(change, async () => {
      // A reboot has already discarded the change.
      if (change.bootId === bootId) await this.noticeLostAddresses(() => layout.undo(change.undo));
    });
    this.pending = null;
  }

  private async noticeLostAddresses(work: () => Promise<void>): Promise<void> {
    const { ownAddresses, onAddressLost } = this.options;
    const before = ownAddresses();
    await work();
    const after = new Set(ownAddresses().map(({ address }) => address));
    if (before.some(({ address }) => !after.has(address))) onAddressLost();
  }

  private observe(): Promise<Layout> {
    return this.options.layout.observe(this.options.isClusterAddress);
  }
}

const nothingPending = (): CommandRefused =>
  new CommandRefused('conflict', 'No network change is pending. It was already confirmed or rolled back.');

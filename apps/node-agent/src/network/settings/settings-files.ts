import { readdir } from 'node:fs/promises';
import { z } from 'zod';
import { id, instant, type NetworkSettings, networkSettings } from '#libs/contracts';
import type { BackgroundProcesses } from '#libs/host';
import { NO_NETWORK_SETTINGS } from '#libs/net';
import { isMissing, type StateDirectory } from '../../shared/state-directory.js';
import { pendingFile, ROLLING_BACK, startRollbackTimer } from './rollback-timer.js';

const storedChange = z.object({
  id,
  settings: networkSettings,
  undo: z.array(z.string()),
  bootId: z.string(),
  rollbackAt: instant,
  /** The deadline in seconds since boot, which a change of the clock does not move. */
  rollbackAtUptime: z.number(),
});
export type StoredChange = z.infer<typeof storedChange>;

const CONFIRMED = 'confirmed.json';
const UNDO = 'undo.batch';

/** Stores a node's network settings. A pending change is one file, and a single rename decides its outcome. */
export class SettingsFiles {
  constructor(
    private readonly directory: StateDirectory,
    private readonly processes: Pick<BackgroundProcesses, 'start'>,
  ) {}

  async readConfirmed(): Promise<NetworkSettings> {
    return (await this.read(CONFIRMED))?.settings ?? NO_NETWORK_SETTINGS;
  }

  /** Returns the unconfirmed change. If its rollback was interrupted, it is due at once. */
  async readPending(): Promise<StoredChange | null> {
    const name = (await readdir(this.directory.path).catch(() => [])).find((one) => /^pending-\w+\.json$/.test(one));
    if (name !== undefined) return this.read(name);
    const interrupted = await this.read(ROLLING_BACK);
    return interrupted && { ...interrupted, rollbackAtUptime: 0 };
  }

  /** Stores a change, and starts a timer that outlives the agent. */
  async begin(change: StoredChange, seconds: number): Promise<void> {
    const { directory } = this;
    await directory.prepare();
    await directory.write(UNDO, `${change.undo.join('\n')}\n`);
    await directory.write(pendingFile(change), JSON.stringify(change));
    const command = ['ip', '-force', '-batch', directory.pathOf(UNDO)];
    await startRollbackTimer(directory, this.processes, { name: 'network-rollback', id: change.id, seconds, command });
  }

  async isPending(change: StoredChange): Promise<boolean> {
    return (await this.read(pendingFile(change))) !== null;
  }

  /** Returns false if the rollback has already begun. */
  confirm(change: StoredChange): Promise<boolean> {
    return this.rename(change, CONFIRMED);
  }

  /** Runs `undo` unless the timer has already finished the rollback. */
  async rollBack(change: StoredChange, undo: () => Promise<void>): Promise<void> {
    await this.rename(change, ROLLING_BACK);
    if ((await this.read(ROLLING_BACK)) === null) return;
    await undo();
    await this.directory.remove(ROLLING_BACK);
  }

  private async rename(change: StoredChange, name: string): Promise<boolean> {
    try {
      await this.directory.replace(name, pendingFile(change));
      return true;
    } catch (error) {
      if (isMissing(error)) return false;
      throw error;
    }
  }

  private async read(name: string): Promise<StoredChange | null> {
    const text = await this.directory.read(name);
    return text === null ? null : storedChange.parse(JSON.parse(text));
  }
}

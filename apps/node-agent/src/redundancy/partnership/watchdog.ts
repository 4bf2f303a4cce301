import { closeSync, constants, existsSync, openSync, readFileSync, writeSync } from 'node:fs';
import { basename, join } from 'node:path';
import { messageOf } from '#libs/errors';
import type { ModulePort } from '#libs/host';
import type { Log } from '../../shared/log.js';

/** The kernel stops the countdown only if this character is written just before the device is closed. */
const MAGIC_CLOSE = 'V';

/** Resets the node by starting its watchdog and never feeding it. The device is not open at any other time. */
export class Watchdog {
  private descriptor: number | null = null;
  private isWanted = false;
  private hasTriedDriver = false;

  constructor(
    private readonly path: string,
    private readonly log: Pick<Log, 'info' | 'error'>,
    private readonly modules: Pick<ModulePort, 'load'>,
    private readonly sysfsDir = '/sys/class/watchdog',
  ) {}

  /** Only one program can have the device open. */
  isAvailable(): boolean {
    return existsSync(this.path) && (this.descriptor !== null || !this.isRunning());
  }

  /** Loads the kernel's software watchdog if the device is missing. That does not start it. Never rejects. */
  async provide(): Promise<void> {
    if (this.hasTriedDriver || !this.path.startsWith('/dev/watchdog') || existsSync(this.path)) return;
    this.hasTriedDriver = true;
    try {
      await this.modules.load('softdog');
    } catch (error) {
      this.log.error('the software watchdog could not be loaded', { error: messageOf(error) });
    }
  }

  setReset(isWanted: boolean): void {
    if (isWanted === this.isWanted) return;
    this.isWanted = isWanted;
    try {
      if (isWanted) this.start();
      else this.cancel();
    } catch (error) {
      this.log.error('the watchdog could not be used', { path: this.path, error: messageOf(error) });
    }
  }

  /** Asks sysfs, because opening the device would start it. Not every kernel has that file. */
  private isRunning(): boolean {
    const name = basename(this.path).replace(/^watchdog$/, 'watchdog0');
    try {
      return readFileSync(join(this.sysfsDir, name, 'state'), 'utf8').trim() === 'active';
    } catch {
      return false;
    }
  }

  private start(): void {
    this.descriptor = openSync(this.path, constants.O_WRONLY | constants.O_APPEND);
    writeSync(this.descriptor, '1');
    this.log.error('this node reaches neither the other voter nor the router, so its watchdog will reset it');
  }

  private cancel(): void {
    const { descriptor } = this;
    if (descriptor === null) return;
    this.descriptor = null;
    writeSync(descriptor, MAGIC_CLOSE);
    closeSync(descriptor);
    this.log.info('the reset by the watchdog is cancelled');
  }
}

import { closeSync, constants, existsSync, openSync, writeSync } from 'node:fs';
import { messageOf } from '#libs/errors';
import type { Log } from '../../shared/log.js';

/** The kernel stops the countdown only if this character is written just before the device is closed. */
const MAGIC_CLOSE = 'V';

/** Resets the node by starting its watchdog and never feeding it. The device is not open at any other time. */
export class Watchdog {
  private descriptor: number | null = null;
  private isWanted = false;

  constructor(
    private readonly path: string,
    private readonly log: Pick<Log, 'info' | 'error'>,
  ) {}

  exists(): boolean {
    return existsSync(this.path);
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

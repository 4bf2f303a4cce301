import { messageOf } from '#libs/errors';
import type { NetworkPort } from '#libs/host';
import type { DeviceAddress } from '#libs/net';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';

export interface ReloadAnnouncerOptions {
  readonly listHeld: () => readonly DeviceAddress[];
  readonly notifyPeers: () => void;
  readonly network: Pick<NetworkPort, 'announce'>;
  readonly clock: Clock;
  readonly log: Pick<Log, 'warn'>;
}

/** A notice is a single datagram, which can be lost, so it is sent after each of these pauses. */
const NOTICE_PAUSES_MS = [100, 900, 2000];

/**
 * Announces the virtual IPs again after any director has changed keepalived's configuration. The directors do that at
 * different times. A director that is late can take over a VRRP instance which the others have removed, so the router
 * learns its MAC. When it removes that instance too, keepalived on the real holder sends no gratuitous ARP.
 */
export class ReloadAnnouncer {
  private isAnnouncing = false;

  constructor(private readonly options: ReloadAnnouncerOptions) {}

  async announceEverywhere(): Promise<void> {
    for (const pauseMs of NOTICE_PAUSES_MS) {
      await this.options.clock.sleep(pauseMs);
      this.options.notifyPeers();
    }
    // The notices may get lost. By now, keepalived has released the addresses that it no longer holds.
    await this.announceHeld();
  }

  async announceHeld(): Promise<void> {
    const { listHeld, network, log } = this.options;
    if (this.isAnnouncing) return;
    this.isAnnouncing = true;
    try {
      for (const address of listHeld()) await network.announce(address);
    } catch (error) {
      log.warn('the virtual IPs were not announced after a change', { error: messageOf(error) });
    } finally {
      this.isAnnouncing = false;
    }
  }
}

import type { Dialer } from '../probes/wire/dialer.js';
import { pingOnce, type PingOutcome } from './ping-once.js';

/** A host must miss this many pings to count as silent, so that packet loss cannot make it look dead. */
const PINGS = 10;
/** Over a shorter time, the pings would be too close together to outlast a burst of lost packets. */
export const SHORTEST_SILENCE_MS = 250;
/** How often a healthy host is pinged, to know whether its firewall lets pings through. */
const LEARN_EVERY_MS = 300_000;
const LEARN = { attempts: 3, timeoutMs: 1000 } as const;
/** Limits the pings when thousands of hosts appear or fail at once. The other hosts wait for their probes' timeouts. */
const MAX_HOSTS_AT_ONCE = 64;

/**
 * Distinguishes a dead host from a busy one. The kernel of a busy host still answers pings at once, even if its server
 * accepts no more connections.
 */
export class HostSilence {
  private readonly learnedAtMs = new Map<string, number>();
  /** The hosts that answer pings while they are healthy. The silence of any other host means nothing. */
  private readonly pingable = new Set<string>();
  private readonly inquiries = new Map<string, Promise<boolean>>();
  private learning = 0;

  constructor(
    private readonly dialer: Pick<Dialer, 'ping'>,
    private readonly monotonicMs: () => number,
    private readonly isOwnAddress: (address: string) => boolean = () => false,
  ) {}

  /** Records that a host has passed a probe, and now and then tests whether it answers pings. */
  noteHealthy(address: string): void {
    const nowMs = this.monotonicMs();
    const isFresh = nowMs - (this.learnedAtMs.get(address) ?? -Infinity) < LEARN_EVERY_MS;
    if (isFresh || this.learning >= MAX_HOSTS_AT_ONCE) return;
    this.learnedAtMs.set(address, nowMs);
    this.learning += 1;
    void this.learn(address).finally(() => (this.learning -= 1));
  }

  keepOnly(addresses: ReadonlySet<string>): void {
    for (const address of this.learnedAtMs.keys()) {
      if (addresses.has(address)) continue;
      this.learnedAtMs.delete(address);
      this.pingable.delete(address);
    }
  }

  /** Whether the host answers none of the pings of the next `durationMs`. The checks of one host share their pings. */
  isSilent(address: string, durationMs: number): Promise<boolean> {
    const key = `${address} ${durationMs}`;
    const running = this.inquiries.get(key);
    if (running !== undefined) return running;
    if (!this.pingable.has(address) || this.inquiries.size >= MAX_HOSTS_AT_ONCE) return Promise.resolve(false);
    const inquiry = this.inquire(address, durationMs).finally(() => this.inquiries.delete(key));
    this.inquiries.set(key, inquiry);
    return inquiry;
  }

  private async learn(address: string): Promise<void> {
    for (let attempt = 0; attempt < LEARN.attempts; attempt += 1) {
      if ((await pingOnce(this.dialer, address, LEARN.timeoutMs)) !== 'answered') continue;
      if (this.learnedAtMs.has(address)) this.pingable.add(address);
      return;
    }
    this.pingable.delete(address);
  }

  /** Other hosts are pinged too. If none of them answers either, the fault is probably the director's own network. */
  private async inquire(address: string, durationMs: number): Promise<boolean> {
    const others = this.pingable
      .values()
      .filter((one) => one !== address && !this.isOwnAddress(one))
      .take(PINGS)
      .toArray();
    const [begunMs, gapMs] = [this.monotonicMs(), durationMs / PINGS];
    const own: Promise<PingOutcome>[] = [];
    const ofOthers: Promise<PingOutcome>[] = [];
    const seen = new Set<PingOutcome>();
    for (let index = 0; index < PINGS; index += 1) {
      if (index > 0) await sleep(begunMs + index * gapMs - this.monotonicMs());
      if (seen.has('answered')) return false;
      // A busy director may send a ping late. The host still gets time to answer it.
      const timeoutMs = Math.max(gapMs, begunMs + durationMs - this.monotonicMs());
      own.push(pingOnce(this.dialer, address, timeoutMs).then((outcome) => (seen.add(outcome), outcome)));
      const other = others[index % others.length];
      if (other !== undefined && index > 0) ofOthers.push(pingOnce(this.dialer, other, timeoutMs));
    }
    if ((await Promise.all(own)).some((outcome) => outcome !== 'unanswered')) return false;
    return others.length === 0 || (await Promise.all(ofOthers)).includes('answered');
  }
}

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, Math.max(0, ms)));

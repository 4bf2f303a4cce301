import type { WriterRole } from '#libs/contracts';
import { isInNetwork } from '#libs/domain';
import { AddressPulse } from '#libs/host';
import type { OwnAddress } from '../../machine/machine-facts.js';
import type { Clock } from '../../shared/clock.js';

/** The probe interval. A measured gap is too long by at most this much. */
const BEAT_MS = 200;

interface Watched {
  readonly pulse: AddressPulse;
  askedMs: number | null;
  /** When the last answered probe was sent. */
  answeredMs: number | null;
}

const measuredAddress = ({ addresses }: WriterRole): string | undefined =>
  addresses.find(({ address, uplinkIp }) => !address.includes(':') && uplinkIp === undefined)?.address;

/** Probes each role's first IPv4 address as a client on the segment would, to measure the outage during a failover. */
export class GapMeter {
  private readonly watched = new Map<string, Watched>();
  private timer: NodeJS.Timeout | undefined;

  constructor(
    private readonly baseAddresses: () => readonly OwnAddress[],
    private readonly clock: Clock,
  ) {}

  /** Probes exactly these roles from now on. */
  configure(roles: readonly WriterRole[]): void {
    const wanted = new Set(roles.flatMap((role) => measuredAddress(role) ?? []));
    for (const [address, { pulse }] of this.watched) {
      if (wanted.has(address)) continue;
      pulse.close();
      this.watched.delete(address);
    }
    for (const address of wanted) {
      if (this.watched.has(address)) continue;
      this.watched.set(address, { pulse: new AddressPulse(address), askedMs: null, answeredMs: null });
    }
    if (wanted.size > 0) this.timer ??= setInterval(() => this.beat(), BEAT_MS).unref();
    else {
      clearInterval(this.timer);
      this.timer = undefined;
    }
  }

  /** Returns the milliseconds since another node last answered; null if none has answered since the previous call. */
  measureGapMs(role: WriterRole): number | null {
    const watched = this.watched.get(measuredAddress(role) ?? '');
    if (watched === undefined) return null;
    this.beat();
    const { answeredMs } = watched;
    watched.answeredMs = null;
    return answeredMs === null ? null : Math.round(this.clock.monotonicMs() - answeredMs);
  }

  private beat(): void {
    const own = this.baseAddresses();
    for (const [address, watched] of this.watched) {
      const from = own.find((one) => isInNetwork(address, one.address, one.prefixLength));
      if (typeof from?.mac !== 'string') continue;
      if (watched.pulse.beat({ ...from, mac: from.mac })) watched.answeredMs = watched.askedMs;
      watched.askedMs = this.clock.monotonicMs();
    }
  }
}

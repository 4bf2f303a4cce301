import type { MachineState } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { Failure } from '../machine-state/part.js';
import type { OwnAddress } from '../machine/machine-facts.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';

const PROBE_INTERVAL_MS = 15_000;
/** Limits the addresses probed per round, because each probe listens for more than half a second. */
const AT_ONCE = 32;

export interface AddressWatchOptions {
  readonly probeNeighbour: (address: string, device: string) => Promise<string | null>;
  readonly document: () => MachineState | null;
  /** Returns the addresses of the writer roles that this node holds. */
  readonly roleAddresses: () => readonly string[];
  readonly ownAddresses: () => readonly OwnAddress[];
  readonly clock: Clock;
  readonly log: Log;
  /** Called when the set of conflicts changes. */
  readonly onChange: () => void;
}

/**
 * Periodically probes the segment for other hosts that use one of this node's addresses. Clients could reach either
 * host.
 */
export class AddressWatch {
  private readonly holders = new Map<string, string>();
  private readonly loop: WakeableLoop;
  private next = 0;

  constructor(private readonly options: AddressWatchOptions) {
    const { clock, log } = options;
    this.loop = new WakeableLoop({
      name: 'address watch',
      intervalMs: PROBE_INTERVAL_MS,
      clock,
      log,
      work: () => this.probeAddresses(),
    });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  failures(): Failure[] {
    return [...this.holders].map(([address, holder]) => ({
      subject: address,
      message: `another host (${holder}) also has this address, so clients may reach either one. Remove the address from that host or from the cluster`,
      concerns: [address],
    }));
  }

  async probeAddresses(): Promise<void> {
    const carried = this.carried();
    for (const address of this.holders.keys()) {
      if (!carried.some((one) => one.address === address)) this.holders.delete(address);
    }
    if (carried.length === 0) return;
    const from = this.next % carried.length;
    const asked = [...carried.slice(from), ...carried.slice(0, from)].slice(0, AT_ONCE);
    this.next = from + asked.length;
    const before = JSON.stringify([...this.holders]);
    await Promise.all(
      asked.map(async ({ address, device }) => {
        const holder = await this.options.probeNeighbour(address, device);
        if (holder === null) this.holders.delete(address);
        else this.holders.set(address, holder);
      }),
    );
    if (JSON.stringify([...this.holders]) !== before) this.options.onChange();
  }

  /**
   * Lists the addresses that this node answers for on the segment, which excludes a real server's loopback addresses.
   */
  private carried(): { readonly address: string; readonly device: string }[] {
    const wanted = new Set((this.options.document()?.addresses ?? []).map(({ address }) => canonicalAddress(address)));
    for (const address of this.options.roleAddresses()) wanted.add(address);
    // A provider's router may answer for every address that it routes.
    const routed = (this.options.document()?.sections?.addressProviders ?? []).flatMap(({ networks }) => networks);
    for (const address of routed.flatMap(({ usedAddresses }) => usedAddresses)) wanted.delete(address);
    return this.options
      .ownAddresses()
      .map(({ address, device }) => ({ address: canonicalAddress(address), device }))
      .filter(({ address, device }) => device !== 'lo' && wanted.has(address));
  }
}

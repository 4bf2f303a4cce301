import type { Membership } from '../identity/identity.js';
import type { Clock } from '../shared/clock.js';

const CHECK_MS = 5000;

export interface DirectAccessOptions {
  /** The managers' own addresses according to the node's document, if it has any. */
  readonly managerAddresses?: () => readonly string[] | undefined;
  /** Opens the manager's firewall, which may not know this node's present address. */
  readonly knock?: (member: Membership, address: string) => void;
  readonly isManagerReady: (member: Membership, address: string) => Promise<boolean>;
  readonly clock: Clock;
}

/**
 * Finds the active manager of a pair at its own address. A node needs this if the pair's address is in the overlay
 * network, while it joins or leaves, and to report that the overlay is broken. The standby's Redis would accept the node,
 * too, so the manager itself is asked.
 */
export class DirectAccess {
  constructor(private readonly options: DirectAccessOptions) {}

  find(member: Membership): Promise<string | null> {
    const addresses = this.options.managerAddresses?.() ?? member.endpoints.directAddresses ?? [];
    for (const address of addresses) this.options.knock?.(member, address);
    return this.findReady(member, addresses);
  }

  /** Calls `end` once the pair's address works, or the manager at `address` is no longer the active one. */
  async watch(member: Membership, address: string, ended: AbortSignal, end: (reason: string) => void): Promise<void> {
    const { clock, isManagerReady } = this.options;
    for (;;) {
      await clock.sleep(CHECK_MS, ended);
      if (ended.aborted) return;
      if ((await this.findReady(member, member.endpoints.addresses)) !== null) end('the quorum IP can be reached');
      else if (!(await isManagerReady(member, address))) end('this manager is not active');
    }
  }

  /** Does not wait for silent addresses once one has answered. */
  private findReady(member: Membership, addresses: readonly string[]): Promise<string | null> {
    const attempts = addresses.map(async (address) => {
      if (await this.options.isManagerReady(member, address)) return address;
      throw new Error(`No manager is ready at ${address}`);
    });
    return Promise.any(attempts).catch(() => null);
  }
}

import type { FailoverSection, MachineState } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import type { NetworkPort } from '#libs/host';
import { isInOverlay } from '#libs/net';
import type { OwnAddress } from '../../machine/machine-facts.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import {
  listGateways,
  listOtherDirectors,
  listRealServers,
  listStoreServers,
  sampleThirdNodes,
} from './cluster-hosts.js';
import type { FailoverPart } from './failover.part.js';

export interface PartitionCheckOptions {
  readonly part: Pick<FailoverPart, 'carried'>;
  readonly network: Pick<NetworkPort, 'announce' | 'routeTo'>;
  readonly ping: (address: string) => Promise<boolean>;
  readonly ownAddresses: () => readonly OwnAddress[];
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * `isolated`: this director reaches no other node, or not its store in the overlay. `claiming`: another director is unreachable, and the clients should
 * come to this one. `neutral`: the decision is left to VRRP.
 */
export type PartitionState = 'isolated' | 'claiming' | 'neutral';

interface View {
  readonly document: MachineState;
  readonly section: FailoverSection;
  readonly ownAddress: string;
  /** The addresses of the stores that this director mounts. */
  readonly stores: readonly string[];
  /** The addresses of the other directors. */
  readonly directors: readonly string[];
}

const STATE_MESSAGES: Readonly<Record<PartitionState, string>> = {
  isolated: 'this director is cut off from the other nodes, and lowers its VRRP priority',
  claiming: 'another director is unreachable, so this director keeps announcing the virtual IPs',
  neutral: 'this director leaves the virtual IPs to VRRP again',
};
const REFERENCE_REFRESH_MS = 10_000;
/** Announcements become rarer with time, because the other director may be switched off for days. */
const LONGEST_PAUSE_MS = 30_000;

/**
 * Steers the clients to the director that can serve them while the directors cannot reach each other. Each director
 * then holds the virtual IPs, and the router uses the one that announced them last. A director cannot simply release
 * them, because it cannot know whether the other one is dead.
 */
export class PartitionCheck {
  private current: PartitionState = 'neutral';
  private lastFinding: PartitionState = 'neutral';
  /**
   * Voters and real servers that are not directors, or else the router. They are known to answer pings, and so show
   * which side of a partition this director is on.
   */
  private referenceHosts: readonly string[] = [];
  private refreshAtMs = -Infinity;
  /** The virtual IPs and store addresses that this director has held since before the partition. */
  private heldBefore: ReadonlySet<string> = new Set();
  private heldInLastRound: ReadonlySet<string> = new Set();
  private changedAtMs = 0;
  private announceAtMs = 0;

  constructor(private readonly options: PartitionCheckOptions) {}

  state(): PartitionState {
    return this.current;
  }

  async run(document: MachineState | null): Promise<void> {
    const section = document?.sections?.failover;
    const ownAddress = section?.groups[0]?.ownAddress;
    if (document === null || section === undefined || ownAddress === undefined) {
      [this.referenceHosts, this.refreshAtMs] = [[], -Infinity];
      this.record('neutral');
      return;
    }
    const stores = listStoreServers(document);
    const view = { document, section, ownAddress, stores, directors: listOtherDirectors(section) };
    const held = this.listHeld(view);
    const silent = await this.findSilent(view.directors);
    // Two rounds are needed, because both directors can still hold an address in the round in which a partition ends.
    const earlier = silent.length === 0 ? this.heldInLastRound : this.heldBefore;
    this.heldBefore = new Set(held.filter((address) => earlier.has(address)));
    this.heldInLastRound = silent.length === 0 ? new Set(held) : this.heldBefore;
    if (silent.length > 0) return this.judgePartition(view, silent);
    this.record('neutral');
    if (this.options.clock.monotonicMs() >= this.refreshAtMs) await this.refreshReferenceHosts(view);
  }

  private async judgePartition(view: View, silentDirectors: readonly string[]): Promise<void> {
    const { document, section, stores, directors } = view;
    const hosts = this.referenceHosts;
    if (hosts.length === 0) return;
    const [silentHosts, silentStores] = await Promise.all([this.findSilent(hosts), this.findSilent(stores)]);
    const reached = hosts.filter((host) => !silentHosts.includes(host));
    const own = this.listOwnAddresses();
    const hasServer = listRealServers(document).some((address) => own.has(address) || reached.includes(address));
    if (reached.length <= hosts.length / 2 || silentStores.length > 0 || !hasServer) {
      // If only the overlay is broken, other nodes still answer at their own addresses.
      const isCutOff =
        reached.length === 0 || silentStores.some((store) => isInOverlay(store, document.sections?.overlay?.networks));
      this.record(isCutOff && silentDirectors.length === directors.length ? 'isolated' : 'neutral');
      return;
    }
    // Only the former holder claims an address, or the clients would alternate between the directors. The exception is
    // a store that has failed over to this node, which shows that the other side has lost the vote.
    const tookStoreOver = stores.some((address) => own.has(address) && !this.heldBefore.has(address));
    const claimed = this.options.part
      .carried(section)
      .filter((one) => tookStoreOver || this.heldBefore.has(one.address));
    this.record(claimed.length > 0 ? 'claiming' : 'neutral');
    if (this.current === 'claiming') await this.announceIfDue(claimed);
  }

  private async refreshReferenceHosts({ document, section, ownAddress, directors }: View): Promise<void> {
    const { network, clock } = this.options;
    const nodes = sampleThirdNodes(document, section, this.listOwnAddresses());
    const hosts = nodes.length > 0 ? nodes : await listGateways(network, ownAddress);
    const silent = await this.findSilent(hosts);
    // A partition that began during these pings would leave out the hosts on its other side.
    if ((await this.findSilent(directors)).length > 0) return;
    this.referenceHosts = hosts.filter((host) => !silent.includes(host));
    this.refreshAtMs = clock.monotonicMs() + REFERENCE_REFRESH_MS;
  }

  /** A finding counts only if it is made twice in a row, so that one lost ping changes nothing. */
  private record(finding: PartitionState): void {
    const state = finding === this.lastFinding ? finding : 'neutral';
    this.lastFinding = finding;
    if (state === this.current) return;
    this.current = state;
    this.changedAtMs = this.options.clock.monotonicMs();
    this.announceAtMs = this.changedAtMs;
    this.options.log.info(STATE_MESSAGES[state]);
  }

  private async announceIfDue(addresses: readonly OwnAddress[]): Promise<void> {
    const { network, clock } = this.options;
    const nowMs = clock.monotonicMs();
    if (nowMs < this.announceAtMs) return;
    this.announceAtMs = nowMs + Math.min(LONGEST_PAUSE_MS, (nowMs - this.changedAtMs) / 2);
    for (const address of addresses) await network.announce(address);
  }

  private listHeld({ section, stores }: View): string[] {
    const own = this.listOwnAddresses();
    return [
      ...this.options.part.carried(section).map(({ address }) => address),
      ...stores.filter((one) => own.has(one)),
    ];
  }

  private listOwnAddresses(): Set<string> {
    return new Set(this.options.ownAddresses().map(({ address }) => canonicalAddress(address)));
  }

  private async findSilent(addresses: readonly string[]): Promise<string[]> {
    const answers = await Promise.all(addresses.map(this.options.ping));
    return addresses.filter((_, index) => answers[index] === false);
  }
}

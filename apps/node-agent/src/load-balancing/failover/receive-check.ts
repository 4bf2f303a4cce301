import type { FailoverSection, MachineState } from '#libs/contracts';
import { isInNetwork } from '#libs/domain';
import type { NetworkPort } from '#libs/host';
import { OVERLAY_DEVICE } from '#libs/net';
import type { OwnAddress } from '../../machine/machine-facts.js';
import { listGateways, listRealServers, listVoters } from './cluster-hosts.js';

export interface ReceiveCheckOptions {
  readonly network: Pick<NetworkPort, 'probeNeighbour' | 'routeTo'>;
  readonly ownAddresses: () => readonly OwnAddress[];
}

/** How many voters and real servers are probed when no other director answers. */
const NEIGHBOURS_MAX = 8;
const DEAF_AFTER = 2;
/**
 * For how many rounds this director remembers that the other directors were down. That is long enough for a returning
 * director to receive this director's adverts, step down, and notice that it lacks connections.
 */
const ALONE_FOR = 4;

/**
 * Checks whether this director receives packets at all. A director whose link works only outbound keeps sending
 * adverts, so the others consider it healthy, although no client reaches it.
 */
export class ReceiveCheck {
  private silences = 0;
  private aloneRounds = 0;

  constructor(private readonly options: ReceiveCheckOptions) {}

  isDeaf(): boolean {
    return this.silences >= DEAF_AFTER;
  }

  /**
   * Whether other hosts on the segment recently answered while no other director did. If so, the other directors were
   * down, and this director was not.
   */
  wasLeftAlone(): boolean {
    return this.aloneRounds > 0;
  }

  async listen(section: FailoverSection, document: MachineState): Promise<void> {
    const [group] = section.groups;
    const own = this.options.ownAddresses().find(({ address }) => address === group?.ownAddress);
    if (group === undefined || own === undefined) return;
    const others = group.others.map(({ address }) => address);
    const hearsOthers = await this.hasAnswer(others, own);
    const doesHear = hearsOthers || (await this.hasAnswer(await this.listNeighbours(own, document), own));
    this.silences = doesHear ? 0 : this.silences + 1;
    if (!doesHear) this.aloneRounds = 0;
    else if (hearsOthers) this.aloneRounds = Math.max(0, this.aloneRounds - 1);
    // Probe the directors again: this node's own link may have recovered between the two probes.
    else if (this.wasLeftAlone() || !(await this.hasAnswer(others, own))) this.aloneRounds = ALONE_FOR;
  }

  /** If the directors are the only real servers and the network has no router, only a witness is left to answer. */
  private async listNeighbours(own: OwnAddress, document: MachineState): Promise<string[]> {
    const near = [...new Set([...listVoters(document), ...listRealServers(document)])].filter((address) =>
      isInNetwork(address, own.address, own.prefixLength),
    );
    return [...(await listGateways(this.options.network, own.address)), ...near.slice(0, NEIGHBOURS_MAX)];
  }

  /** Resolves at the first answer. */
  private async hasAnswer(addresses: readonly string[], own: OwnAddress): Promise<boolean> {
    const { network } = this.options;
    const asked = addresses.map(async (address) => {
      // The router is not in the overlay.
      const isOutside = own.device === OVERLAY_DEVICE && !isInNetwork(address, own.address, own.prefixLength);
      const route = isOutside ? await network.routeTo(address) : null;
      if ((await network.probeNeighbour(address, route?.device ?? own.device)) === null) throw new Error('no answer');
    });
    return Promise.any(asked).then(
      () => true,
      () => false,
    );
  }
}

import { familyOf } from '#libs/domain';
import type { CommandRunner, NetworkPort } from '#libs/host';
import { ELSEWHERE } from './cluster-hosts.js';

export interface HeldAddress {
  readonly address: string;
  /** The device through which the address's packets arrive. */
  readonly port: string;
}

export interface RouterAnswer {
  readonly address: string;
  readonly router: string;
  readonly isDelivered: boolean;
  /** The packets do not arrive, and another host answers for the address too, as in a split brain. */
  readonly isContested: boolean;
}

const PING_SECONDS = '3';

/** Pings the default gateway from a moving address. The reply takes the same way as the packets of clients. */
export class RouterProbe {
  constructor(
    private readonly network: Pick<NetworkPort, 'routeTo' | 'probeNeighbour'>,
    private readonly commands: CommandRunner,
  ) {}

  /** Checks the first address on the router's network. Returns null if there is none, or if the router answers no ping. */
  async probeFirst(held: readonly HeldAddress[]): Promise<RouterAnswer | null> {
    const route = held[0] === undefined ? null : await this.network.routeTo(ELSEWHERE[familyOf(held[0].address)]);
    const router = route?.via ?? null;
    const address = held.find(({ port }) => port === route?.device)?.address;
    if (route === null || router === null || address === undefined) return null;
    const target = /^fe80:/i.test(router) ? `${router}%${route.device}` : router;
    const delivered = { address, router, isDelivered: true, isContested: false };
    if (await this.ping('-I', address, target)) return delivered;
    if (!(await this.ping(target))) return null;
    // The router may have been down during the first ping.
    if (await this.ping('-I', address, target)) return delivered;
    const isContested = (await this.network.probeNeighbour(address, route.device)) !== null;
    return { address, router, isDelivered: false, isContested };
  }

  private async ping(...more: string[]): Promise<boolean> {
    const args = ['-n', '-c', '1', '-w', PING_SECONDS, ...more];
    return (await this.commands.run({ program: 'ping', args, expectedExitCodes: [0, 1, 2] })).exitCode === 0;
  }
}

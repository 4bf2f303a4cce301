import type { FailoverSection, ObservedFailover } from '#libs/contracts';
import { ADDRESS_FAMILIES, canonicalAddress, familyOf } from '#libs/domain';
import type { CommandRunner, NetworkPort } from '#libs/host';
import type { OwnAddress } from '../../machine/machine-facts.js';
import type { Clock } from '../../shared/clock.js';
import { ELSEWHERE } from './cluster-hosts.js';
import type { FailoverPart } from './failover.part.js';
import { addressesOf } from './shared-addresses.js';

type Undelivered = NonNullable<ObservedFailover['undelivered']>;

export interface RouterCheckOptions {
  readonly part: Pick<FailoverPart, 'carried' | 'portOf'>;
  readonly network: Pick<NetworkPort, 'routeTo'>;
  readonly commands: CommandRunner;
  readonly clock: Clock;
}

const INTERVAL_MS = 30_000;
const RETRY_MS = 5000;
const PING_SECONDS = '3';

/**
 * Checks a failover from the router's side. The reply to a ping from a virtual IP goes to the MAC that the router has
 * cached, like the packets of clients. One address of each group and family stands for the others.
 */
export class RouterCheck {
  private undelivered: Undelivered = [];
  private checkedAddresses = '';
  private dueMs = 0;

  constructor(private readonly options: RouterCheckOptions) {}

  report(): Pick<ObservedFailover, 'undelivered'> {
    return this.undelivered.length === 0 ? {} : { undelivered: this.undelivered };
  }

  async runIfDue(section: FailoverSection | undefined): Promise<void> {
    const { part, clock } = this.options;
    if (section?.checksRouter !== true) {
      this.undelivered = [];
      return;
    }
    const carried = part.carried(section);
    const addresses = JSON.stringify(carried);
    if (addresses === this.checkedAddresses && clock.monotonicMs() < this.dueMs) return;
    [this.checkedAddresses, this.dueMs] = [addresses, clock.monotonicMs() + INTERVAL_MS];
    const found = await Promise.all(
      section.groups.flatMap((group) => {
        const own = addressesOf([group]);
        const held = carried.filter(({ address }) => own.has(canonicalAddress(address)));
        return ADDRESS_FAMILIES.map((family) =>
          this.checkFirst(held.filter(({ address }) => familyOf(address) === family)),
        );
      }),
    );
    // An address that moved away during the check gets no reply either.
    this.undelivered = JSON.stringify(part.carried(section)) === addresses ? found.flat() : [];
    if (this.undelivered.length > 0) this.dueMs = clock.monotonicMs() + RETRY_MS;
  }

  /** Checks the first address on the router's network. A router that answers no ping at all proves nothing. */
  private async checkFirst(held: readonly OwnAddress[]): Promise<Undelivered> {
    const { network, part } = this.options;
    const route = held[0] === undefined ? null : await network.routeTo(ELSEWHERE[familyOf(held[0].address)]);
    const router = route?.via ?? null;
    if (route === null || router === null) return [];
    const address = held.find((one) => part.portOf(one) === route.device)?.address;
    if (address === undefined) return [];
    const target = /^fe80:/i.test(router) ? `${router}%${route.device}` : router;
    if ((await this.ping('-I', address, target)) || !(await this.ping(target))) return [];
    // The router may have been down during the first ping.
    return (await this.ping('-I', address, target)) ? [] : [{ address, router }];
  }

  private async ping(...more: string[]): Promise<boolean> {
    const args = ['-n', '-c', '1', '-w', PING_SECONDS, ...more];
    return (await this.options.commands.run({ program: 'ping', args, expectedExitCodes: [0, 1, 2] })).exitCode === 0;
  }
}

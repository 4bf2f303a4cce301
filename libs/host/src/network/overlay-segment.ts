import type { AddressFamily } from '#libs/domain';
import { DomainError } from '#libs/errors';
import {
  type DesiredSegment,
  type Exit,
  OVERLAY_DEVICE,
  parseAddresses,
  parseExits,
  parseForwardingEntries,
  parseReturnRouting,
  planReturnRouting,
  planSegment,
  type ReturnRouting,
} from '#libs/net';
import type { CommandRunner } from '../command/command-runner.js';
import { hasKernelIpv6, readSetting, writeSetting } from './kernel-settings.js';

const FAMILY_FLAGS = { ipv4: '-4', ipv6: '-6' } as const;

/** These vanish with the device, so their former values need no record. */
const DEVICE_SETTINGS = {
  // Requests of visitors arrive here, although the route to them uses another device.
  [`net.ipv4.conf.${OVERLAY_DEVICE}.rp_filter`]: '2',
  // Health checks are answered from a virtual IP, which the director has, too.
  [`net.ipv4.conf.${OVERLAY_DEVICE}.accept_local`]: '1',
  // A director would ignore an ARP request that has its own virtual IP as the source.
  [`net.ipv4.conf.${OVERLAY_DEVICE}.arp_announce`]: '2',
  [`net.ipv4.conf.${OVERLAY_DEVICE}.arp_ignore`]: '1',
  [`net.ipv4.conf.${OVERLAY_DEVICE}.promote_secondaries`]: '1',
  [`net.ipv6.conf.${OVERLAY_DEVICE}.accept_ra`]: '0',
};

const listFamilies = (): AddressFamily[] =>
  readSetting(`net.ipv6.conf.${OVERLAY_DEVICE}.disable_ipv6`) === '0' ? ['ipv4', 'ipv6'] : ['ipv4'];

/** The addresses, forwarding entries and routes of the overlay's VXLAN device. */
export class OverlaySegment {
  constructor(private readonly runner: CommandRunner) {}

  /** Changes whatever differs, and adds the commands to `steps`. */
  async setUp(desired: Omit<DesiredSegment, 'families'>, steps: string[]): Promise<void> {
    for (const [name, value] of Object.entries(DEVICE_SETTINGS)) {
      if ((readSetting(name) ?? value) === value) continue;
      await writeSetting(name, value);
      steps.push(`sysctl ${name}=${value}`);
    }
    const families = listFamilies();
    const [addressList = ''] = await this.batch(['ip', '-json'], [`address show dev ${OVERLAY_DEVICE}`]);
    const [entryList = ''] = await this.batch(['bridge', '-json'], [`fdb show dev ${OVERLAY_DEVICE}`]);
    const { links, addresses } = parseAddresses(addressList);
    const [link] = links;
    if (link === undefined) throw new DomainError('command-failed', `The device ${OVERLAY_DEVICE} has disappeared.`);
    const routing: Partial<Record<AddressFamily, ReturnRouting>> = {};
    for (const family of families) routing[family] = await this.readRouting(family);
    const plan = planSegment(
      { ...desired, families },
      { link, routing, addresses: addresses.map(({ address }) => address), entries: parseForwardingEntries(entryList) },
    );
    await this.change(['ip'], plan.link, steps);
    await this.change(['bridge'], plan.bridge, steps);
    for (const family of families) await this.change(['ip', FAMILY_FLAGS[family]], plan[family], steps);
  }

  /** Reads the default routes and the connected networks. The whole table could have a million routes from BGP. */
  async readExits(): Promise<Exit[]> {
    const exits: Exit[] = [];
    for (const family of listFamilies()) {
      const commands = ['route show exact default', 'route show protocol kernel'];
      exits.push(...parseExits(await this.batch(['ip', '-json', FAMILY_FLAGS[family]], commands), family));
    }
    return exits;
  }

  /** Removes the routing rules, which would outlive the device. */
  async remove(steps: string[]): Promise<void> {
    for (const family of hasKernelIpv6() ? (['ipv4', 'ipv6'] as const) : (['ipv4'] as const)) {
      const commands = planReturnRouting({ rules: [], routes: [] }, await this.readRouting(family));
      await this.change(['ip', FAMILY_FLAGS[family]], commands, steps);
    }
  }

  private async readRouting(family: AddressFamily): Promise<ReturnRouting> {
    const commands = ['rule show', 'route show table all exact default'];
    const [rules = '', routes = ''] = await this.batch(['ip', '-json', FAMILY_FLAGS[family]], commands);
    return parseReturnRouting(rules, routes);
  }

  private async change(argv: readonly string[], commands: readonly string[], steps: string[]): Promise<void> {
    if (commands.length === 0) return;
    await this.batch(argv, commands);
    steps.push(...commands.map((command) => `${argv.join(' ')} ${command}`));
  }

  /** Returns the lines of output. With `-json`, each command prints one. */
  private async batch([program = '', ...flags]: readonly string[], commands: readonly string[]): Promise<string[]> {
    const stdin = commands.map((command) => `${command}\n`).join('');
    return (await this.runner.run({ program, args: [...flags, '-batch', '-'], stdin })).stdout.trim().split('\n');
  }
}

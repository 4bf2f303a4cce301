import { messageOf } from '#libs/errors';
import { isRoleMacDevice, planRoleAddresses, roleMacDevice } from '#libs/net';
import type { RoleAddress } from '#libs/redundancy';
import type { CommandRunner } from '../command/command-runner.js';
import type { NetworkPort } from '../network/network-port.js';
import { deviceIndexOf } from '../network/own-devices.js';
import type { PlacedMac } from './gate-rules.js';

const RETRY_MS = 10_000;

/**
 * Makes the ports accept the frames for the virtual MACs of roles. Each MAC gets a macvlan device, which only adds it to
 * the filter of the network card. The address stays on the port, and the gate's rules translate between the two MACs.
 */
export class VirtualMacDevices {
  private failure: { readonly message: string; readonly retryAtMs: number } | null = null;

  constructor(
    private readonly network: Pick<NetworkPort, 'observe' | 'apply' | 'readSetting'>,
    private readonly commands: CommandRunner,
    private readonly preferredDevice: () => string,
  ) {}

  /** Why a device is missing. Its address then answers with the port's MAC, which is better than not at all. */
  get fault(): string | null {
    return this.failure?.message ?? null;
  }

  /** Creates and removes devices, and returns the MACs that can be used. `addresses` are all guarded ones. */
  async reconcile(addresses: readonly RoleAddress[]): Promise<PlacedMac[]> {
    const wanted = await this.place(addresses);
    if (performance.now() >= (this.failure?.retryAtMs ?? 0)) {
      try {
        await this.provide(wanted);
        this.failure = null;
      } catch (error) {
        this.failure = { message: messageOf(error), retryAtMs: performance.now() + RETRY_MS };
      }
    }
    return [...wanted].flatMap(([device, placed]) => (deviceIndexOf(device) === 0 ? [] : placed));
  }

  /** Maps the name of each needed device to its MAC. */
  private async place(addresses: readonly RoleAddress[]): Promise<Map<string, PlacedMac>> {
    const carried = addresses.filter(({ virtualMac }) => virtualMac !== undefined);
    const wanted = new Map<string, PlacedMac>();
    if (carried.length === 0) return wanted;
    const guarded = new Set(addresses.map(({ address }) => address));
    const plan = planRoleAddresses(
      { guarded, carried, device: this.preferredDevice() },
      await this.network.observe([]),
    );
    for (const { address, virtualMac: mac } of carried) {
      const port = [...plan.keep, ...plan.add].find((one) => one.address === address)?.device;
      if (port !== undefined && mac !== undefined)
        wanted.set(roleMacDevice(mac, deviceIndexOf(port)), { address, mac, port });
    }
    return wanted;
  }

  private async provide(wanted: ReadonlyMap<string, PlacedMac>): Promise<void> {
    const present = (await this.network.observe([])).links.filter(({ name }) => isRoleMacDevice(name));
    for (const { name } of present) if (!wanted.has(name)) await this.changeLink('del', name);
    for (const [device, { mac, port }] of wanted) {
      const link = present.find(({ name }) => name === device);
      if (link?.isUp === true) continue;
      // In the mode `private`, a standby's port would not receive the broadcasts that come from the same MAC.
      if (link === undefined)
        await this.changeLink('add', 'link', port, 'name', device, 'address', mac, 'type', 'macvlan', 'mode', 'bridge');
      // Any frame from this device would make the switch send the role's traffic here.
      const name = `net.ipv6.conf.${device}.disable_ipv6`;
      if ((await this.network.readSetting(name)) === '0')
        await this.network.apply({
          kind: 'set-sysctl',
          name,
          value: '1',
          previous: '0',
          reason: 'a role uses a virtual MAC',
        });
      await this.changeLink('set', device, 'arp', 'off', 'up');
    }
  }

  private async changeLink(...args: string[]): Promise<void> {
    await this.commands.run({ program: 'ip', args: ['link', ...args] });
  }
}

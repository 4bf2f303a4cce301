import type { FailoverSection } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import { type CommandRunner, deviceIndexOf, type NetworkPort } from '#libs/host';
import {
  isRoleMacDevice,
  isTunnelDevice,
  isVirtualMacDevice,
  OVERLAY_DEVICE,
  virtualMacDevice,
  virtualMacOf,
  virtualMacSettings,
} from '#libs/net';
import type { DeviceOf } from './keepalived-text.js';

/** Maps virtual IPs to the devices that have their virtual MACs. */
export type VirtualMacPlaces = ReadonlyMap<string, string>;

/**
 * Provides the macvlan devices on which keepalived puts virtual IPs. keepalived's own `use_vmac` is avoided, because it
 * rewrites rp_filter on all devices, which the agent manages too, and sets arp_filter on the port.
 */
export class VirtualMacs {
  /** Lets a director without virtual MACs skip the search for unused devices. */
  private mayHaveDevices = true;

  constructor(
    private readonly commands: CommandRunner,
    private readonly network: Pick<NetworkPort, 'observe' | 'apply'>,
  ) {}

  /** Creates or repairs one device for each group and port. */
  async provide({ groups }: FailoverSection, portOf: DeviceOf, steps: string[]): Promise<VirtualMacPlaces> {
    const places = new Map<string, string>();
    for (const { routerId, addresses } of groups.filter(({ usesVirtualMac }) => usesVirtualMac === true)) {
      const devices = new Map<string, string>();
      for (const { address } of addresses.filter(
        (one) => familyOf(one.address) === 'ipv4' && one.uplinkIp === undefined,
      )) {
        const port = portOf(address);
        if (port === OVERLAY_DEVICE) continue;
        const device = devices.get(port) ?? (await this.provideDevice(routerId, port, steps));
        devices.set(port, device);
        places.set(address, device);
      }
    }
    return places;
  }

  /** Removes unused devices, and virtual IPs that stayed on a port, where they would answer with the port's MAC. */
  async removeLeftovers(places: VirtualMacPlaces, steps: string[]): Promise<void> {
    if (!this.mayHaveDevices) return;
    const { links, addresses } = await this.network.observe([]);
    const used = new Set(places.values());
    for (const { name } of links) {
      if (isVirtualMacDevice(name) && !isRoleMacDevice(name) && !used.has(name))
        await this.runIp(['link', 'del', name], steps);
    }
    for (const { device, address } of addresses) {
      if (!places.has(address) || device === 'lo' || isTunnelDevice(device) || isVirtualMacDevice(device)) continue;
      await this.setSysctl(`net.ipv4.conf.${device}.promote_secondaries`, '1', '0');
      // Unlike `del`, this succeeds if keepalived has just removed the address.
      await this.runIp(['addr', 'flush', 'dev', device, 'to', `${address}/32`], steps);
    }
    this.mayHaveDevices = places.size > 0;
  }

  private async provideDevice(routerId: number, port: string, steps: string[]): Promise<string> {
    this.mayHaveDevices = true;
    const device = virtualMacDevice(routerId, deviceIndexOf(port));
    if (deviceIndexOf(device) === 0) {
      // In the mode `private`, a backup's port would not receive the broadcasts that come from the same MAC.
      const kind = ['type', 'macvlan', 'mode', 'bridge'];
      await this.runIp(
        ['link', 'add', 'link', port, 'name', device, 'address', virtualMacOf(routerId), ...kind],
        steps,
      );
    }
    const wanted = virtualMacSettings(device);
    const { links, sysctls } = await this.network.observe(Object.keys(wanted));
    for (const [name, value] of Object.entries(wanted)) {
      const previous = sysctls[name] ?? value;
      if (previous !== value) await this.setSysctl(name, value, previous);
    }
    if (!links.some(({ name, isUp }) => name === device && isUp))
      await this.runIp(['link', 'set', device, 'up'], steps);
    return device;
  }

  private setSysctl(name: string, value: string, previous: string): Promise<void> {
    return this.network.apply({ kind: 'set-sysctl', name, value, previous, reason: 'virtual IPs use a virtual MAC' });
  }

  private async runIp(args: readonly string[], steps: string[]): Promise<void> {
    steps.push(`ip ${args.join(' ')}`);
    await this.commands.run({ program: 'ip', args });
  }
}

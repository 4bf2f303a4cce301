import { isIPv4 } from 'node:net';
import { type NetworkPort, removeRoleAddresses } from '#libs/host';
import { type DeviceAddress, planRoleAddresses, type RoleAddressPlan } from '#libs/net';
import type { RoleAddress } from '#libs/redundancy';
import type { StateDirectory } from '../../shared/state-directory.js';

const FILE = 'mail-address';

export interface ServiceAddressOptions {
  readonly network: Pick<NetworkPort, 'observe' | 'apply' | 'probeNeighbour' | 'readSetting'>;
  readonly directory: StateDirectory;
  /** Returns the interface to prefer if several are in the network of the address. */
  readonly device: () => string;
}

/** The address of the mail service on a single node. It does not expire, so mail works while the agent is stopped. */
export class ServiceAddress {
  /** Saved before the address is added, so that a later agent process can remove the address. */
  recorded: string | null = null;

  constructor(private readonly options: ServiceAddressOptions) {}

  async load(): Promise<void> {
    const text = await this.options.directory.read(FILE);
    this.recorded = text !== null && isIPv4(text) ? text : null;
  }

  /** Adds and announces the address if it is missing. Returns why the node cannot have it, or null. */
  async assign(wanted: RoleAddress): Promise<string | null> {
    const { network, directory } = this.options;
    const { address } = wanted;
    if (this.recorded !== address) await directory.write(FILE, address);
    this.recorded = address;
    const plan = await this.plan(address, [wanted]);
    await removeRoleAddresses(network, plan);
    if (plan.keep.length > 0) return null;
    const [missing] = plan.add;
    if (missing === undefined) return `No interface is in the network of ${address}. Check the node's addresses.`;
    // A provider's router may answer for every address that it routes.
    const conflict = wanted.uplinkIp === undefined ? await this.probe(missing) : null;
    if (conflict !== null) return conflict;
    await network.apply({ kind: 'add-address', address: missing, announce: true, reason: 'this node serves mail' });
    return null;
  }

  /** Whether both this node and another host have the address. */
  async isContested(): Promise<boolean> {
    const { addresses } = await this.options.network.observe([]);
    const own = addresses.find(({ address }) => address === this.recorded);
    return own !== undefined && (await this.probe(own)) !== null;
  }

  private async probe({ address, device }: DeviceAddress): Promise<string | null> {
    const mac = await this.options.network.probeNeighbour(address, device);
    return mac === null ? null : `Another host (${mac}) already uses ${address}. Remove the address from that host.`;
  }

  async release(): Promise<void> {
    if (this.recorded === null) return;
    await removeRoleAddresses(this.options.network, await this.plan(this.recorded, []));
    await this.options.directory.remove(FILE);
    this.recorded = null;
  }

  private async plan(address: string, carried: readonly RoleAddress[]): Promise<RoleAddressPlan> {
    const { network, device } = this.options;
    return planRoleAddresses({ guarded: new Set([address]), carried, device: device() }, await network.observe([]));
  }
}

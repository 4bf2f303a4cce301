import { statfsSync } from 'node:fs';
import { DomainError, messageOf } from '#libs/errors';
import {
  type DesiredTunnel,
  OVERLAY_DEVICE,
  OVERLAY_MTU,
  overlayMacOf,
  parseAddresses,
  parseTunnel,
  planTunnel,
  renderEndpoint,
  TUNNEL_DEVICE,
  tunnelAddressOf,
} from '#libs/net';
import type { CommandRunner } from '../command/command-runner.js';
import { missingPackagesOf } from '../command/installed.js';
import { deviceIndexOf } from './own-devices.js';

const NAMESPACE = 'directorate-overlay';
const NAMESPACE_FILE = `/run/netns/${NAMESPACE}`;
const NSFS_MAGIC = 0x6e_73_66_73;
const TUNNEL_MTU = OVERLAY_MTU + 50;
const INSIDE = ['nsenter', `--net=${NAMESPACE_FILE}`];

function hasNamespace(): boolean {
  try {
    return statfsSync(NAMESPACE_FILE).type === NSFS_MAGIC;
  } catch {
    return false;
  }
}

/**
 * The WireGuard device and the VXLAN device on top of it. A tunnel's socket stays in the network namespace in which its
 * device was created. WireGuard is created on the host and moved into a namespace, and VXLAN the other way round. VXLAN
 * accepts any frame that reaches its socket, and this keeps the socket away from the internet and from the sites.
 */
export class OverlayTunnel {
  constructor(private readonly runner: CommandRunner) {}

  /** Creates whatever is missing, and adds the commands to `steps`. */
  async setUp(desired: DesiredTunnel, hostNumber: number, steps: string[]): Promise<void> {
    if (!(await this.isComplete(hostNumber))) {
      await this.remove(steps);
      await this.create(hostNumber, steps);
    }
    const changes = planTunnel(desired, parseTunnel(await this.run([...INSIDE, 'wg', 'show', TUNNEL_DEVICE, 'dump'])));
    if (changes.length > 0) await this.change([...INSIDE, 'wg', 'set', TUNNEL_DEVICE, ...changes], steps);
  }

  async setEndpoint(publicKey: string, address: string): Promise<void> {
    await this.run([...INSIDE, 'wg', 'set', TUNNEL_DEVICE, 'peer', publicKey, 'endpoint', renderEndpoint(address)]);
  }

  /** The kernel empties a deleted namespace only later, so the device is deleted first, which frees its port. */
  async remove(steps: string[]): Promise<void> {
    for (const device of [OVERLAY_DEVICE, TUNNEL_DEVICE].filter((name) => deviceIndexOf(name) !== 0))
      await this.change(['ip', 'link', 'delete', device], steps);
    if ((await this.readInside()).links.some(({ name }) => name === TUNNEL_DEVICE))
      await this.change([...INSIDE, 'ip', 'link', 'delete', TUNNEL_DEVICE], steps);
    // A crash can leave the file without its namespace.
    await this.runner.run({ program: 'ip', args: ['netns', 'delete', NAMESPACE], expectedExitCodes: [0, 1] });
  }

  private async readInside(): Promise<ReturnType<typeof parseAddresses>> {
    return parseAddresses(hasNamespace() ? await this.run([...INSIDE, 'ip', '-json', 'address']) : '[]');
  }

  private async isComplete(hostNumber: number): Promise<boolean> {
    const { links, addresses } = await this.readInside();
    return (
      deviceIndexOf(OVERLAY_DEVICE) !== 0 &&
      links.some(({ name, isUp }) => name === TUNNEL_DEVICE && isUp) &&
      addresses.some(({ address }) => address === tunnelAddressOf(hostNumber))
    );
  }

  private async create(hostNumber: number, steps: string[]): Promise<void> {
    await this.createWireGuard(steps);
    await this.change(['ip', 'netns', 'add', NAMESPACE], steps);
    await this.change(['ip', 'link', 'set', TUNNEL_DEVICE, 'mtu', String(TUNNEL_MTU), 'netns', NAMESPACE], steps);
    const address = tunnelAddressOf(hostNumber);
    const link = `${OVERLAY_DEVICE} address ${overlayMacOf(hostNumber)} mtu ${OVERLAY_MTU} netns ${process.pid}`;
    for (const command of [
      `address add ${address}/24 dev ${TUNNEL_DEVICE}`,
      `link set ${TUNNEL_DEVICE} up`,
      `link add ${link} type vxlan id 1 local ${address} dstport 4789 nolearning`,
    ])
      await this.change([...INSIDE, 'ip', ...command.split(' ')], steps);
  }

  /** Like wg-quick(8), falls back to wireguard-go. That program ends when its device is deleted. */
  private async createWireGuard(steps: string[]): Promise<void> {
    try {
      await this.change(['ip', 'link', 'add', TUNNEL_DEVICE, 'type', 'wireguard'], steps);
    } catch (cause) {
      if ((await missingPackagesOf({ 'wireguard-go': 'wireguard-go' })).length > 0) {
        const advice = "Boot one of Debian's kernels or, in a container, install wireguard-go.";
        throw new DomainError('command-failed', `The kernel has no WireGuard (${messageOf(cause)}) ${advice}`, {
          cause,
        });
      }
      await this.change(['wireguard-go', TUNNEL_DEVICE], steps);
    }
  }

  private async change(argv: readonly string[], steps: string[]): Promise<void> {
    await this.run(argv);
    steps.push(argv.join(' '));
  }

  private async run([program = '', ...args]: readonly string[]): Promise<string> {
    return (await this.runner.run({ program, args })).stdout;
  }
}

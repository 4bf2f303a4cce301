import { readFile } from 'node:fs/promises';
import { type Layout, parseLayout } from '#libs/net';
import { embedFile } from '../files/embed-file.js';
import type { CommandRunner } from '../command/command-runner.js';
import { modprobeCommand } from '../command/modprobe.js';
import { deviceIndexOf } from './own-devices.js';

export const ROLLBACK_SCRIPT = embedFile(import.meta.url, './rollback.sh');

/** Where network managers record, by device index, that they configure a device. */
const MANAGERS = [
  { name: 'systemd-networkd', directory: '/run/systemd/netif/links', mark: /^NETWORK_FILE=/m },
  { name: 'NetworkManager', directory: '/run/NetworkManager/devices', mark: /^managed=true/m },
];

/** Reads and changes the host's own links, addresses and routes. */
export class LinuxLayout {
  constructor(private readonly commands: CommandRunner) {}

  async observe(isClusterAddress: (device: string, address: string) => boolean): Promise<Layout> {
    const read = async (...args: string[]): Promise<string> =>
      (await this.commands.run({ program: 'ip', args })).stdout;
    const readRoutes = (family: string): Promise<string> => read(family, '-o', 'route', 'show', 'table', 'all');
    const [addresses, routes4, routes6] = await Promise.all([
      read('-d', '-j', 'addr', 'show'),
      readRoutes('-4'),
      readRoutes('-6'),
    ]);
    return parseLayout({ addresses, routes4, routes6 }, isClusterAddress);
  }

  /** Stops and rejects at the first step that fails. */
  async apply(steps: readonly string[]): Promise<void> {
    // Without max_bonds=0, loading the module creates an unwanted bond0. If the module is missing, `ip` reports that.
    if (steps.some((step) => step.includes(' type bond ')))
      await this.commands.run(modprobeCommand('bonding', 'max_bonds=0')).catch(() => undefined);
    await this.commands.run({ program: 'ip', args: ['-batch', '-'], stdin: `${steps.join('\n')}\n` });
  }

  /** Runs all steps, because those that undo something that never happened may fail. */
  async undo(steps: readonly string[]): Promise<void> {
    await this.commands.run({
      program: 'ip',
      args: ['-force', '-batch', '-'],
      stdin: `${steps.join('\n')}\n`,
      expectedExitCodes: [0, 1, 255],
    });
  }

  /** Names the program that keeps configuring a device, or returns null. */
  async findManagerOf(device: string): Promise<string | null> {
    for (const { name, directory, mark } of MANAGERS) {
      if (mark.test(await readFile(`${directory}/${deviceIndexOf(device)}`, 'utf8').catch(() => ''))) return name;
    }
    return null;
  }
}

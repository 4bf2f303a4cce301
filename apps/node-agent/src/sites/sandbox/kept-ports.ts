import type { OpenPorts } from '#libs/contracts';
import { type CommandRunner, listLocalServers } from '#libs/host';
import type { StateDirectory } from '../../shared/state-directory.js';
import { openOnEveryAddress } from './local-port-rules.js';

/** The ports that stay open to sites after an upgrade, one on each line, such as `tcp/5432`. The admin edits this file. */
export const KEPT_PORTS_FILE = 'kept-site-ports';

/** Returns the valid lines of the file. */
export async function readKeptPorts(directory: StateDirectory): Promise<string[]> {
  const lines = ((await directory.read(KEPT_PORTS_FILE)) ?? '').split('\n').map((line) => line.trim());
  return lines.filter((line) => /^(tcp|udp)\/[1-9]\d{0,4}$/.test(line) && Number(line.slice(4)) <= 65_535);
}

export const openKeptPorts = (lines: readonly string[]): OpenPorts[] =>
  lines.map((line) => openOnEveryAddress(line.startsWith('tcp') ? 'tcp' : 'udp', [Number(line.slice(4))]));

/**
 * Records the ports of the admin's own servers. A site's connections are too short to be observed, so every server
 * counts as in use. `decided` are the ports that are open or closed in any case.
 */
export async function recordKeptPorts(
  commands: CommandRunner,
  directory: StateDirectory,
  decided: readonly OpenPorts[],
): Promise<void> {
  const isDecided = (protocol: string, port: number): boolean =>
    decided.some(
      (one) =>
        one.protocol === protocol &&
        one.destinations.length === 0 &&
        one.ports.some(({ from, to }) => from <= port && port <= to),
    );
  const lines = (await listLocalServers(commands))
    .filter(({ protocol, port }) => !isDecided(protocol, port))
    .map(({ protocol, port }) => `${protocol}/${port}\n`);
  await directory.writeOnce(KEPT_PORTS_FILE, [...new Set(lines)].sort().join(''));
}

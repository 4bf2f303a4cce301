import { isIPv6 } from 'node:net';
import type { CommandRunner } from './command-runner.js';
import { runSs } from './ss.js';

interface IncomingConnections {
  readonly ports: readonly number[];
  /** The local addresses. Empty means all. */
  readonly addresses: readonly string[];
  readonly sparedPeers: readonly string[];
}

/** Resets the TCP connections that others have opened to this host. */
export async function closeIncomingConnections(
  runner: CommandRunner,
  { ports, addresses, sparedPeers }: IncomingConnections,
): Promise<void> {
  const anyOf = (terms: readonly string[]): string => `( ${terms.join(' or ')} )`;
  const quote = (address: string): string => (isIPv6(address) ? `[${address}]` : address);
  const filter = [
    anyOf(ports.map((port) => `sport = :${port}`)),
    ...(addresses.length === 0 ? [] : [anyOf(addresses.map((address) => `src ${quote(address)}`))]),
    ...sparedPeers.map((address) => `not dst ${quote(address)}`),
  ];
  await runSs(runner, '--kill', [filter.join(' and ')]);
}

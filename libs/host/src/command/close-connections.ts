import { isIPv6 } from 'node:net';
import type { CommandRunner } from './command-runner.js';

interface IncomingConnections {
  readonly ports: readonly number[];
  /** The local addresses. Empty means all. */
  readonly addresses: readonly string[];
  readonly sparedPeers: readonly string[];
}

/** Resets the TCP connections that others have opened to this host. Needs CONFIG_INET_DIAG_DESTROY. */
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
  const args = ['--tcp', '--numeric', '--kill', 'state', 'established', filter.join(' and ')];
  await runner.run({ program: 'ss', args });
}

import type { CommandRunner } from './command-runner.js';

/** Reads a number from a line of `ss --info`, which leaves out the fields that are zero. */
export const readField = (line: string, name: string): number =>
  Number(new RegExp(`\\b${name}:(\\d+)`).exec(line)?.[1] ?? 0);

/**
 * Lists or resets the established TCP connections that match a filter of ss(8). Returns a line for each, which begins
 * with the unread bytes, the unsent bytes, the local end and the peer. A reset needs CONFIG_INET_DIAG_DESTROY.
 */
export async function runSs(
  runner: CommandRunner,
  action: '--info' | '--kill',
  filter: readonly string[],
): Promise<string> {
  const args = ['--tcp', '--numeric', '--oneline', '--no-header', action, 'state', 'established', ...filter];
  return (await runner.run({ program: 'ss', args })).stdout.trim();
}

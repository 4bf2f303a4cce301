import type { CommandRunner } from '../command/command-runner.js';
import { readField } from './socket-fields.js';

/**
 * Returns the peers that have sent nothing for `silenceMs`, from the output of `ss --tcp --numeric --info --oneline
 * --no-header state established`. A peer with unread data is left out, because it is waiting for this host.
 */
export function findSilentPeers(listing: string, silenceMs: number): string[] {
  return listing.split('\n').flatMap((line) => {
    const [unreadBytes, , , peer] = line.trim().split(/\s+/);
    return peer !== undefined && unreadBytes === '0' && readField(line, 'lastrcv') >= silenceMs ? [peer] : [];
  });
}

/** Resets the silent TCP connections to a local port, and returns their peers. Needs CONFIG_INET_DIAG_DESTROY. */
export async function closeSilentConnections(
  runner: CommandRunner,
  port: number,
  silenceMs: number,
): Promise<string[]> {
  const runSs = async (option: string, ...filter: string[]): Promise<string> => {
    const args = [
      '--tcp',
      '--numeric',
      '--oneline',
      '--no-header',
      option,
      'state',
      'established',
      'sport',
      `:${port}`,
    ];
    return (await runner.run({ program: 'ss', args: [...args, ...filter] })).stdout;
  };
  const closed: string[] = [];
  for (const peer of findSilentPeers(await runSs('--info'), silenceMs)) {
    if ((await runSs('--kill', 'dst', peer)).trim() !== '') closed.push(peer);
  }
  return closed;
}

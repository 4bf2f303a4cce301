import type { CommandRunner } from '../command/command-runner.js';
import { readField, runSs } from '../command/ss.js';

/**
 * Returns the peers in a listing of `runSs` that have sent nothing for `silenceMs`. A peer with unread data is left
 * out, because it is waiting for this host.
 */
export function findSilentPeers(listing: string, silenceMs: number): string[] {
  return listing.split('\n').flatMap((line) => {
    const [unreadBytes, , , peer] = line.trim().split(/\s+/);
    return peer !== undefined && unreadBytes === '0' && readField(line, 'lastrcv') >= silenceMs ? [peer] : [];
  });
}

/** Resets the silent TCP connections to a local port, and returns their peers. */
export async function closeSilentConnections(
  runner: CommandRunner,
  port: number,
  silenceMs: number,
): Promise<string[]> {
  const ofPort = ['sport', `:${port}`];
  const closed: string[] = [];
  for (const peer of findSilentPeers(await runSs(runner, '--info', ofPort), silenceMs)) {
    if ((await runSs(runner, '--kill', [...ofPort, 'dst', peer])) !== '') closed.push(peer);
  }
  return closed;
}

import type { CommandRunner } from '../command/command-runner.js';
import { readField, runSs } from '../command/ss.js';

/** After this many retransmissions in a row, TCP waits most of a second for the next, and twice as long each time. */
const STALLED_BACKOFF = 2;
/** A server that is only slow still acknowledges the mount checks, which come every few seconds. */
const STALLED_SILENCE_MS = 10_000;

/** `backoff` also grows while a busy server accepts no more data. Only a lost packet leaves `unacked` above zero. */
const isRetransmitting = (line: string): boolean =>
  readField(line, 'backoff') >= STALLED_BACKOFF && readField(line, 'unacked') > 0;

/** Finds the connections in the output of `ss --info` whose peer is silent, and returns their local `ADDRESS:PORT`. */
export const findStalledEnds = (listing: string): string[] =>
  listing
    .split('\n')
    .filter((line) => isRetransmitting(line) || readField(line, 'lastack') >= STALLED_SILENCE_MS)
    .flatMap((line) => line.trim().split(/\s+/)[2] ?? []);

/**
 * Resets the stalled TCP connections to a peer, given as `ADDRESS:PORT`, and returns whether there was one.
 *
 * Each is named by its local port, so that a connection which has replaced it in the meantime stays. If an NFS client
 * loses a connection while the server handles one of its requests, all its requests wait for 15 seconds.
 */
export async function resetStalledConnections(runner: CommandRunner, peer: string): Promise<boolean> {
  let hasReset = false;
  for (const end of findStalledEnds(await runSs(runner, '--info', ['dst', peer]))) {
    if ((await runSs(runner, '--kill', ['dst', peer, 'src', end])) !== '') hasReset = true;
  }
  return hasReset;
}

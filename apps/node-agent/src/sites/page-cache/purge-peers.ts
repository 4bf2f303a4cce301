import { Agent } from 'node:https';
import { PAGE_PURGES_PATH, type PagePurge, pagePurgesAnswer, type PurgePeer } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { AgentRefused, askAgent } from '../../identity/ask-agent.js';
import type { Membership } from '../../identity/identity.js';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';

/** How long a node keeps a question open while it has no new purge. The answer shows that the connection works. */
export const HOLD_MS = 1000;
const ANSWER_MS = HOLD_MS + 1500;
const ANSWER_BYTES = 512 * 1024;
/** Short, so that a node that was cut off has caught up before the directors' checks send it visitors again. */
const RETRY_MS = 250;
/** A peer that refuses the question has an older agent, or has left the cluster. */
const RETRY_AFTER_REFUSAL_MS = 10_000;

export interface PurgePeersOptions {
  readonly member: () => Membership | null;
  readonly onPurges: (purges: readonly PagePurge[]) => void;
  readonly clock: Clock;
  readonly log: Pick<Log, 'warn'>;
}

/** Keeps one question open at each of some other app servers, and so learns of their purges at once. */
export class PurgePeers {
  /** Ends the questions to a peer, by the peer as JSON. */
  private readonly following = new Map<string, AbortController>();

  constructor(private readonly options: PurgePeersOptions) {}

  setPeers(peers: readonly PurgePeer[]): void {
    const wanted = new Map(peers.map((peer) => [JSON.stringify(peer), peer]));
    for (const [key, end] of this.following) {
      if (wanted.delete(key)) continue;
      end.abort();
      this.following.delete(key);
    }
    for (const [key, peer] of wanted) {
      const end = new AbortController();
      this.following.set(key, end);
      void this.followPeer(peer, end.signal);
    }
  }

  private async followPeer({ machineId, addresses, port }: PurgePeer, end: AbortSignal): Promise<void> {
    const { onPurges, clock, log } = this.options;
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    end.addEventListener('abort', () => agent.destroy());
    let [cursor, failures, addressIndex] = ['', 0, 0];
    while (!end.aborted) {
      const target = { machineId, port, address: addresses[addressIndex % addresses.length] ?? '' };
      try {
        const member = this.options.member();
        if (member === null) return;
        const options = { agent, maxBytes: ANSWER_BYTES };
        const text = await askAgent(member, target, PAGE_PURGES_PATH, ANSWER_MS, { cursor }, options);
        const answer = pagePurgesAnswer.parse(JSON.parse(text));
        onPurges(answer.purges);
        [cursor, failures] = [answer.cursor, 0];
      } catch (error) {
        failures += 1;
        // The address that has worked gets a second attempt, because the peer's agent may only be restarting.
        if (failures > 1) addressIndex += 1;
        if (failures === 2 * addresses.length)
          log.warn('cannot learn of the purges on another app server', { machineId, error: messageOf(error) });
        await clock.sleep(error instanceof AgentRefused ? RETRY_AFTER_REFUSAL_MS : RETRY_MS, end);
      }
    }
  }
}

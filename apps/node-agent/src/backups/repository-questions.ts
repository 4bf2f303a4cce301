import { once } from 'node:events';
import type { Clock } from '../shared/clock.js';
import { withTimeLimit } from '../shared/time-limit.js';
import { RestoreRefused } from './extraction/snapshot-entries.js';

/** The agent runs four commands at a time. One may be a restore, and one must stay free for its configuration. */
const AT_ONCE = 2;
/** A little less than the manager waits. */
const PATIENCE_MS = 50_000;

/** Keeps users who list and browse backups from blocking the agent, even if the destination hangs. */
export class RepositoryQuestions {
  private running = 0;

  constructor(private readonly clock: Clock) {}

  /** A slow `read` goes on after the refusal, and fills the caches for the next attempt. */
  async answer<T>(read: () => Promise<T>): Promise<T> {
    if (this.running === AT_ONCE)
      throw new RestoreRefused('node-busy', 'Earlier requests are still reading the backups. Try again shortly.');
    this.running += 1;
    const reading = read().finally(() => (this.running -= 1));
    return withTimeLimit(this.clock, PATIENCE_MS, 'Reading', (signal) => Promise.race([reading, refuseAfter(signal)]));
  }
}

async function refuseAfter(signal: AbortSignal): Promise<never> {
  await once(signal, 'abort');
  throw new RestoreRefused(
    'command-timeout',
    'The backup destination is slow or unreachable. Try again in a few minutes.',
  );
}

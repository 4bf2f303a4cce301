import { once } from 'node:events';
import { Slots } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import { withTimeLimit } from '../shared/time-limit.js';
import { RestoreRefused } from './extraction/snapshot-entries.js';

/** Each question starts restic, which loads the index of the whole repository. */
const AT_ONCE = 2;
/** A little less than the manager waits. */
const PATIENCE_MS = 50_000;

/** Keeps users who list and browse backups from overloading the node, even if the destination hangs. */
export class RepositoryQuestions {
  private readonly slots = new Slots(AT_ONCE);

  constructor(private readonly clock: Clock) {}

  /** A slow `read` goes on after the refusal, and fills the caches for the next attempt. */
  answer<T>(read: () => Promise<T>): Promise<T> {
    return withTimeLimit(this.clock, PATIENCE_MS, 'Reading', (signal) => {
      const late = refuseAfter(signal);
      return Promise.race([this.slots.use(() => (signal.aborted ? late : read())), late]);
    });
  }
}

async function refuseAfter(signal: AbortSignal): Promise<never> {
  await once(signal, 'abort');
  throw new RestoreRefused(
    'command-timeout',
    'The backup destination is slow or unreachable. Try again in a few minutes.',
  );
}

import { setTimeout as sleep } from 'node:timers/promises';
import { DomainError } from '#libs/errors';

const POLL_MS = 500;
const LIMIT_MS = 300_000;

/** Asks until nothing is in the way any more. `note` hears each new obstacle, and the last one is the error. */
export async function until(
  obstacle: () => Promise<string | null>,
  signal: AbortSignal,
  note: (text: string) => void = () => undefined,
): Promise<void> {
  const endMs = performance.now() + LIMIT_MS;
  for (let last = ''; ;) {
    signal.throwIfAborted();
    const reason = await obstacle();
    if (reason === null) return;
    // A reason that only counts seconds is no news.
    const news = reason.replace(/\d+/g, '#');
    if (news !== last) note(reason);
    last = news;
    if (performance.now() > endMs) throw new DomainError('command-timeout', reason);
    await sleep(POLL_MS);
  }
}

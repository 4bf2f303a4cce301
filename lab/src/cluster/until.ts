import { DomainError } from '#libs/errors';
import { poll } from '#libs/testing';

const UNTIL_POLL_MS = 500;
const UNTIL_LIMIT_MS = 300_000;

/** Reports progress within a step. */
export type Note = (text: string) => void;

/**
 * Polls until `obstacle` returns null. Until then, `obstacle` returns what is still being waited for. Each new text is
 * passed to `note`, and the last text becomes the message of a timeout.
 */
export async function until(obstacle: () => Promise<string | null>, signal?: AbortSignal, note?: Note): Promise<void> {
  let last = '';
  // Ignore numbers, so that a text in which only a count of seconds changes is not reported again.
  const withoutNumbers = (text: string): string => text.replace(/\d+/g, '#');
  const isClear = async (): Promise<boolean> => {
    const reason = await obstacle();
    if (reason === null) return true;
    if (withoutNumbers(reason) !== withoutNumbers(last)) note?.(reason);
    last = reason;
    return false;
  };
  const outcome = await poll(isClear, { limitMs: UNTIL_LIMIT_MS, everyMs: UNTIL_POLL_MS, signal });
  if (outcome === null) throw new DomainError('command-timeout', last);
}

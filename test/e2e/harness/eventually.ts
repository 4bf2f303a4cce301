import { poll } from '#libs/testing';

/** The minimum timeout. Timeouts are only meant to catch hangs, so they must be long enough for a busy host. */
const LEAST_LIMIT_MS = 45_000;

/** Each probe is a request, so a long wait polls less often and leaves the CPU to the other workers. */
const everyMs = (elapsedMs: number): number => Math.min(Math.max(50, elapsedMs / 8), 250);

/** Polls until `probe` returns true, and returns the elapsed milliseconds. */
export async function eventually(what: string, limitMs: number, probe: () => Promise<boolean>): Promise<number> {
  const enforcedMs = Math.max(limitMs, LEAST_LIMIT_MS);
  const found = await poll(probe, { limitMs: enforcedMs, everyMs });
  if (found === null) throw new Error(`${what}: not within ${enforcedMs} ms`);
  return found.ms;
}

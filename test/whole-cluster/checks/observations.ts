/** Judges what the clients have recorded. */
import type { ArpReply, Attempt, ClientKind, Period } from '../clients/attempt.js';

/** A writer role never moves to another node and back this quickly. */
const ALTERNATION_MS = 2500;

export const overlaps = (attempt: Attempt, { fromMs, toMs }: Period): boolean =>
  attempt.toMs >= fromMs && attempt.fromMs <= toMs;

/** Returns the longest time within the period in which no attempt of this kind succeeded. */
export function measureGapMs(attempts: readonly Attempt[], kind: ClientKind, { fromMs, toMs }: Period): number {
  const successes = attempts
    .filter(
      (attempt) => attempt.kind === kind && attempt.failure === null && attempt.toMs >= fromMs && attempt.toMs <= toMs,
    )
    .map((attempt) => attempt.toMs)
    .sort((one, other) => one - other);
  const ends = [...successes, toMs];
  return Math.max(...ends.map((endMs, index) => endMs - (ends[index - 1] ?? fromMs)));
}

export const listFailures = (attempts: readonly Attempt[], kind: ClientKind, period: Period): Attempt[] =>
  attempts.filter((attempt) => attempt.kind === kind && attempt.failure !== null && overlaps(attempt, period));

/** An SMS that waits in the queue has not been served yet, so its attempt lasts until it reaches the provider. */
export const extendToDelivery = (attempts: readonly Attempt[], deliveredAtMs: ReadonlyMap<string, number>): Attempt[] =>
  attempts.map((attempt) => {
    const toMs = deliveredAtMs.get(attempt.key) ?? 0;
    return attempt.failure === null && toMs > attempt.toMs ? { ...attempt, toMs } : attempt;
  });

/** Reports each address for which two nodes replied in turn. */
export function findTwoWriters(replies: readonly ArpReply[]): string[] {
  const violations = new Map<string, string>();
  /** For each address, the last reply, and the last reply of another node before it. */
  const seen = new Map<string, { readonly last: ArpReply; readonly former: ArpReply | undefined }>();
  for (const reply of replies) {
    const { address, mac, atMs } = reply;
    const { last, former } = seen.get(address) ?? {};
    const isOtherNode = last !== undefined && last.mac !== mac;
    if (isOtherNode && former?.mac === mac && atMs - former.atMs <= ALTERNATION_MS) {
      violations.set(address, `${mac} and ${last.mac} both had ${address} at ${new Date(atMs).toISOString()}.`);
    }
    seen.set(address, { last: reply, former: isOtherNode ? last : former });
  }
  return [...violations.values()];
}

/** Compares the acknowledged keys with those that the cluster has now. Keys that were never acknowledged may be there. */
export function compareStored(
  acknowledged: readonly string[],
  stored: readonly string[],
): { readonly lost: string[]; readonly doubled: string[] } {
  const counts = new Map<string, number>();
  for (const key of stored) counts.set(key, (counts.get(key) ?? 0) + 1);
  return {
    lost: acknowledged.filter((key) => !counts.has(key)),
    doubled: [...counts].filter(([, count]) => count > 1).map(([key]) => key),
  };
}

import type { LoneGround } from '#libs/contracts';
import { ClusterState } from '../state/cluster-state.js';
import { PREFIX } from '../state/versioned-value.js';
import { type Era, ERA_KEY, eraIn } from '../state/era.js';
import type { Entry, LeaseStore } from '../ports.js';

interface EraStart {
  readonly ground: LoneGround;
  readonly otherIds: readonly string[];
  /** When the arbiter was created, by the wall clock. */
  readonly foundedMs: number;
  readonly nowMs: number;
}

/**
 * How far the epochs jump when a voter continues alone. After an admin's confirmation the jump is larger, because the
 * voter may have missed a whole period in which another voter ran alone.
 */
const LEAPS: Readonly<Record<LoneGround, number>> = {
  'casting-vote': 1000,
  fence: 1000,
  'tie-breaker': 1000,
  confirmation: 100_000,
};

/**
 * Makes the first writes of a voter that continues alone, and returns the new epoch offset. The offset is raised past
 * any epoch that the voter may have missed: by a fixed amount, plus one for each second since the last raise that the
 * voter knows of. The leases of nodes known to be off are revoked, so that nobody waits for them to expire.
 */
export async function beginEra(
  store: Pick<LeaseStore, 'read' | 'commit' | 'revoke'>,
  { ground, otherIds, foundedMs, nowMs }: EraStart,
): Promise<number> {
  const entries = await store.read(PREFIX);
  const last = eraIn(entries) ?? { offset: 0, atMs: foundedMs };
  const seconds = Math.ceil(Math.max(0, nowMs - last.atMs) / 1000);
  const era: Era = { offset: last.offset + LEAPS[ground] + seconds, atMs: nowMs };
  await store.commit([], [{ key: ERA_KEY, value: JSON.stringify(era) }]);
  const clusterState = new ClusterState(entries);
  const offIds = ground === 'casting-vote' ? [] : otherIds;
  for (const leaseId of offIds.flatMap((machineId) => clusterState.leasesOf(machineId))) await store.revoke(leaseId);
  return era.offset;
}

/** The offset for an arbiter that replaces a lost one, whose last epochs nobody may have seen. */
export const offsetAfterLoss = (highestKnownEpoch: number, lostArbiterAgeMs: number): number =>
  highestKnownEpoch + LEAPS.confirmation + Math.ceil(Math.max(0, lostArbiterAgeMs) / 1000);

/** Reads from an arbiter that replaces a lost one. Its first era is written before any role can be won without it. */
export async function readWithFirstEra(
  store: Pick<LeaseStore, 'read' | 'commit'>,
  prefix: string,
  first: Era,
): Promise<readonly Entry[]> {
  const entries = await store.read(prefix);
  if (!ERA_KEY.startsWith(prefix) || eraIn(entries) !== undefined) return entries;
  await store.commit([{ key: ERA_KEY, createRevision: 0 }], [{ key: ERA_KEY, value: JSON.stringify(first) }]);
  return store.read(prefix);
}

/**
 * Reads the current epoch offset. If two voters have each continued alone, the voter with the lower offset discards its
 * data and joins the other voter.
 */
export async function readOffset(store: LeaseStore): Promise<number> {
  return eraIn(await store.read(ERA_KEY))?.offset ?? 0;
}

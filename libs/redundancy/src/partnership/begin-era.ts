import type { LoneGround } from '#libs/contracts';
import { Board } from '../board/board.js';
import { PREFIX } from '../board/cell.js';
import { type Era, ERA_KEY, eraIn } from '../board/era.js';
import type { LeaseStore } from '../ports.js';

interface Parting {
  readonly ground: LoneGround;
  readonly otherIds: readonly string[];
  /** By the wall clock. */
  readonly foundedMs: number;
  readonly nowMs: number;
}

/** A voter that an admin has named may have missed a whole era of the other one. */
const LEAPS: Readonly<Record<LoneGround, number>> = { 'casting-vote': 1000, fence: 1000, confirmation: 100_000 };

/**
 * The first writes of a voter that goes on alone; answers the new offset. Epochs leap over all that it may have missed,
 * by one more for each second since the last era that it knows. Machines that are off need not be waited for.
 */
export async function beginEra(
  store: Pick<LeaseStore, 'read' | 'commit' | 'revoke'>,
  { ground, otherIds, foundedMs, nowMs }: Parting,
): Promise<number> {
  const entries = await store.read(PREFIX);
  const last = eraIn(entries) ?? { offset: 0, atMs: foundedMs };
  const seconds = Math.ceil(Math.max(0, nowMs - last.atMs) / 1000);
  const era: Era = { offset: last.offset + LEAPS[ground] + seconds, atMs: nowMs };
  await store.commit([], [{ key: ERA_KEY, value: JSON.stringify(era) }]);
  const board = new Board(entries);
  const offIds = ground === 'casting-vote' ? [] : otherIds;
  for (const leaseId of offIds.flatMap((machineId) => board.leasesOf(machineId))) await store.revoke(leaseId);
  return era.offset;
}

/** Of two voters that have each gone on alone, the one with the lower offset gives way. */
export async function readOffset(store: LeaseStore): Promise<number> {
  return eraIn(await store.read(ERA_KEY))?.offset ?? 0;
}

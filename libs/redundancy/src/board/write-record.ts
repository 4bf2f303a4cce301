import type { LeaseStore } from '../ports.js';
import { Board } from './board.js';
import { PREFIX } from './cell.js';

/** The seat changes for other reasons, too, and an earlier record may still land. */
const ATTEMPTS = 5;

/** Leaves a record for the successors, in one step with the proof that the term lasts. */
export async function writeRecord(
  store: LeaseStore,
  { seatId, roleId, epoch }: { readonly seatId: string; readonly roleId: string; readonly epoch: number },
  record: string,
): Promise<void> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const board = new Board(await store.read(PREFIX));
    const isHeld = board.seat(seatId)?.holds.some((hold) => hold.roleId === roleId) ?? false;
    if (!isHeld || board.winOf(roleId)?.epoch !== epoch) throw new Error('This machine no longer holds the role.');
    const cell = board.cell('record', roleId);
    const conditions = [...board.cell('seat', seatId).unchanged(), ...cell.unchanged()];
    if ((await store.commit(conditions, cell.replace(record))) !== null) return;
  }
  throw new Error('The arbiter was too busy to take the record of the role.');
}

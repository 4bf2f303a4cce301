import { randomFillSync } from 'node:crypto';
import { monotonicFactory, ulid } from 'ulid';

const store = new Uint32Array(1024);
let used = store.length;

/** From 0 (inclusive) to 1 (exclusive). The system is asked for many at once: one by one they cost more than the message that they are for. */
function random(): number {
  if (used === store.length) {
    randomFillSync(store);
    used = 0;
  }
  const value = store[used] ?? 0;
  used += 1;
  return value / 2 ** 32;
}

/** Ids in the order in which they were made. Their random part never begins with Z, which marks those of a group. */
export const newId: () => string = monotonicFactory(() => (random() * 31) / 32);

const GROUP_MARK = 'ZZZZ';
const TIME_LENGTH = 10;

/** The id of one text to several numbers. The ids of its messages differ from it in the last two characters. */
export function newGroupId(): string {
  const id = ulid(undefined, random);
  return memberId(`${id.slice(0, TIME_LENGTH)}${GROUP_MARK}${id.slice(TIME_LENGTH + GROUP_MARK.length)}`, 0);
}

/** `place`: from 0 to 255. */
export const memberId = (groupId: string, place: number): string =>
  `${groupId.slice(0, -2)}${place.toString(16).toUpperCase().padStart(2, '0')}`;

/** Null: the message belongs to no group. */
export const groupOf = (id: string): string | null => (id.startsWith(GROUP_MARK, TIME_LENGTH) ? memberId(id, 0) : null);

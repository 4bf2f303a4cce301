import { LOGIN_SECONDS } from '../server/connection-budget.js';

/** A connection of a site's user, or one that has not logged in. */
export interface Session {
  readonly id: string;
  /** Null before the login. */
  readonly siteId: string | null;
  readonly user: string;
  /** For how long the agent has seen it in its login, its statement or its transaction. */
  readonly busySeconds: number;
  /** For how long it has run statements without a pause. Waiting for a lock or for the client does not count. */
  readonly workingSeconds: number;
  readonly memoryBytes: number;
  /** What it has written to files since the last check. */
  readonly writtenBytes: number;
}

export interface Supplies {
  readonly memoryBytes: number;
  readonly isDiskShort: boolean;
}

export interface Excess {
  readonly session: Session;
  readonly reason: string;
}

/** An open transaction keeps InnoDB from deleting old versions of rows, also those of other sites. */
const BUSY_MAX_HOURS = 12;
const [SLOW_SECONDS, SLOW_PER_SITE] = [60, 8];
/** A statement of the greatest size needs about this much. */
const MEMORY_MIN_BYTES = 2 ** 30;
const MEMORY_SHARE = 0.25;
/** A site that writes less between two checks is not what fills the disk. */
const HEAVY_WRITE_BYTES = 16 * 2 ** 20;

/** Chooses the connections to end, so that no site uses up what all sites of a server share. */
export function chooseExcess(sessions: readonly Session[], supplies: Supplies): Excess[] {
  const memoryBytes = Math.max(MEMORY_MIN_BYTES, MEMORY_SHARE * supplies.memoryBytes);
  const chosen = new Map<Session, string>();
  const choose = (some: readonly Session[], reason: string): void => {
    for (const session of some) chosen.set(session, reason);
  };
  for (const [siteId, own] of Map.groupBy(sessions, (session) => session.siteId ?? '')) {
    const busyFor = (seconds: number): Session[] => own.filter(({ busySeconds }) => busySeconds >= seconds);
    if (siteId === '') {
      choose(busyFor(LOGIN_SECONDS), `it had not logged in after ${LOGIN_SECONDS} seconds`);
      continue;
    }
    choose(busyFor(BUSY_MAX_HOURS * 3600), `its statement or transaction had lasted ${BUSY_MAX_HOURS} hours`);
    // The oldest have done the most work.
    const slow = own
      .filter(({ workingSeconds }) => workingSeconds >= SLOW_SECONDS)
      .sort((one, other) => other.workingSeconds - one.workingSeconds);
    choose(slow.slice(SLOW_PER_SITE), `its site had more than ${SLOW_PER_SITE} statements running for over a minute`);
    choose(selectLargest(own, 'memoryBytes', memoryBytes), 'its site used too much memory');
    if (supplies.isDiskShort) choose(selectLargest(own, 'writtenBytes', HEAVY_WRITE_BYTES), 'it was filling the disk');
  }
  return [...chosen].map(([session, reason]) => ({ session, reason }));
}

/** Selects as few sessions as possible, so that the others together stay within the limit. */
function selectLargest(sessions: readonly Session[], field: 'memoryBytes' | 'writtenBytes', limit: number): Session[] {
  let sum = 0;
  return sessions.toSorted((one, other) => one[field] - other[field]).filter((one) => (sum += one[field]) > limit);
}

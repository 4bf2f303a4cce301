import { isFresh, type Observation } from './freshness.js';
import { listHeldAddresses } from './seen-carriers.js';

/** During a failover, two directors can hold an address for a moment. */
const OVERLAP_MS = 5000;

interface Director {
  readonly name: string;
  readonly observation: Observation | null;
}

/** The period in which a director is known to have held a group of virtual IPs, by the manager's clock. */
interface Claim {
  readonly routerId: number;
  readonly fromMs: number;
  readonly untilMs: number;
}

function listClaims(observation: Observation | null, now: Date): Claim[] {
  if (!isFresh(observation, now)) return [];
  const { at, failover } = observation.report;
  const untilMs = observation.observedAt.getTime();
  return (failover?.groups ?? [])
    .filter(({ isCarried }) => isCarried)
    .map(({ routerId, since }) => ({ routerId, fromMs: untilMs - (Date.parse(at) - Date.parse(since)), untilMs }));
}

const overlaps = (one: Claim, other: Claim): boolean =>
  one.routerId === other.routerId &&
  Math.min(one.untilMs, other.untilMs) - Math.max(one.fromMs, other.fromMs) >= OVERLAP_MS;

/**
 * Whether the directors hold an address in common. An equal router id does not prove that, because two directors
 * can use it for different groups while a change is being applied.
 */
function shareAddress(one: Observation | null, other: Observation | null): boolean {
  if (one === null || other === null) return false;
  const held = new Set(listHeldAddresses(one));
  return listHeldAddresses(other).some((address) => held.has(address));
}

/** Returns the name of another director that keeps holding the same virtual IPs (split brain), or null. */
export function findRivalDirector(own: Observation | null, others: readonly Director[], now: Date): string | null {
  const ownClaims = listClaims(own, now);
  if (ownClaims.length === 0) return null;
  const isRival = ({ observation }: Director): boolean =>
    listClaims(observation, now).some((other) => ownClaims.some((claim) => overlaps(claim, other))) &&
    shareAddress(own, observation);
  return others.find(isRival)?.name ?? null;
}

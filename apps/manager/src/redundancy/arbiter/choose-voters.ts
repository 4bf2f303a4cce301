import { MOST_VOTERS, VOTERS_NEEDED } from '#libs/contracts';

/** A node that could be a voter. */
export interface Eligible {
  readonly machineId: string;
  readonly isWitness: boolean;
  readonly isCandidate: boolean;
  /** Whether the node's agent is reporting. */
  readonly isHeard: boolean;
  /** Whether the node reports that it votes with the majority. */
  readonly isVoting: boolean;
}

const rankOf = ({ isWitness, isCandidate }: Eligible): number => (isWitness ? 0 : isCandidate ? 1 : 2);
const byMerit = (one: Eligible, other: Eligible): number =>
  Number(other.isVoting) - Number(one.isVoting) ||
  Number(other.isHeard) - Number(one.isHeard) ||
  rankOf(one) - rankOf(other);

/**
 * Returns how many voters to choose now. The goal is five if that many nodes are witnesses or candidates, unless the
 * admin has named exactly three witnesses. The number changes by one at a time, and only if all that stay are voting.
 */
function countSeats(kept: readonly Eligible[], others: readonly Eligible[]): number {
  if (kept.length < VOTERS_NEEDED) return VOTERS_NEEDED;
  const newcomers = others.filter(({ isHeard }) => isHeard);
  const isPinned = [...kept, ...others].filter(({ isWitness }) => isWitness).length === VOTERS_NEEDED;
  // A node that is silent does not start the growth, and does not reverse it either.
  const counted = [...kept, ...(kept.length === MOST_VOTERS ? others : newcomers)];
  const isLarge = counted.filter(({ isWitness, isCandidate }) => isWitness || isCandidate).length >= MOST_VOTERS;
  if (isLarge && !isPinned) {
    const mayGrow = kept.every(({ isVoting }) => isVoting);
    return Math.min(MOST_VOTERS, kept.length + Number(mayGrow));
  }
  const mayShrink = kept.slice(0, -1).every(({ isVoting }) => isVoting);
  return Math.max(VOTERS_NEEDED, kept.length - Number(mayShrink));
}

/**
 * Chooses the voters. Current voters stay, even if they are down. Free places go first to witnesses, then to
 * candidates, then to any other node.
 *
 * A witness that is not yet a voter replaces a voter that is not a witness, but only while the other voters are
 * working. Witnesses come first in the result, so that they are contacted first and are offered etcd's leadership.
 */
export function chooseVoters<T extends Eligible>(presentIds: readonly string[], eligible: readonly T[]): T[] {
  const ranked = [...eligible].sort(byMerit);
  const kept = ranked.filter(({ machineId }) => presentIds.includes(machineId));
  const others = ranked.filter((one) => !kept.includes(one));
  const seats = countSeats(kept, others);
  const witness = others.find(({ isWitness, isHeard }) => isWitness && isHeard);
  const yielding = kept.filter(({ isWitness }) => !isWitness).at(-1);
  const staying = kept.filter((one) => one !== yielding);
  const isExchanged = witness !== undefined && kept.length === seats && staying.every(({ isVoting }) => isVoting);
  const chosen = (isExchanged ? [...staying, witness] : [...kept, ...others]).slice(0, seats);
  return eligible
    .filter((one) => chosen.includes(one))
    .sort((one, other) => Number(other.isWitness) - Number(one.isWitness));
}

import type { ObservedPool, PoolPolicy } from '#libs/contracts';
import type { PoolMemory } from './memory.js';
import { counted, healthyOf } from './texts.js';

/** The counts of a pool's eligible servers, which are those that are enabled and have a weight. */
export interface PoolCount {
  readonly total: number;
  readonly totalWeight: number;
  readonly healthy: number;
  readonly healthyWeight: number;
  /** The number of servers that the checks cannot reach. */
  readonly unreachable: number;
  /** The number of servers that have announced a shutdown, and how many of them the checks still reach. */
  readonly shuttingDown?: { readonly total: number; readonly reachable: number };
  /** The number of servers that are not healthy, but still serve cached pages. */
  readonly cached?: number;
  /** The number of usable sorry servers. */
  readonly sorry: number;
}

export interface PoolStateDecision {
  readonly state: ObservedPool['state'];
  readonly reason: string;
  readonly hasQuorum: boolean;
  readonly isAboveWatermark: boolean;
  /** Whether panic leaves out the servers that the checks cannot reach. */
  readonly skipsUnreachable: boolean;
  /** Whether panic leaves out the servers that are shutting down. It does unless no other server would be left. */
  readonly skipsShuttingDown: boolean;
  /** Whether panic uses only the servers that still serve cached pages. */
  readonly usesCachedPages: boolean;
}

type Before = Pick<PoolMemory, 'hasQuorum' | 'isAboveWatermark'> | null;

const shareOf = (count: PoolCount): number => (count.total === 0 ? 0 : (count.healthy / count.total) * 100);

/**
 * Whether the healthy weight reaches the quorum. The quorum is lost below `weight` − `hysteresis` and regained at
 * `weight` + `hysteresis` (keepalived.conf(5) `quorum`, `hysteresis`). Without a policy the quorum is 1. The upper
 * threshold is capped at the total weight of all servers, provided that they can reach the quorum at all.
 */
export function quorumReached(policy: PoolPolicy['quorum'], count: PoolCount, before: boolean | null): boolean {
  const { weight, hysteresis } = policy ?? { weight: 1, hysteresis: 0 };
  if (before === null) return count.healthyWeight >= weight;
  if (before) return count.healthyWeight >= Math.max(1, weight - hysteresis);
  return count.healthyWeight >= Math.max(weight, Math.min(weight + hysteresis, count.totalWeight));
}

/** Whether enough servers are healthy. The state is lost below `lowPercent` and regained at `highPercent`. */
export function aboveWatermark(policy: PoolPolicy['watermarks'], count: PoolCount, before: boolean | null): boolean {
  if (policy === null) return true;
  const { lowPercent, highPercent } = policy;
  return shareOf(count) >= (before === false ? Math.max(lowPercent, highPercent) : lowPercent);
}

/**
 * Decides which servers get traffic: the healthy servers, those with cached pages, the sorry servers, all servers
 * (panic), or none.
 */
export function decidePoolState(policy: PoolPolicy, count: PoolCount, before: Before): PoolStateDecision {
  const hasQuorum = quorumReached(policy.quorum, count, before?.hasQuorum ?? null);
  const isAboveWatermark = aboveWatermark(policy.watermarks, count, before?.isAboveWatermark ?? null);
  // Beside healthy servers, an unreachable one may only be overloaded. If none is reachable, a firewall may be
  // blocking only the checks.
  const skipsUnreachable = count.healthy === 0 && count.unreachable > 0 && count.unreachable < count.total;
  const shuttingDown = count.shuttingDown?.[skipsUnreachable ? 'reachable' : 'total'] ?? 0;
  const skipsShuttingDown = shuttingDown > 0 && shuttingDown < count.total - (skipsUnreachable ? count.unreachable : 0);
  const { cached = 0 } = count;
  const usesCachedPages = count.healthy === 0 && cached > 0;
  const decided = (state: ObservedPool['state'], reason: string): PoolStateDecision => ({
    state,
    reason,
    hasQuorum,
    isAboveWatermark,
    skipsUnreachable,
    skipsShuttingDown,
    usesCachedPages,
  });
  const counts = countText(policy, count);
  const isEnough = hasQuorum && isAboveWatermark;
  if (count.total === 0 && count.sorry === 0) {
    return decided('empty', 'No server gets traffic: every server is drained, disabled or has weight 0');
  }
  // This is a kind of panic, because managers and API clients of release 0.4 know no further state.
  if (usesCachedPages)
    return decided('panic', `Visitors get only cached pages, from ${counted(cached, 'server')}: ${counts}`);
  if (!isEnough && count.sorry > 0) {
    const what = count.total === 0 ? 'no server is enabled with a weight' : shortfall(policy, hasQuorum, counts);
    return decided(
      'sorry',
      `${counted(count.sorry, 'sorry server')} ${count.sorry === 1 ? 'answers' : 'answer'}: ${what}`,
    );
  }
  if (count.sorry === 0 && shareOf(count) < policy.panicPercent) {
    const below = `below the panic threshold of ${policy.panicPercent} %`;
    const who = skipsUnreachable ? 'Every enabled server that can be reached' : 'Every enabled server';
    const unless = skipsShuttingDown ? ', unless it is shutting down' : '';
    return decided('panic', `${who} keeps its weight${unless}: ${counts}, ${below}, and no sorry server is available`);
  }
  if (isEnough) return decided('serving', `The pool is serving: ${counts}`);
  if (count.healthy > 0) {
    return decided(
      'serving',
      `The healthy servers keep serving because no sorry server is available: ${shortfall(policy, hasQuorum, counts)}`,
    );
  }
  return decided('empty', `No server gets traffic: ${counts}, and the panic threshold is off`);
}

function countText({ quorum }: PoolPolicy, count: PoolCount): string {
  const servers = healthyOf(count.healthy, count.total);
  return quorum === null ? servers : `${servers} with weight ${count.healthyWeight}`;
}

function shortfall({ quorum, watermarks }: PoolPolicy, hasQuorum: boolean, counts: string): string {
  if (!hasQuorum && quorum === null) return counts;
  if (!hasQuorum && quorum !== null) {
    const margin = quorum.hysteresis === 0 ? '' : ` (hysteresis ${quorum.hysteresis})`;
    return `${counts}, short of the quorum of ${quorum.weight}${margin}`;
  }
  const { lowPercent, highPercent } = watermarks ?? { lowPercent: 0, highPercent: 0 };
  return `${counts}, and the pool stops below ${lowPercent} % and resumes at ${highPercent} %`;
}

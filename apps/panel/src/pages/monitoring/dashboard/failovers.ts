import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { describeMajority } from '../../../ui/majority.js';

const t = texts.dashboard;

export type FailoverStatus = Pick<Schemas['RedundancyStatusView'], 'resources' | 'voters' | 'hasQuorum'>;

/** What the loss of a node has done to something that still works. */
export interface FailoverNotice {
  readonly id: string;
  readonly name: string;
  readonly reason: string;
  readonly since: string | null;
}

/** Says what has moved because a node is down, and what has no spare left. `silentIds` are the nodes that are down. */
export function listFailoverNotices({ resources }: FailoverStatus, silentIds: ReadonlySet<string>): FailoverNotice[] {
  return resources.flatMap(({ id, name, state, active, standbys, lastFailover }) => {
    const isServed = state === 'protected' || state === 'unprotected';
    if (!isServed || active === null || !standbys.some(({ nodeId }) => silentIds.has(nodeId))) return [];
    if (state === 'protected' && lastFailover === null) return [];
    const place = lastFailover === null ? t.runsOn(active.name) : t.failedOver(lastFailover.from, active.name);
    const spares = standbys.flatMap((standby) => (standby.isReady ? standby.name : []));
    const spare = state === 'protected' ? t.spares(spares.join(', ')) : t.noSpare;
    return [{ id, name, reason: `${place} ${spare}`, since: lastFailover?.at ?? null }];
  });
}

/** A voter that is off for maintenance raises no alarm, but the majority is at risk all the same. */
export function listVoterNotices(status: FailoverStatus, silentIds: ReadonlySet<string>): FailoverNotice[] {
  if (!status.voters.some(({ nodeId }) => silentIds.has(nodeId))) return [];
  return [{ id: 'voters', name: texts.redundancy.group, reason: describeMajority(status), since: null }];
}

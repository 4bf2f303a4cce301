import type { ObservedState } from '../../../ui/shown-state.js';

/** The key of the text that the directors tile shows next to its figure. */
export type DirectorsWord = 'all' | 'one' | 'some' | 'resting' | 'onlyResting' | 'silent' | 'none';

export interface WatchedDirector {
  readonly spec: { readonly roles: readonly string[]; readonly maintenance: boolean };
  readonly status: { readonly state: ObservedState; readonly fresh: boolean };
}

export interface DirectorsSummary {
  /** The number of directors that could take over virtual IPs. */
  readonly ready: number;
  readonly all: number;
  readonly state: ObservedState;
  readonly word: DirectorsWord;
}

/**
 * Whether a director is balancing traffic. A director that reports counts as working, even if it failed to apply
 * something or a change is still pending.
 */
const isWorking = ({ status }: WatchedDirector): boolean =>
  status.fresh && (status.state === 'up' || status.state === 'degraded');

/**
 * Works out whether another director could take over. A director that has stopped reporting counts as unknown rather
 * than down, because the kernel keeps balancing without the agent.
 */
export function summarizeDirectors(nodes: readonly WatchedDirector[]): DirectorsSummary {
  const directors = nodes.filter(({ spec }) => spec.roles.includes('director'));
  const wanted = directors.filter(({ spec }) => !spec.maintenance);
  const ready = wanted.filter(isWorking).length;
  const now = (state: ObservedState, word: DirectorsWord): DirectorsSummary => {
    return { ready, all: directors.length, state, word };
  };
  if (directors.length === 0) return now('down', 'none');
  if (ready === 0) {
    // If all directors are in maintenance, they keep their virtual IPs, because no other director can accept them.
    const isStillBalancing = wanted.length === 0 && directors.some(isWorking);
    return isStillBalancing ? now('degraded', 'onlyResting') : now('unknown', 'silent');
  }
  if (directors.length === 1) return now('up', 'one');
  if (ready === directors.length) return now('up', 'all');
  return now('degraded', ready < wanted.length ? 'some' : 'resting');
}

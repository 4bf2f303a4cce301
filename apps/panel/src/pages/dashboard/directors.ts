import type { ObservedState } from '../../ui/shown-state.js';

/** What the tile says beside its figure; a key of the texts. */
export type DirectorsWord = 'all' | 'one' | 'some' | 'resting' | 'onlyResting' | 'silent' | 'none';

export interface WatchedDirector {
  readonly spec: { readonly roles: readonly string[]; readonly maintenance: boolean };
  readonly status: { readonly state: ObservedState; readonly fresh: boolean };
}

export interface DirectorsNow {
  /** Those that could take virtual IPs over. */
  readonly ready: number;
  readonly all: number;
  readonly state: ObservedState;
  readonly word: DirectorsWord;
}

/** It reports, so it balances: one thing that it could not apply, or a change on its way, does not stop it. */
const isWorking = ({ status }: WatchedDirector): boolean =>
  status.fresh && (status.state === 'up' || status.state === 'degraded');

/** Whether another director could take over. Silence is not known to be an outage: the kernel balances without an agent. */
export function directorsNow(nodes: readonly WatchedDirector[]): DirectorsNow {
  const directors = nodes.filter(({ spec }) => spec.roles.includes('director'));
  const wanted = directors.filter(({ spec }) => !spec.maintenance);
  const ready = wanted.filter(isWorking).length;
  const now = (state: ObservedState, word: DirectorsWord): DirectorsNow => {
    return { ready, all: directors.length, state, word };
  };
  if (directors.length === 0) return now('down', 'none');
  if (ready === 0) {
    // The last ones keep their virtual IPs in maintenance: there is nobody to give them to.
    const goesOn = wanted.length === 0 && directors.some(isWorking);
    return goesOn ? now('degraded', 'onlyResting') : now('unknown', 'silent');
  }
  if (directors.length === 1) return now('up', 'one');
  if (ready === directors.length) return now('up', 'all');
  return now('degraded', ready < wanted.length ? 'some' : 'resting');
}

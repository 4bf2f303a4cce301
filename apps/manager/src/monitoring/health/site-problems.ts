import { shownDomain } from '#libs/sites';
import { AVAILABILITY_STATES, type AvailabilityState } from '../../fleet/availability/availability.dto.js';
import type { JudgedSite } from '../../sites/core/site-availabilities.js';
import { SITE_CAUSES, type SiteCause } from '../../sites/core/site-availability.dto.js';
import { CAUSE_NOUNS } from '../../sites/core/site-availability.js';
import type { SiteProblemView } from './site-problem.dto.js';

const NAMED_SITES = 5;
export const PROBLEM_STATES = AVAILABILITY_STATES.filter((state) => state !== 'working' && state !== 'off');
/** In the singular and in the plural. */
const VERBS: Readonly<Record<AvailabilityState, readonly [string, string]>> = {
  down: ['is down', 'are down'],
  waiting: ['waits for a failover', 'wait for a failover'],
  unknown: ['has no recent report', 'have no recent report'],
  partial: ['works only partly', 'work only partly'],
  starting: ['is starting', 'are starting'],
  working: ['works', 'work'],
  off: ['is off', 'are off'],
};

export const verbFor = (state: AvailabilityState, count: number): string => VERBS[state][count === 1 ? 0 : 1];

export function groupSiteProblems(
  sites: readonly Pick<JudgedSite, 'id' | 'domain' | 'availability'>[],
): SiteProblemView[] {
  const groups = Map.groupBy(sites, ({ availability: { state, cause } }) => `${state} ${cause}`);
  return PROBLEM_STATES.flatMap((state) =>
    SITE_CAUSES.flatMap((cause) => {
      const group = groups.get(`${state} ${cause}`);
      if (group === undefined) return [];
      const named = group.slice(0, NAMED_SITES).map(({ id, domain }) => ({ id, title: shownDomain(domain) }));
      return { state, cause, count: group.length, text: describeSites(state, cause, group.length), sites: named };
    }),
  );
}

function describeSites(state: AvailabilityState, cause: SiteCause, count: number): string {
  const part = `${count === 1 ? 'its' : 'their'} ${CAUSE_NOUNS[cause]}`;
  if (state === 'waiting') return `${count} ${count === 1 ? 'waits' : 'wait'} for ${part}`;
  const clause = `${count} ${verbFor(state, count)}`;
  if (state === 'starting') return cause === 'servers' ? clause : `${clause} with ${part}`;
  return `${clause} ${state === 'unknown' ? 'on' : 'because of'} ${part}`;
}

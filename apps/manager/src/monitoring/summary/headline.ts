import {
  AVAILABILITY_STATES,
  type AvailabilityState,
  type ClientAvailabilityView,
  type SpareState,
} from '../../fleet/availability/availability.dto.js';
import { PROBLEM_STATES, verbFor } from '../health/site-problems.js';
import type { AvailabilityCountsView, HealthSummaryView, SummaryResourceView } from './summary.dto.js';

type Judged = Pick<ClientAvailabilityView, 'state' | 'spare'>;

/** The resources that have clients of their own. */
const TITLES: Partial<Record<SummaryResourceView['kind'], string>> = {
  'mail-service': 'mail',
  'dns-service': 'DNS',
  sms: 'SMS',
};

const findWorst = (all: readonly Pick<Judged, 'state'>[]): AvailabilityState =>
  AVAILABILITY_STATES.find((state) => all.some((one) => one.state === state)) ?? 'off';

export function countAvailability(all: readonly Judged[]): AvailabilityCountsView | null {
  if (all.length === 0) return null;
  const on = all.filter(({ state }) => state !== 'off');
  const countSpares = (spare: SpareState): number =>
    on.filter((one) => one.spare === spare && one.state !== 'starting').length;
  return {
    state: findWorst(all),
    total: on.length,
    working: on.filter(({ state }) => state === 'working').length,
    off: all.length - on.length,
    spareReady: countSpares('ready'),
    spareLost: countSpares('lost'),
    spareUnknown: countSpares('unknown'),
  };
}

function describeCounts({ working, total }: AvailabilityCountsView, noun: string): string {
  if (working === total)
    return total === 1 ? `1 ${noun} works` : `${total === 2 ? 'Both' : `All ${total}`} ${noun}s work`;
  return `${working} of ${total} ${noun}s ${verbFor('working', working)}`;
}

function describeServiceProblems(services: readonly Judged[], needsNoun: boolean): string[] {
  return PROBLEM_STATES.flatMap((state) => {
    const count = services.filter((one) => one.state === state).length;
    const noun = count === 1 ? ' service' : ' services';
    return count === 0 ? [] : `${count}${needsNoun ? noun : ''} ${verbFor(state, count)}`;
  });
}

/** Leads with the sites, or without sites with the virtual services, and adds whatever else fails its clients. */
export function writeHeadline(
  { sites, siteProblems, resources }: Pick<HealthSummaryView, 'sites' | 'siteProblems' | 'resources'>,
  services: readonly Judged[],
): Pick<HealthSummaryView, 'state' | 'headline'> {
  const others = resources.flatMap(({ kind, availability: { state } }) => {
    const title = TITLES[kind];
    return title === undefined ? [] : { state, text: `${title} ${verbFor(state, 1)}` };
  });
  const serviceCounts = countAvailability(services);
  const hasSites = sites !== null && sites.total > 0;
  const clauses: string[] = [];
  if (hasSites) {
    clauses.push(describeCounts(sites, 'site'), ...siteProblems.map(({ text }) => text));
    // The virtual services of sites fail together with the sites, which the headline has said already.
    if (siteProblems.every(({ cause }) => cause === 'database' || cause === 'files'))
      clauses.push(...describeServiceProblems(services, true));
  } else if (serviceCounts !== null && serviceCounts.total > 0) {
    clauses.push(describeCounts(serviceCounts, 'service'), ...describeServiceProblems(services, false));
  }
  clauses.push(...others.filter(({ state }) => !hasSites || state !== 'working').map(({ text }) => text));
  const text = clauses.join('; ') || 'No active sites or services';
  return {
    state: findWorst([...(sites === null ? [] : [sites]), ...services, ...others]),
    headline: text.charAt(0).toUpperCase() + text.slice(1),
  };
}

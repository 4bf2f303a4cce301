import type { ServedSite } from '#libs/contracts';
import type { WebPrograms } from '#libs/host';
import type { Failure } from '../machine-state/part.js';
import { describeMissingProgram, lacksPhp } from './php/php-versions.js';
import type { Serving } from './site-serving.js';
import type { Troubles } from './store-troubles.js';

export interface SiteProblems {
  readonly serving: Serving;
  readonly troubles: Troubles;
  readonly programs: WebPrograms;
  /** What is wrong with single sites, by their id. */
  readonly faults: ReadonlyMap<string, string>;
}

const findMissingProgram = (programs: WebPrograms, site: ServedSite): string | null =>
  site.state === 'active' ? describeMissingProgram(programs, site) : null;

/** Returns the most basic reason why a site is not served as it should be, or null. */
export function explainSiteFailure(site: ServedSite, problems: SiteProblems): string | null {
  const { id, user, store, state, php, usesApache = false } = site;
  const { serving, troubles, programs, faults } = problems;
  return (
    serving.withoutNginx ??
    faults.get(id) ??
    (state === 'suspended' ? null : (troubles.get(store) ?? serving.withoutStoreNginx.get(store))) ??
    serving.refused.get(user) ??
    findMissingProgram(programs, site) ??
    ((php || usesApache) && state === 'active' ? serving.withoutPhp : null)
  );
}

/** Returns why sites do not have their states yet, by their ids. `writing` has those whose writes have not ended. */
export function explainUnreachedStates(
  served: readonly ServedSite[],
  { outdated, withoutNginx }: Serving,
  writing: ReadonlyMap<string, string>,
): Map<string, string> {
  const problems = new Map(writing);
  for (const { id, user, state } of served) {
    // Without nginx, a stopped site has no visitors either.
    const refusal = withoutNginx === null || state === 'active' ? outdated.get(user) : undefined;
    if (refusal !== undefined) problems.set(id, refusal);
  }
  return problems;
}

/** Lists one failure for each missing program, and one for each site with a fault of its own. */
export function listSiteFailures(served: readonly ServedSite[], { programs, faults }: SiteProblems): Failure[] {
  const missing = new Map<string, ServedSite[]>();
  for (const site of served) {
    const message = findMissingProgram(programs, site);
    if (message !== null) missing.set(message, [...(missing.get(message) ?? []), site]);
  }
  const users = new Map(served.map(({ id, user }) => [id, user]));
  return [
    ...[...missing].map(([message, sites]) => ({
      subject: sites.some((site) => lacksPhp(programs, site)) ? 'PHP' : 'Apache',
      message,
      concerns: sites.map(({ id }) => id),
    })),
    ...[...faults].map(([id, message]) => ({ subject: `site ${users.get(id) ?? id}`, message, concerns: [id] })),
  ];
}

import { type MachineReport, type ObservedSite, type ServedSite, STATE_EXCEPTIONS_MAX } from '#libs/contracts';
import { oneLine } from '../shared/one-line.js';

/** With more sites than this, the report lists only those that are not being served normally. */
const ALL_ARE_LISTED = 20;
/** The same limit if the manager has not named the list, so that it cannot distinguish omitted from missing sites. */
const ALL_ARE_LISTED_WITHOUT_HASH = 500;
const DETAILS = {
  serving: 'is served',
  suspended: 'visitors see a page that says it is suspended',
  paused: 'only static files are served; PHP requests wait',
} as const;

/** Tracks the state of each site and when that state began. */
export class SiteReports {
  private known = new Map<string, ObservedSite>();
  private listed: readonly ObservedSite[] = [];
  private listHash: string | undefined;
  private states: Pick<MachineReport, 'siteStates'> = {};

  /** `failing` returns why a site is not served as it should be, or null. `listHash` is the manager's name for `served`. */
  observe(
    served: readonly ServedSite[],
    failing: (site: ServedSite) => string | null,
    now: Date,
    listHash?: string,
    findRemarks?: (site: ServedSite) => Pick<ObservedSite, 'warning' | 'rootFault'>,
  ): void {
    const next = new Map<string, ObservedSite>();
    for (const site of served) {
      const fault = site.awaitsRecovery === true ? 'its lost data has not been recovered yet' : failing(site);
      const calm = site.state === 'active' ? 'serving' : site.state;
      const state = fault === null ? calm : 'failed';
      const detail = oneLine(fault ?? DETAILS[calm], 300);
      const former = this.known.get(site.id);
      const since = former?.state === state ? former.since : now.toISOString();
      const { warning: found, rootFault } = findRemarks?.(site) ?? {};
      const warning = found === undefined ? undefined : oneLine(found, 300);
      const isSame =
        former?.state === state &&
        former.detail === detail &&
        former.warning === warning &&
        former.rootFault === rootFault;
      next.set(
        site.id,
        isSame
          ? former
          : {
              id: site.id,
              state,
              detail,
              since,
              ...(warning === undefined ? {} : { warning }),
              ...(rootFault && { rootFault }),
            },
      );
    }
    this.known = next;
    const all = [...next.values()];
    const limit = listHash === undefined ? ALL_ARE_LISTED_WITHOUT_HASH : ALL_ARE_LISTED;
    this.listHash = listHash;
    this.listed =
      all.length <= limit
        ? all
        : all.filter(({ state, warning, rootFault }) => state !== 'serving' || (warning ?? rootFault) !== undefined);
  }

  /** `problems` says why sites do not have the states of this revision, by their ids. */
  observeStates(revision: number, problems: ReadonlyMap<string, string>): void {
    const exceptions = [...problems].map(([id, message]) => ({ id, message: oneLine(message, 1000) }));
    this.states = exceptions.length > STATE_EXCEPTIONS_MAX ? {} : { siteStates: { revision, exceptions } };
  }

  /** Returns the site fields of the node's report. */
  report(): Pick<MachineReport, 'sites' | 'sitesOmitted' | 'sitesHash' | 'siteStates'> {
    const omitted = this.known.size - this.listed.length;
    const listed = { sites: [...this.listed], ...this.states };
    if (omitted === 0) return listed;
    return { ...listed, sitesOmitted: omitted, ...(this.listHash === undefined ? {} : { sitesHash: this.listHash }) };
  }
}

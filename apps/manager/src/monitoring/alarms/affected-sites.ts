import { Injectable } from '@nestjs/common';
import { shownDomain } from '#libs/sites';
import { Reports } from '../../fleet/node-reports/reports.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { AffectedSitesView } from '../../records/alarms/alarm.dto.js';
import type { AlarmCode } from '../../records/alarms/alarm.js';
import { type JudgedSite, SiteAvailabilities } from '../../sites/core/site-availabilities.js';

/** The alarms that say that their subject does not do its work. */
const CODES: ReadonlySet<string> = new Set<AlarmCode>([
  'node-state',
  'service-state',
  'store-state',
  'site-state',
  'database-service',
  'role-unserved',
]);
const NAMED_SITES = 10;
const ROUND_MS = 2000;
const ROUND_VALID_MS = 5 * ROUND_MS;
const ONE_RAISED = `SELECT code, subject_id AS "subjectId", cleared_at AS "clearedAt" FROM alarm
  WHERE cleared_at IS NULL AND code = ANY($1) LIMIT 1`;

interface KnownAlarm {
  readonly code: string;
  readonly subjectId: string;
  readonly clearedAt: Date | null;
}

type SiteFinder = (alarm: KnownAlarm) => AffectedSitesView | null;

interface Round {
  readonly atMs: number;
  readonly find: SiteFinder;
}

const mayAffectSites = ({ code, clearedAt }: KnownAlarm): boolean => clearedAt === null && CODES.has(code);

/**
 * Finds the sites that do not work because of an alarm's subject, as the dashboard judges them. Every open panel polls
 * the alarms, so while such an alarm is raised, the sites are judged once per round for all of them.
 */
@Injectable()
export class AffectedSites extends BackgroundLoop {
  private lastRound: Round | null = null;

  constructor(
    private readonly sites: SiteAvailabilities,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super(ROUND_MS, ROUND_MS, 'The sites that alarms affect could not be found');
  }

  async work(): Promise<void> {
    const atMs = this.clock.now().getTime();
    const raised = await rowsOf<KnownAlarm>(this.transactor.reader, ONE_RAISED, [[...CODES]]);
    this.lastRound = raised.length === 0 ? null : { atMs, find: await this.prepare(raised) };
    if (raised.length === 0) this.sleepUntilChanged(['alarm']);
  }

  /** Like `prepare`, but answers from the last round if that is recent. */
  async prepareRecent(alarms: readonly KnownAlarm[]): Promise<SiteFinder> {
    const round = this.lastRound;
    const isRecent = round !== null && Math.abs(this.clock.now().getTime() - round.atMs) < ROUND_VALID_MS;
    return isRecent ? round.find : this.prepare(alarms);
  }

  /** Judges the sites now if one of these alarms may affect them, and returns a function that needs no query. */
  async prepare(alarms: readonly KnownAlarm[]): Promise<SiteFinder> {
    const sites = alarms.some(mayAffectSites) ? await this.sites.readAll(await this.reports.readAll()) : [];
    const blames = sites.flatMap((site) => site.culpritIds.map((id) => ({ id, site })));
    const byCulprit = Map.groupBy(blames, ({ id }) => id);
    return (alarm) => {
      const found = mayAffectSites(alarm) ? byCulprit.get(alarm.subjectId) : undefined;
      return found === undefined ? null : toView(found.map(({ site }) => site));
    };
  }
}

function toView(all: readonly JudgedSite[]): AffectedSitesView {
  const sites = all.slice(0, NAMED_SITES).map(({ id, domain }) => ({ id, title: shownDomain(domain) }));
  const label = all.every(({ availability }) => availability.state === 'unknown') ? 'Possibly affected' : 'Affected';
  const more = all.length > sites.length ? ` and ${all.length - sites.length} more` : '';
  return { count: all.length, sites, text: `${label}: ${sites.map(({ title }) => title).join(', ')}${more}.` };
}

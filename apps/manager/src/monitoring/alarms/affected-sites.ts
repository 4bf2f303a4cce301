import { Injectable } from '@nestjs/common';
import { shownDomain } from '#libs/sites';
import { Reports } from '../../fleet/node-reports/reports.js';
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

interface KnownAlarm {
  readonly code: string;
  readonly subjectId: string;
  readonly clearedAt: Date | null;
}

const mayAffectSites = ({ code, clearedAt }: KnownAlarm): boolean => clearedAt === null && CODES.has(code);

/** Finds the sites that do not work because of an alarm's subject, as the dashboard judges them at this moment. */
@Injectable()
export class AffectedSites {
  constructor(
    private readonly sites: SiteAvailabilities,
    private readonly reports: Reports,
  ) {}

  /** Returns a function that answers for any of these alarms without a further query. */
  async prepare(alarms: readonly KnownAlarm[]): Promise<(alarm: KnownAlarm) => AffectedSitesView | null> {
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

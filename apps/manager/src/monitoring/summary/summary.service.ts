import { Injectable } from '@nestjs/common';
import { virtualAddressesOf } from '#libs/domain';
import { ServiceConditions } from '../../databases/status/service-conditions.js';
import { judgeVirtualService } from '../../fleet/availability/virtual-service-availability.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { CurrentObservations } from '../../fleet/observations/current-observations.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SiteAvailabilities } from '../../sites/core/site-availabilities.js';
import { groupSiteProblems } from '../health/site-problems.js';
import { countAvailability, writeHeadline } from './headline.js';
import { readSiteFigures, type SiteFigures } from './site-figures.js';
import { SummaryResources } from './summary-resources.js';
import type { HealthSummaryView, SummaryResourceView } from './summary.dto.js';

/** Certificates and backups change slowly, and cost more to count than everything else. */
const FIGURES_KEPT_MS = 30_000;

/** Every open dashboard polls the summary, so neither its queries nor its size grow with the number of sites. */
@Injectable()
export class HealthSummary {
  private kept: { readonly atMs: number; readonly siteCount: number; readonly figures: SiteFigures } | null = null;

  constructor(
    private readonly reports: Reports,
    private readonly current: CurrentObservations,
    private readonly observations: ObservationStore,
    private readonly sites: SiteAvailabilities,
    private readonly databases: ServiceConditions,
    private readonly resources: SummaryResources,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async read(): Promise<HealthSummaryView> {
    const nodes = await this.reports.readAll();
    const [sites, watched, { resources, fullestStore }] = await Promise.all([
      this.sites.readAll(nodes),
      this.current.everyService(),
      this.resources.read(nodes),
    ]);
    const services = watched.map(({ service, status }) =>
      judgeVirtualService(
        { isEnabled: service.isEnabled, addresses: virtualAddressesOf(service), status },
        this.observations,
      ),
    );
    const countKind = (kind: SummaryResourceView['kind']) =>
      countAvailability(resources.filter((one) => one.kind === kind).map(({ availability }) => availability));
    const figures = {
      sites: countAvailability(sites.map(({ availability }) => availability)),
      siteProblems: groupSiteProblems(sites),
      virtualServices: countAvailability(services),
      databaseServices: countKind('database-service'),
      stores: countKind('store'),
      resources,
      fullestStore,
      ...(await this.readFigures(sites.length)),
    };
    return { ...writeHeadline(figures, services), ...figures };
  }

  private async readFigures(siteCount: number): Promise<SiteFigures> {
    if (siteCount === 0) return { certificates: null, siteBackups: null };
    const now = this.clock.now();
    if (this.kept?.siteCount !== siteCount || Math.abs(now.getTime() - this.kept.atMs) >= FIGURES_KEPT_MS)
      this.kept = {
        atMs: now.getTime(),
        siteCount,
        figures: await readSiteFigures(this.transactor.reader, now, await this.databases.read()),
      };
    return this.kept.figures;
  }
}

import { Injectable } from '@nestjs/common';
import { HealthService } from '../health/health.service.js';
import { BackupFamilies } from './backup-families.js';
import { clusterFamilies } from './cluster-families.js';
import { ClusterSnapshots } from './cluster-snapshots.js';
import { DatabaseFamilies } from './database-families.js';
import { MailFamilies } from './mail-families.js';
import { ServingFamilies } from './serving-families.js';
import { renderFamilies } from './exposition.js';
import { healthFamilies } from './health-families.js';
import { HostingFamilies } from './hosting-families.js';
import { ManagerFamilies } from './manager-families.js';
import { RedundancyFamilies } from './redundancy-families.js';
import { SmsFamilies } from './sms-families.js';
import { ProcessMetrics } from './process-metrics.js';

/** Renders all metrics. Concurrent scrapes share one result. */
@Injectable()
export class MetricsPage {
  readonly contentType: string;
  private rendering: Promise<string> | undefined;

  constructor(
    private readonly snapshots: ClusterSnapshots,
    private readonly manager: ManagerFamilies,
    private readonly hosting: HostingFamilies,
    private readonly databases: DatabaseFamilies,
    private readonly backups: BackupFamilies,
    private readonly serving: ServingFamilies,
    private readonly mail: MailFamilies,
    private readonly sms: SmsFamilies,
    private readonly redundancy: RedundancyFamilies,
    private readonly health: HealthService,
    private readonly process: ProcessMetrics,
  ) {
    this.contentType = process.registry.contentType;
  }

  read(): Promise<string> {
    this.rendering ??= this.render().finally(() => (this.rendering = undefined));
    return this.rendering;
  }

  private async render(): Promise<string> {
    const families = [
      ...clusterFamilies(await this.snapshots.collectSnapshot()),
      ...(await this.hosting.read()),
      ...(await this.serving.read()),
      ...(await this.databases.read()),
      ...(await this.backups.read()),
      ...(await this.mail.read()),
      ...(await this.sms.read()),
      ...(await this.redundancy.read()),
      ...healthFamilies(await this.health.now()),
      ...(await this.manager.read()),
    ];
    return renderFamilies(families) + (await this.process.registry.metrics());
  }
}

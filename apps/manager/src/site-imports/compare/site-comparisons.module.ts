import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { SitesModule } from '../../sites/sites.module.js';
import { ComparisonNetwork } from './comparison-network.js';
import { SiteComparisonsController } from './site-comparisons.controller.js';
import { SiteComparisons } from './site-comparisons.service.js';

/** Compares a site with its old server before DNS is changed. */
@Module({
  imports: [ChangesModule, MachinesModule, SitesModule],
  controllers: [SiteComparisonsController],
  providers: [ComparisonNetwork, SiteComparisons],
})
export class SiteComparisonsModule {}

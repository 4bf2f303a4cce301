import { Module } from '@nestjs/common';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { LoadBalancingModule } from '../../load-balancing/services/load-balancing.module.js';
import { SitesModule } from '../sites.module.js';
import { SiteProofsController } from './site-proofs.controller.js';
import { SiteProofs } from './site-proofs.service.js';

/** Verifies that a site answers. */
@Module({
  imports: [LoadBalancingModule, MachinesModule, SitesModule],
  controllers: [SiteProofsController],
  providers: [SiteProofs],
})
export class SiteProofsModule {}

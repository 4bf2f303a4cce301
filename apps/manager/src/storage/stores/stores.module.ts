import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ChangesModule } from '../../changes/changes.module.js';
import { ConfigurationKinds } from '../../changes/kinds/configuration-kinds.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { ReportsModule } from '../../fleet/node-reports/reports.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { SiteMoveRepository } from '../model/site-move.repository.js';
import { StoreEntity } from '../model/store.entity.js';
import { StoreUsage } from './store-usage.js';
import { StoreUsers } from './store-users.js';
import { StoreViews } from './store-views.js';
import { storeKind } from './store.kind.js';
import { StoresService } from './stores.service.js';
import { UsageHistory } from './usage-history.js';
import { AvailabilityModule } from '../../fleet/availability/availability.module.js';

/** The stores, on which sites and other features build. */
@Module({
  imports: [
    AvailabilityModule,
    ChangesModule,
    MachinesModule,
    ObservationsModule,
    ReportsModule,
    TypeOrmModule.forFeature([StoreEntity]),
  ],
  providers: [SiteMoveRepository, StoresService, StoreUsage, StoreUsers, StoreViews, UsageHistory],
  exports: [SiteMoveRepository, StoresService, StoreUsage, StoreUsers, StoreViews, UsageHistory],
})
export class StoresModule {
  constructor(kinds: ConfigurationKinds, stores: StoresService) {
    kinds.register(storeKind(stores));
  }
}

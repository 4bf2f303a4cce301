import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../../changes/kinds/kind-api.js';
import { KindsModule } from '../../changes/kinds/kinds.module.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { ReportsModule } from '../../fleet/node-reports/reports.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { AddressProviderEntity, readAddressProviders } from './address-provider.entity.js';
import { addressProviderApi, AddressProviders } from './address-providers.service.js';
import { providerSteps, withProviderSections } from './provider-sections.js';
import { ProviderWatch } from './provider-watch.js';

@Module({
  imports: [
    AlarmsModule,
    KindsModule,
    MachineStatesModule,
    ReportsModule,
    TypeOrmModule.forFeature([AddressProviderEntity]),
  ],
  controllers: [kindController(addressProviderApi, AddressProviders)],
  providers: [AddressProviders, ProviderWatch],
})
export class AddressProvidersModule {
  constructor(view: ClusterViewReader) {
    view.contribute({ addressProviders: readAddressProviders });
    view.contributeDerived(withProviderSections);
    view.contributeSteps({ addressProviders: providerSteps });
  }
}

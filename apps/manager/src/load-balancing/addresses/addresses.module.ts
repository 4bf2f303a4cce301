import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { ChangesModule } from '../../changes/changes.module.js';
import { ConfigurationKinds } from '../../changes/kinds/configuration-kinds.js';
import { addressKind } from './address.kind.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { readNodeAddresses, readQuorumIp, readVirtualIps } from './read-addresses.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { MachinesModule } from '../../fleet/machines/machines.module.js';
import { AddressEntity } from './address.entity.js';
import { AddressesController } from './addresses.controller.js';
import { AddressesService } from './addresses.service.js';
import { CarriedAddresses } from './carried-addresses.js';

@Module({
  imports: [
    DatabaseModule,
    MachineStatesModule,
    ChangesModule,
    ClusterModule,
    MachinesModule,
    ObservationsModule,
    TypeOrmModule.forFeature([AddressEntity]),
  ],
  controllers: [AddressesController],
  providers: [AddressesService, CarriedAddresses],
  exports: [AddressesService],
})
export class AddressesModule {
  constructor(view: ClusterViewReader, kinds: ConfigurationKinds, addresses: AddressesService) {
    view.contribute({
      quorumIp: readQuorumIp,
      nodeAddresses: readNodeAddresses,
      virtualIps: readVirtualIps,
    });
    kinds.register(addressKind(addresses));
  }
}

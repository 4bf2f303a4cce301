import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../../changes/kinds/kind-api.js';
import { KindsModule } from '../../changes/kinds/kinds.module.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { AlarmsModule } from '../../records/alarms/alarms.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import { RoleSources } from '../../redundancy/sources/role-sources.js';
import { RoleSourcesModule } from '../../redundancy/sources/role-sources.module.js';
import { ProxyListDownloads } from './list-downloads.js';
import { PROXY_STEPS, readProxySections } from './proxy-sections.js';
import { TrustedProxies } from './trusted-proxies.service.js';
import { trustedProxyApi } from './trusted-proxy.dto.js';
import { TrustedProxyEntity } from '../model/trusted-proxy.js';

/** The CDNs and load balancers from which sites accept a visitor's address and scheme. */
@Module({
  imports: [
    AlarmsModule,
    DatabaseModule,
    KindsModule,
    MachineStatesModule,
    RoleSourcesModule,
    TypeOrmModule.forFeature([TrustedProxyEntity]),
  ],
  controllers: [kindController(trustedProxyApi, TrustedProxies)],
  providers: [ProxyListDownloads, TrustedProxies],
})
export class TrustedProxiesModule {
  constructor(view: ClusterViewReader, roles: RoleSources) {
    view.contributeSteps(PROXY_STEPS);
    view.contributeSections((tx, context) => readProxySections(tx, context, roles));
  }
}

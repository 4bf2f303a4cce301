import { Module } from '@nestjs/common';
import { ChangesModule } from '../../changes/changes.module.js';
import { ClusterModule } from '../../fleet/cluster/cluster.module.js';
import { MachineStatesModule } from '../../fleet/machine-documents/machine-states.module.js';
import { ReportsModule } from '../../fleet/node-reports/reports.module.js';
import { ObservationsModule } from '../../fleet/observations/observations.module.js';
import { DatabaseModule } from '../../platform/database/database.module.js';
import type { StoreEntity } from '../../storage/model/store.entity.js';
import { StoresModule } from '../../storage/stores/stores.module.js';
import { StoresService } from '../../storage/stores/stores.service.js';
import { ArbiterModule } from '../arbiter/arbiter.module.js';
import { type RoleDefinition, RoleSources } from '../sources/role-sources.js';
import { RoleSourcesModule } from '../sources/role-sources.module.js';
import { ReplicaPreflight } from './replica-preflight.js';
import { replicatedStores, ReplicaWatch } from './replica-watch.js';

/**
 * Defines the writer role of a replicated store. Its fallback is always manual, because every move of a store pauses
 * all sites on the store.
 */
function rolesOf({ name, replica }: StoreEntity): RoleDefinition[] {
  if (replica === null) return [];
  const { id, address, prefixLength, copies } = replica;
  return [
    {
      id,
      name: `store-${name}`,
      kind: 'store',
      groupId: id,
      priority: 0,
      minimumHoldSeconds: 0,
      addresses: [{ address, prefixLength }],
      services: [],
      isPreloaded: false,
      fallback: 'manual',
      stableSeconds: 0,
      candidates: copies.map(({ nodeId }, place) => ({ machineId: nodeId, rank: place === 0 ? 'regular' : 'standby' })),
    },
  ];
}

/** Stores that are replicated between two nodes, of which one serves at a time. */
@Module({
  imports: [
    DatabaseModule,
    ChangesModule,
    ClusterModule,
    MachineStatesModule,
    ObservationsModule,
    ReportsModule,
    StoresModule,
    RoleSourcesModule,
    ArbiterModule,
  ],
  providers: [ReplicaPreflight, ReplicaWatch],
})
export class StoreReplicasModule {
  constructor(sources: RoleSources, stores: StoresService, preflight: ReplicaPreflight) {
    sources.register(async (tx) => (await replicatedStores(tx)).flatMap(rolesOf));
    stores.useReplicaRule((tx, store, wanted) => preflight.next(tx, store, wanted));
  }
}

import { Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { kindController } from '../changes/kinds/kind-api.js';
import { ClusterModule } from '../fleet/cluster/cluster.module.js';
import { OutboxModule } from '../fleet/commands/outbox.module.js';
import { ClusterViewReader } from '../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatesModule } from '../fleet/machine-documents/machine-states.module.js';
import { Transactor } from '../platform/database/transactor.js';
import { RedisModule } from '../platform/redis/redis.module.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';
import { SecretsModule } from '../platform/secrets/secrets.module.js';
import { AlarmsModule } from '../records/alarms/alarms.module.js';
import { OperationsModule } from '../records/operations/operations.module.js';
import { ArbiterModule } from '../redundancy/arbiter/arbiter.module.js';
import { RoleSources } from '../redundancy/sources/role-sources.js';
import { RoleSourcesModule } from '../redundancy/sources/role-sources.module.js';
import { SiteSnapshots } from '../sites/documents/site-snapshots.js';
import { siteObjectsController } from '../sites/objects/site-objects.js';
import { SiteObjectsModule } from '../sites/objects/site-objects.module.js';
import { SitesModule } from '../sites/sites.module.js';
import { readDatabaseSections, readSiteServices } from './documents/database-sections.js';
import { DATABASE_STEPS } from './documents/database-steps.js';
import { SiteAccounts } from './documents/site-accounts.js';
import { DatabaseServiceEntity } from './model/database-service.entity.js';
import { DatabaseTransfersController } from './objects/database-transfers.controller.js';
import { DatabaseTransfers } from './objects/database-transfers.js';
import { DatabaseUsers } from './objects/database-users.service.js';
import { databaseApi, databaseUserApi } from './objects/database.dto.js';
import { Databases } from './objects/databases.service.js';
import { RemovedDatabasesController } from './objects/removed-databases.controller.js';
import { RemovedDatabases } from './objects/removed-databases.js';
import { databaseServiceApi } from './services/database-service.dto.js';
import { DatabaseServices } from './services/database-services.service.js';
import { readServiceRoles } from './services/service-roles.js';
import { SiteDumpsController } from './site-dumps/site-dumps.controller.js';
import { SiteDumps } from './site-dumps/site-dumps.service.js';
import { DatabaseMeasures } from './status/database-measures.js';
import { DatabaseWatch } from './status/database-watch.js';
import { ServiceConditions } from './status/service-conditions.js';
import { judgeSiteDatabases } from './status/site-databases.js';
import { SiteAvailabilities } from '../sites/core/site-availabilities.js';

/** MariaDB for sites: the database services, and the databases and users that sites own. */
@Module({
  imports: [
    SiteObjectsModule,
    SitesModule,
    ClusterModule,
    MachineStatesModule,
    OutboxModule,
    OperationsModule,
    AlarmsModule,
    ArbiterModule,
    RoleSourcesModule,
    TypeOrmModule.forFeature([DatabaseServiceEntity]),
    RedisModule,
    SecretsModule,
  ],
  controllers: [
    kindController(databaseServiceApi, DatabaseServices),
    siteObjectsController(databaseApi, Databases),
    siteObjectsController(databaseUserApi, DatabaseUsers),
    DatabaseTransfersController,
    SiteDumpsController,
    RemovedDatabasesController,
  ],
  providers: [
    DatabaseServices,
    Databases,
    DatabaseUsers,
    DatabaseTransfers,
    SiteDumps,
    RemovedDatabases,
    ServiceConditions,
    SiteAccounts,
    DatabaseMeasures,
    DatabaseWatch,
  ],
  exports: [DatabaseMeasures, Databases, DatabaseServices, DatabaseUsers, ServiceConditions],
})
export class SiteDatabasesModule {
  constructor(
    view: ClusterViewReader,
    snapshots: SiteSnapshots,
    roles: RoleSources,
    accounts: SiteAccounts,
    cipher: SecretCipher,
    sites: SiteAvailabilities,
    conditions: ServiceConditions,
    transactor: Transactor,
  ) {
    sites.registerDatabases((siteIds) => judgeSiteDatabases(transactor.reader, siteIds, () => conditions.read()));
    view.contributeSections((tx, context) => readDatabaseSections(tx, context, accounts, cipher));
    view.contributeSteps(DATABASE_STEPS);
    snapshots.contribute({ table: 'site_object', read: readSiteServices });
    roles.register(readServiceRoles);
  }
}

import { Global, Module } from '@nestjs/common';
import { TypeOrmModule } from '@nestjs/typeorm';
import { MANAGER_CONFIG, type ManagerConfig } from '../config/manager-config.js';
import { dataSourceOptions } from './data-source-options.js';
import { firstConnection } from './first-connection.js';
import { Notifications } from './notifications.js';
import { Transactor } from './transactor.js';
import { TableChanges } from '../common/table-changes.js';
import { TableListener } from './table-listener.js';
import { Rehearsal } from './rehearsal.js';
import { RunningChanges } from './running-changes.js';

/** Global, because every background loop depends on `TableChanges`. */
@Global()
@Module({
  imports: [
    TypeOrmModule.forRootAsync({
      inject: [MANAGER_CONFIG],
      useFactory: (config: ManagerConfig) => ({
        ...dataSourceOptions(config.database),
        autoLoadEntities: true,
        // Nest must not retry the connection, because `firstConnection` already does.
        toRetry: () => false,
      }),
      dataSourceFactory: (options) => {
        if (options === undefined) throw new TypeError('The database has no options');
        return firstConnection(options);
      },
    }),
  ],
  providers: [
    Transactor,
    RunningChanges,
    Notifications,
    { provide: TableChanges, useClass: TableListener },
    {
      provide: Rehearsal,
      inject: [Transactor],
      useFactory: (transactor: Transactor) => Rehearsal.read(transactor.reader),
    },
  ],
  exports: [TypeOrmModule, Transactor, RunningChanges, Notifications, TableChanges, Rehearsal],
})
export class DatabaseModule {}

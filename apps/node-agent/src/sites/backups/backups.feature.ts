import { keptAt } from '#libs/storage';
import type { FeatureContext } from '../../context.js';
import type { Databases } from '../../databases/compose-databases.js';
import type { Feature } from '../../feature.js';
import type { Storage } from '../../storage/compose-storage.js';
import { backupCommands } from './backup-commands.js';
import { composeBackups } from './compose-backups.js';
import { DatabaseBackups, type ServedService, listServedServices } from './database-backups.js';
import { StoreBackups } from './store-backups.js';

/** The backups of the stores and databases that this node hosts. */
export function backupsFeature(context: FeatureContext, storage: Pick<Storage, 'listReady'>, databases: Databases) {
  const { config, directory, outbox, clock, log } = context;
  const backup =
    config.backup &&
    composeBackups(config.backup, {
      folder: directory,
      document: context.document,
      clock,
      log,
      onChange: context.wakeReporter,
      onPassword: (message) =>
        outbox.event({ event: 'service-changed', severity: 'warning', subject: 'backups', message, steps: [] }),
    });
  const storeBackups = backup && new StoreBackups({ ...backup, stores: () => storage.listReady(), rootOf: keptAt });
  const services = (): ServedService[] => listServedServices(databases.part);
  const databaseBackups = backup && new DatabaseBackups({ ...backup, services, databasesDir: config.databasesDir });
  return {
    load: () => Promise.all([storeBackups?.load(), databaseBackups?.load()]),
    start: {
      duringApply: () => {
        storeBackups?.start();
        databaseBackups?.start();
      },
    },
    stop: { loops: () => storeBackups?.stop(), afterRoles: () => databaseBackups?.stop() },
    commands: backupCommands({ storeBackups, databaseBackups, databaseTransfers: databases.transfers, clock }),
    exports: { storeBackups, databaseBackups },
  } satisfies Feature;
}

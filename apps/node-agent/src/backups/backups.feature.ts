import { formatBackupLocation, type MachineReport } from '#libs/contracts';
import { keptAt } from '#libs/storage';
import type { CommandHandlers } from '../commands/command-handlers.js';
import type { FeatureContext } from '../context.js';
import type { Databases } from '../databases/compose-databases.js';
import type { Feature } from '../feature.js';
import { neededIf } from '../machine/missing-packages.js';
import { WakeableLoop } from '../shared/wakeable-loop.js';
import type { Storage } from '../storage/compose-storage.js';
import { backupCommands } from './backup-commands.js';
import { type BackupDestination, composeBackups, findDestination } from './compose-backups.js';
import { DatabaseBackups, type ServedService, listServedServices } from './database-backups.js';
import { changeCredentials } from './destination/change-credentials.js';
import { DestinationSwitch } from './destination/destination-switch.js';
import { testDestination } from './destination/test-destination.js';
import { runBackups } from './run-backups.js';
import { restoreStepCommands } from './steps/restore-steps.js';
import { StoreBackups } from './store-backups.js';
import { verificationCommands } from './verification/verification-commands.js';

const DESTINATION_POLL_MS = 2000;

/** The backups of the stores and databases that this node hosts. */
export function backupsFeature(context: FeatureContext, storage: Pick<Storage, 'listReady'>, databases: Databases) {
  const { config, clock, log } = context;
  const backups = new DestinationSwitch(
    () => findDestination(config, context.document()),
    (destination) => buildBackups(destination, context, storage, databases),
  );
  const work = (): Promise<void> => backups.startWhenIdle();
  const loop = new WakeableLoop({ name: 'starting backups', intervalMs: DESTINATION_POLL_MS, clock, log, work });
  const parts = {
    get storeBackups(): StoreBackups | null {
      return backups.current?.storeBackups ?? null;
    },
    get databaseBackups(): DatabaseBackups | null {
      return backups.current?.databaseBackups ?? null;
    },
    retention: () => context.document()?.sections?.backupSchedule,
    databaseTransfers: databases.transfers,
    stores: () => storage.listReady(),
    rootOf: keptAt,
    state: context.directory,
    clock,
    log,
  };
  const { to: ownPlace, passwordFile } = config.backup;
  const clusterCommands: Pick<CommandHandlers, 'backup.test' | 'backup.change-credentials' | 'backup.run'> = {
    'backup.change-credentials': (change) => changeCredentials(change, { stateDir: config.stateDir, clock }),
    'backup.test': (test) => testDestination(test, { stateDir: config.stateDir, passwordFile, clock }),
    'backup.run': (payload, command) => runBackups(parts, payload, command),
  };
  return {
    start: { duringApply: () => loop.start() },
    stop: { loops: () => loop.stop().then(() => backups.current?.stop()) },
    commands: backups.wrapCommands({
      ...backupCommands(parts),
      ...restoreStepCommands(parts),
      ...verificationCommands(parts),
      ...clusterCommands,
    }),
    packages: ({ backupDestination }) => {
      const kind = (ownPlace ?? backupDestination?.location)?.kind;
      return {
        ...neededIf(kind !== undefined, { restic: 'restic' }),
        ...neededIf(kind === 'sftp', { ssh: 'openssh-client' }),
      };
    },
    report: (): Pick<MachineReport, 'ownBackupPlace' | 'backupDestination'> => {
      if (ownPlace !== null) return { ownBackupPlace: formatBackupLocation(ownPlace) };
      return backups.current === null ? {} : { backupDestination: backups.current.destination };
    },
    exports: parts,
  } satisfies Feature;
}

function buildBackups(
  destination: BackupDestination,
  { config, directory, document, outbox, clock, log, wakeReporter }: FeatureContext,
  storage: Pick<Storage, 'listReady'>,
  databases: Databases,
) {
  const options = composeBackups(destination, {
    folder: directory,
    document,
    clock,
    log,
    onChange: wakeReporter,
    onPassword: (message) =>
      outbox.event({ event: 'service-changed', severity: 'warning', subject: 'backups', message, steps: [] }),
  });
  // A backup of what has not been recovered yet would hide the backups that have the data.
  const isInUse = ({ id }: { readonly id: string }): boolean =>
    document()?.sections?.recoveries?.some((one) => one.id === id && one.pausesBackups) !== true;
  const storeBackups = new StoreBackups({
    ...options,
    stores: () => storage.listReady().filter(isInUse),
    rootOf: keptAt,
  });
  const services = (): ServedService[] => listServedServices(databases.part).filter(isInUse);
  const databaseBackups = new DatabaseBackups({ ...options, services, databasesDir: config.databasesDir });
  const loops = [storeBackups, databaseBackups];
  return {
    destination: { place: formatBackupLocation(destination.access.to), markerId: destination.markerId },
    storeBackups,
    databaseBackups,
    load: () => Promise.all(loops.map((loop) => loop.load())),
    start: (): void => {
      if (destination.access.isReadOnly !== true) for (const loop of loops) loop.start();
    },
    stop: () => Promise.all(loops.map((loop) => loop.stop())),
  };
}

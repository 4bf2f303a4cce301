import type { MachineReport } from '#libs/contracts';
import { ImportDirectory } from '../site-imports/files/import-directory.js';
import type { BackupOptions } from '../storage/backup/nightly-backups.js';
import { DatabaseBackups, type ServedService, toServedService } from './backup/database-backups.js';
import { removeLeftoverDumps } from './backup/dump-files.js';
import { CpanelBackups } from './cpanel/cpanel-backups.js';
import { type DatabasesContext, DatabasesPart } from './databases.part.js';
import { DatabaseTransfers } from './transfers/database-transfers.js';

export interface Databases {
  readonly part: DatabasesPart;
  readonly transfers: DatabaseTransfers;
  readonly cpanel: CpanelBackups;
  /** Null if this node has no backup destination. */
  readonly backups: DatabaseBackups | null;
  load(): Promise<void>;
  start(): void;
  stop(): Promise<void>;
  report(): Pick<MachineReport, 'databaseServers'>;
}

export function composeDatabases(
  context: DatabasesContext & {
    readonly config: { readonly importsDir: string };
    readonly backup: BackupOptions | null;
  },
): Databases {
  const { importsDir, databasesDir } = context.config;
  const part = new DatabasesPart(context);
  const services = (): ServedService[] =>
    part
      .listWanted()
      .flatMap((service) =>
        service.wanted !== null && service.report().state === 'serving'
          ? toServedService(service.wanted, service.access())
          : [],
      );
  const backups = context.backup && new DatabaseBackups({ ...context.backup, services, databasesDir });
  const imports = new ImportDirectory(importsDir);
  const transfers = new DatabaseTransfers((serviceId) => part.find(serviceId), imports, context.clock);
  return {
    part,
    transfers,
    cpanel: new CpanelBackups(imports, transfers, databasesDir),
    backups,
    load: async () => {
      await Promise.all([part.load(), backups?.load(), removeLeftoverDumps(databasesDir)]);
    },
    start: () => backups?.start(),
    stop: async () => {
      await Promise.all([part.stop(), backups?.stop()]);
    },
    report: () => ({
      databaseServers: part
        .listWanted()
        .map((service) => ({ ...service.report(), ...(backups && { backup: backups.statusOf(service.id) }) })),
    }),
  };
}

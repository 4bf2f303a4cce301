import type { BackupStatus, MachineReport } from '#libs/contracts';
import { ImportDirectory } from '../shared/import-directory.js';
import { type DatabasesContext, DatabasesPart } from './databases.part.js';
import { DatabaseTransfers } from './transfers/database-transfers.js';

export interface Databases {
  readonly part: DatabasesPart;
  readonly transfers: DatabaseTransfers;
  report(): Pick<MachineReport, 'databaseServers'>;
}

export interface DatabasesDependencies {
  /** Returns null if this node has no backup destination. */
  readonly backups: () => { statusOf(serviceId: string): BackupStatus } | null;
}

export function composeDatabases(
  context: DatabasesContext & DatabasesDependencies & { readonly config: { readonly importsDir: string } },
): Databases {
  const part = new DatabasesPart(context);
  const imports = new ImportDirectory(context.config.importsDir);
  return {
    part,
    transfers: new DatabaseTransfers((serviceId) => part.find(serviceId), imports, context.clock),
    report: () => ({
      databaseServers: part.listWanted().map((service) => {
        const backup = context.backups()?.statusOf(service.id);
        return { ...service.report(), ...(backup && { backup }) };
      }),
    }),
  };
}

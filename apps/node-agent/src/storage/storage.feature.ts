import type { MachineReport } from '#libs/contracts';
import { hasDrbd } from '#libs/host';
import { COPYING_PROGRAMS, KEEPING_PROGRAMS, USING_PROGRAMS } from '#libs/storage';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { neededIf } from '../machine/missing-packages.js';
import { checkNfsExport } from './check-nfs-export.js';
import { type Storage, type StorageContext, composeStorage } from './compose-storage.js';

/** The stores that this node hosts and mounts. */
export function storageFeature(context: FeatureContext, { backups }: Pick<StorageContext, 'backups'>) {
  const { directory, outbox } = context;
  const storage = composeStorage({ ...context, folder: directory, backups, tell: (event) => outbox.event(event) });
  return {
    load: () => storage.load(),
    start: { duringApply: () => storage.start() },
    stop: { loops: () => storage.stop() },
    shutdown: {
      disconnectReplicas: [{ name: 'disconnect the replica of the store', run: () => storage.disconnectReplica() }],
    },
    parts: storage.parts,
    roleDrivers: { store: storage.driver },
    commands: { 'filer.examine': (question) => checkNfsExport(question) },
    packages: ({ stores = [], mounts = [], copies = [] }) => ({
      ...neededIf(stores.length > 0, KEEPING_PROGRAMS),
      ...neededIf(mounts.length > 0, USING_PROGRAMS),
      ...neededIf(copies.length > 0, COPYING_PROGRAMS),
    }),
    packageSets: { store: () => KEEPING_PROGRAMS, 'store-replica': () => ({ drbdadm: 'drbd-utils' }) },
    report: (): Pick<MachineReport, 'hasDrbd'> & ReturnType<Storage['report']> => ({
      hasDrbd: hasDrbd(),
      ...storage.report(),
    }),
    exports: storage,
  } satisfies Feature;
}

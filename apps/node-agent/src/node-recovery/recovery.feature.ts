import type { MachineReport } from '#libs/contracts';
import { missingPackagesOf } from '#libs/host';
import { keptAt } from '#libs/storage';
import type { FeatureContext } from '../context.js';
import type { Databases } from '../databases/compose-databases.js';
import type { Feature } from '../feature.js';
import { neededIf } from '../machine/missing-packages.js';
import { findDestination, resticOf } from '../backups/compose-backups.js';
import type { Restic } from '../backups/restic.js';
import type { Storage } from '../storage/compose-storage.js';
import type { Attempt } from './attempt.js';
import { prepareService } from './database-recovery.js';
import { Recoveries, type RecoveryTarget } from './recoveries.js';
import { StoreRecovery } from './store-recovery.js';

const RESTIC = { restic: 'restic' };

/** Restores the stores and database services that this node has taken over from lost nodes. */
export function recoveryFeature(context: FeatureContext, storage: Storage, databases: Databases) {
  const { config, document, clock, log } = context;
  const restic = (): Restic | null => {
    const destination = findDestination(config, document());
    return destination && resticOf(destination, context.directory.path, clock);
  };
  const recoveries = new Recoveries({
    orders: () => document()?.sections?.recoveries ?? [],
    prepare: async (attempt) => {
      if (restic() !== null && (await missingPackagesOf(RESTIC)).length > 0)
        throw new Error('A package is missing. Install it with: apt install restic');
      return attempt.order.kind === 'store'
        ? prepareStore(attempt, storage)
        : prepareService(attempt, databases, config.databasesDir);
    },
    restic,
    clock,
    log,
    onChange: context.wakeReporter,
  });
  return {
    start: { duringApply: () => recoveries.start() },
    stop: { whileListening: () => recoveries.stop() },
    packages: (sections) => neededIf(sections.recoveries !== undefined, RESTIC),
    report: ({ document: reported }): Pick<MachineReport, 'recoveries'> =>
      reported?.sections?.recoveries === undefined ? {} : { recoveries: recoveries.report() },
  } satisfies Feature;
}

function prepareStore(attempt: Attempt, storage: Storage): RecoveryTarget {
  const isMeant = ({ id }: { readonly id: string }): boolean => id === attempt.order.id;
  const store = storage.listReady().find(isMeant);
  if (store === undefined) throw new Error(storage.report().stores?.find(isMeant)?.detail ?? 'The store is not ready.');
  return { repository: store.name, work: new StoreRecovery(attempt, store, keptAt) };
}

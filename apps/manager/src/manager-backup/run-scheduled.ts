import type { ManagerConfig } from '#libs/config';
import type { Site } from '../installation/site.js';
import { copyBackup } from './copies/copy-backup.js';
import { choosePassphraseFile, readPassphrase } from './passphrase.js';
import { backupReport } from './report.js';
import { readBackupSettings } from './repository/backup-settings.js';
import { type SaveOptions, saveToDestination } from './repository/save-to-destination.js';
import { backUpAsScheduled, isRestingStandby } from './scheduled.js';

/** systemd runs each step on its own, so that a failure at one place does not cost the backup at the other. */
export const SCHEDULED_STEPS = ['local', 'prepare', 'destination'] as const;

export interface ScheduledRun extends SaveOptions {
  readonly only?: (typeof SCHEDULED_STEPS)[number] | undefined;
  readonly passphraseFile?: string | undefined;
  readonly printLine: (text: string) => void;
}

/** Runs `directorate-manager backup --scheduled`. */
export async function runScheduled(site: Site, config: ManagerConfig, run: ScheduledRun): Promise<void> {
  const { only, printLine } = run;
  if (await isRestingStandby(config)) {
    printLine(
      'No backup was made: this manager is on standby and its database is stopped. The active manager makes the backups.',
    );
    return;
  }
  const { isRehearsal, destination } = await readBackupSettings(config, only !== 'local');
  if (isRehearsal) {
    printLine('No backup was made: this cluster is a rehearsal of a recovery.');
    return;
  }
  if (only === undefined || only === 'local') {
    const passphrase = await readPassphrase(run.passphraseFile ?? (await choosePassphraseFile(config)));
    const written = await backUpAsScheduled(site, config, passphrase);
    printLine(backupReport(written, passphrase !== null));
    const place = await copyBackup(site, config, written.file, run.isNewPlace === true);
    if (place !== null) printLine(`A copy is at ${place}`);
  }
  if (destination === null) {
    if (only === 'destination')
      printLine('No backup was made: the cluster has no destination, or this manager is on standby.');
  } else if (only === 'prepare') await run.sandbox?.prepare(site, config, destination);
  else printLine(await saveToDestination(site, config, destination, run));
}

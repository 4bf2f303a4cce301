import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { processEnvironment } from '#libs/config';
import { ownerOf } from '#libs/installation';
import { installedSite, siteConfig } from '../installation/site.js';
import { REDIS_UNIT, systemctl, unitState } from '../installation/units.js';
import { backUp } from './back-up.js';
import { readPassphrase } from './passphrase.js';
import { backupReport, restoreReport } from './report.js';
import { forgetFormer, restore, undoRestore } from './restore/restore.js';
import { renewRestoredCredentials } from './restore/restored-credentials.js';
import { exchangeSettings, restoreSettings } from './restore/restored-settings.js';
import { UnitSandbox } from './repository/unit-sandbox.js';
import { runScheduled, SCHEDULED_STEPS } from './run-scheduled.js';

export const BACKUP_USAGE = `directorate-manager backup FILE | --scheduled
  Writes the database, certificates, keys and settings to one file. The manager keeps running.

  --passphrase-file FILE   encrypt the backup with the first line of this file
  --scheduled              write to the directory of scheduled backups, delete the oldest ones,
                           and copy the backup to DIRECTORATE_BACKUP_COPY_TO, if that is set;
                           then save a backup at the cluster's backup destination, if it has one
  --only local|destination with --scheduled: make only the first or the second of these backups
  --new-place              with --scheduled: continue even if the earlier copies or backups are missing
`;

export const RESTORE_USAGE = `directorate-manager restore FILE | --undo | --forget
  Replaces the database, certificates, keys and settings with a backup. Stop the manager first.

  --passphrase-file FILE   the file with the passphrase, unless it is that of this host's scheduled backups
  --undo                   go back to the state from before the last restore
  --forget                 delete the state from before the last restore, to free disk space
`;

const printLine = (text: string): void => void process.stdout.write(`${text.trimEnd()}\n`);

/** Runs `directorate-manager backup` and returns the exit code. */
export async function runBackup(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      'passphrase-file': { type: 'string' },
      scheduled: { type: 'boolean' },
      only: { type: 'string' },
      // Like `--only prepare`, this is only for directorate-backup-destination.service.
      sandbox: { type: 'string' },
      'new-place': { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help === true) return print(BACKUP_USAGE);
  const [file, ...more] = positionals;
  const isScheduled = values.scheduled === true;
  if (more.length > 0 || (file === undefined) !== isScheduled) return misused(BACKUP_USAGE);
  if (values['new-place'] === true && !isScheduled) {
    return misused(`--new-place works only with --scheduled, because other backups are not copied.\n\n${BACKUP_USAGE}`);
  }
  const only = SCHEDULED_STEPS.find((step) => isScheduled && step === values.only);
  const sandbox = values.sandbox === undefined ? undefined : new UnitSandbox(values.sandbox);
  if (only !== values.only || (only === 'prepare' && sandbox === undefined)) return misused(BACKUP_USAGE);
  const site = installedSite();
  const config = await siteConfig(site, processEnvironment());
  const passphraseFile = values['passphrase-file'];
  if (file !== undefined) {
    const passphrase = await readPassphrase(passphraseFile);
    return print(backupReport(await backUp(site, config, { file: resolve(file), passphrase }), passphrase !== null));
  }
  await runScheduled(site, config, {
    only,
    sandbox,
    passphraseFile,
    isNewPlace: values['new-place'] === true,
    printLine,
  });
  return 0;
}

/** Runs `directorate-manager restore` and returns the exit code. */
export async function runRestore(args: readonly string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      'passphrase-file': { type: 'string' },
      help: { type: 'boolean', short: 'h' },
      undo: { type: 'boolean' },
      forget: { type: 'boolean' },
    },
  });
  if (values.help === true) return print(RESTORE_USAGE);
  const wishes = [
    ...positionals,
    ...(values.undo === true ? ['undo'] : []),
    ...(values.forget === true ? ['forget'] : []),
  ];
  if (wishes.length !== 1) return misused(RESTORE_USAGE);
  const site = installedSite();
  const config = await siteConfig(site, processEnvironment());
  if (values.forget === true) {
    await forgetFormer(config);
    return print('The state from before the last restore has been deleted.');
  }
  if (values.undo === true) {
    await undoRestore(config);
    await exchangeSettings(site, await ownerOf(config.stateDir));
    return print('The restore has been undone. Start the manager: directorate-manager setup');
  }
  const source = { file: resolve(positionals[0] ?? ''), passphrase: await readPassphrase(values['passphrase-file']) };
  const restored = await restore(site, config, source);
  await restoreSettings(site, await ownerOf(config.stateDir), restored.files.settings);
  // The commands queued in Redis belong to the state from before the restore, so restart Redis to drop them.
  if ((await unitState(site, REDIS_UNIT)) === 'active') await systemctl(site, 'restart', REDIS_UNIT);
  printLine(restoreReport(restored));
  // This comes last, so that an admin can interrupt the wait for an unreachable destination without harm.
  await renewRestoredCredentials(config, printLine);
  return 0;
}

function print(text: string): number {
  printLine(text);
  return 0;
}

function misused(usage: string): number {
  process.stderr.write(usage);
  return 2;
}

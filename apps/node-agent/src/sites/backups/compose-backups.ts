import type { StoreBackupConfig } from '#libs/config';
import type { MachineState } from '#libs/contracts';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { Mutex } from '../../shared/mutex.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import type { BackupOptions } from './nightly-backups.js';
import { ensurePassword } from './password-file.js';
import { Restic } from './restic.js';

/** Backups and restores on this node share one directory for SSH host keys and the repository cache. */
export const resticOf = (backup: StoreBackupConfig, stateDir: string, clock: Clock): Restic =>
  new Restic(backup, `${stateDir}/backups`, clock);

interface Context {
  readonly folder: StateDirectory;
  readonly document: () => MachineState | null;
  readonly clock: Clock;
  readonly log: Log;
  readonly onChange: () => void;
  /** Called when a password was generated, so that the admin can be asked to keep a copy. */
  readonly onPassword: (message: string) => void;
}

/** Builds what the backups of stores and of databases share, for both the running agent and its `backup` command. */
export const composeBackups = (
  backup: StoreBackupConfig,
  { document, onPassword, ...context }: Context,
): BackupOptions => ({
  ...context,
  restic: resticOf(backup, context.folder.path, context.clock),
  schedule: () => document()?.sections?.backupSchedule ?? backup,
  preparing: new Mutex(),
  prepare: async () => {
    if (!(await ensurePassword(backup.passwordFile))) return;
    onPassword(`Backups are encrypted with the password in ${backup.passwordFile}. Keep a copy of it on another host.`);
  },
});

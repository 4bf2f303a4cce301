import { createHash } from 'node:crypto';
import type { AgentConfig, StoreBackupConfig } from '#libs/config';
import type { MachineState } from '#libs/contracts';
import type { ResticAccess } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { Mutex } from '../shared/mutex.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { adoptRepository } from './destination/former-password.js';
import type { BackupOptions } from './nightly-backups.js';
import { ensurePassword } from './password-file.js';
import { Restic } from './restic.js';

export interface BackupDestination {
  readonly access: ResticAccess;
  /** The id of the destination's marker repository, if it has one. */
  readonly markerId: string | null;
  /** The node's own settings. */
  readonly settings: StoreBackupConfig;
}

/** Returns the node's own destination, or else the cluster's. Null if there is neither. */
export function findDestination(
  { backup: settings }: Pick<AgentConfig, 'backup'>,
  document: MachineState | null,
): BackupDestination | null {
  const section = document?.sections?.backupDestination;
  const isReadOnly = section?.isReadOnly === true || document?.sections?.rehearsal === true;
  const { to, passwordFile, sshKeyFile } = settings;
  if (to !== null) return { access: { to, passwordFile, sshKeyFile, isReadOnly }, markerId: null, settings };
  if (section === undefined) return null;
  const { location, password, markerId } = section;
  return { access: { to: location, password, isReadOnly }, markerId, settings };
}

/** Backups and restores on this node share one directory for SSH host keys and the repository cache. */
const resticDirectoryIn = (stateDir: string): string => `${stateDir}/backups`;

export const resticOf = ({ access }: BackupDestination, stateDir: string, clock: Clock): Restic =>
  new Restic(access, resticDirectoryIn(stateDir), clock);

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
export function composeBackups(
  destination: BackupDestination,
  { document, onPassword, ...context }: Context,
): BackupOptions {
  const { access, markerId, settings } = destination;
  const { folder, clock } = context;
  const { passwordFile } = settings;
  const restic = resticOf(destination, folder.path, clock);
  const isOwn = 'passwordFile' in access;
  return {
    ...context,
    restic,
    markerId,
    records: isOwn ? folder : openRecords(folder, `${restic.place} ${markerId}`),
    schedule: () => document()?.sections?.backupSchedule ?? settings,
    preparing: new Mutex(),
    prepare: async (repository) => {
      if (!isOwn) await adoptRepository(repository, access, passwordFile, resticDirectoryIn(folder.path));
      else if (await ensurePassword(passwordFile))
        onPassword(`Backups are encrypted with the password in ${passwordFile}. Keep a copy of it on another host.`);
    },
  };
}

/** A new destination starts without records, so it gets a backup at once, and earlier backups do not count for it. */
function openRecords(folder: StateDirectory, destination: string): BackupOptions['records'] {
  const prefix = `destination-${createHash('sha256').update(destination).digest('hex').slice(0, 12)}-`;
  return { read: (name) => folder.read(prefix + name), write: (name, text) => folder.write(prefix + name, text) };
}

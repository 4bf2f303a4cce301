import { join } from 'node:path';
import { changeSettings, type Owner, parseSettings, readIfThere, writeWhole } from '#libs/installation';
import { readableFor, settingsFileOf, type Site } from '../../installation/site.js';

/** These settings describe this host, not the cluster, so they are not restored. */
const OF_THE_MACHINE = [
  'DATABASE_URL',
  'REDIS_URL',
  'DIRECTORATE_STATE_DIR',
  'DIRECTORATE_PANEL_DIR',
  'DIRECTORATE_API_ADDRESS',
  'DIRECTORATE_MANAGER_ADDRESSES',
  'DIRECTORATE_HTTP_SOCKET',
  'DIRECTORATE_BACKUP_PASSPHRASE_FILE',
];

/** Applies the settings of a backup to this host's settings, except the host-specific ones. */
export function mergeSettings(present: string, backup: string): string {
  const restored = [...parseSettings(backup, 'the backup')].filter(([name]) => !OF_THE_MACHINE.includes(name));
  return changeSettings(present, Object.fromEntries(restored));
}

const formerOf = ({ stateDir }: Site): string => join(stateDir, 'settings-before-restore');

/** Returns whether the settings changed. A manually configured manager has no settings file and keeps its settings. */
export async function restoreSettings(site: Site, owner: Owner, backup: string | null): Promise<boolean> {
  const file = settingsFileOf(site);
  const present = await readIfThere(file);
  if (present === null || backup === null) return false;
  const merged = mergeSettings(present, backup);
  await writeWhole(formerOf(site), present, readableFor(owner));
  if (merged === present) return false;
  await writeWhole(file, merged, readableFor(owner));
  return true;
}

/** Swaps the settings from before the restore with those in use. */
export async function exchangeSettings(site: Site, owner: Owner): Promise<void> {
  const [file, former] = [settingsFileOf(site), formerOf(site)];
  const [present, kept] = [await readIfThere(file), await readIfThere(former)];
  if (present === null || kept === null) return;
  await writeWhole(file, kept, readableFor(owner));
  await writeWhole(former, present, readableFor(owner));
}

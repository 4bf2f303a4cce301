import { CPANEL_OBJECTS_MAX, type CpanelAccount } from '#libs/contracts';
import { type MovedPages, parseCrontab } from '../cron/parse-crontab.js';
import { parseGrants } from './parse-grants.js';

interface SettingsTexts {
  readonly grants: string;
  readonly authJson: string;
  readonly crontab: string;
}

/** Reads the database users and the cron jobs of a backup. Both lists end as soon as they are longer than allowed. */
export function readCpanelSettings(
  { grants, authJson, crontab }: SettingsTexts,
  databases: readonly string[],
  moved: MovedPages,
  usersWithKnownPassword: readonly string[] = [],
): Pick<CpanelAccount, 'users' | 'cronJobs' | 'notes'> {
  const { users, notes } = parseGrants(grants, authJson, databases, usersWithKnownPassword);
  const cron = parseCrontab(crontab, moved);
  return {
    users: users.slice(0, CPANEL_OBJECTS_MAX + 1),
    cronJobs: cron.cronJobs.slice(0, CPANEL_OBJECTS_MAX + 1),
    notes: [...notes, ...cron.notes],
  };
}

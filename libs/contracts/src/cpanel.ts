import { z } from 'zod';
import { cronSchedule } from './cron-schedule.js';
import { PASSWORD_HASH, sqlName } from './databases.js';
import { siteImport } from './site-import.js';
import { id, line } from './values.js';

/** The most databases, users, cron jobs or notes that are read from one backup. */
export const CPANEL_OBJECTS_MAX = 100;
/** All zone files together, which must fit into the result of a command. */
export const CPANEL_ZONES_MAX_LENGTH = 100_000;
const databases = z.array(sqlName).max(CPANEL_OBJECTS_MAX);

export const cpanelQuestion = siteImport.pick({ site: true, domains: true, source: true });
export const cpanelImport = z.strictObject({ serviceId: id, source: siteImport.shape.source, databases });

const cpanelUser = z.object({
  name: sqlName,
  passwordHash: z.string().regex(PASSWORD_HASH),
  databases,
  isReadOnly: z.boolean(),
});
export const cpanelCronJob = z.object({ schedule: cronSchedule, command: line(1000) });

/** What a full backup of a cPanel account has besides its pages. */
export const cpanelAccount = z.object({
  databases,
  /** The size of each database's dump, which is 0 if cPanel has failed to write it. Since 0.5. */
  dumpBytes: z.record(sqlName, z.number().min(0)).optional(),
  users: z.array(cpanelUser).max(CPANEL_OBJECTS_MAX),
  cronJobs: z.array(cpanelCronJob).max(CPANEL_OBJECTS_MAX),
  /** The zone files of the site's domains. */
  zones: z
    .array(z.object({ domain: line(253), text: z.string().max(CPANEL_ZONES_MAX_LENGTH) }))
    .max(CPANEL_OBJECTS_MAX)
    .optional(),
  /** What cannot be imported as it is. A note never quotes a password or a command. */
  notes: z.array(line(300)).max(CPANEL_OBJECTS_MAX),
});
export type CpanelAccount = z.infer<typeof cpanelAccount>;

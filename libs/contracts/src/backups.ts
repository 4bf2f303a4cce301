import { z } from 'zod';
import { mailboxAddress } from './mail.js';
import { directoryName } from './storage.js';
import { id, instant } from './values.js';

/** Replaces the time and the number of days in the settings of each node that makes backups. */
export const backupSchedule = z.object({
  /** Minutes after midnight, in the node's local time. */
  atMinute: z.int().min(0).max(1439),
  keptDays: z.int().min(1),
  keptWeeks: z.int().min(0).optional(),
  keptMonths: z.int().min(0).optional(),
});

/**
 * A nightly backup is named after its day. Any other backup is named after its time, in UTC.
 * The files and the databases of a site can be on different nodes, and belong together by this name.
 */
export const BACKUP_NAME = /^\d{4}-\d\d-\d\d(T\d\d:\d\d:\d\dZ)?$/;
const backupName = z.string().regex(BACKUP_NAME);
/** How many backups a node lists for the files or for one database. */
export const BACKUPS_LISTED = 100;
/** The weekly and monthly backups of the schedule are listed in addition. */
const LONG_TERM_BACKUPS_LISTED = 250;

/** How many paths, and how many mailboxes, one restore may name. */
export const RESTORED_ITEMS_MAX = 100;
export const BACKUP_ENTRIES_PER_PAGE = 200;

/** A path below a site's directory. It cannot point outside. */
const sitePath = z
  .string()
  .max(2000)
  .refine((path) => !path.includes('\0') && path.split('/').every((name) => !['', '.', '..'].includes(name)));

/** The parts of one site that a node has. */
export const siteParts = z.strictObject({
  site: directoryName,
  /** The store with the site's files. Null if the files are not meant. */
  store: directoryName.nullable(),
  /** The ids of the data of the site's databases. */
  databaseIds: z.array(id).max(100),
  /** Set for the site's owner, whose messages must not describe the backup destination. */
  hidesDestination: z.boolean().optional(),
});
export const siteBackup = siteParts.extend({ backup: backupName });
/** After `until`, the node refuses to begin, so that a node that was down does not undo days of work when it returns. */
export const siteRestore = siteBackup.extend({
  until: instant,
  /** What to restore from the files on `store`. The default is `pages`. */
  restores: z.enum(['pages', 'mail', 'pages-and-mail']).optional(),
  /** Whether a database is replaced even if its present contents cannot be dumped first. */
  discardsDamaged: z.boolean().optional(),
  /** These are restored in place of the pages. None of them is inside another. */
  paths: z.array(sitePath).min(1).max(RESTORED_ITEMS_MAX).optional(),
  /** These are restored in place of all mail. */
  mailboxes: z.array(mailboxAddress).min(1).max(RESTORED_ITEMS_MAX).optional(),
  /** Only check that the dumps can be fetched, and change nothing. */
  isTrial: z.boolean().optional(),
});

export const backupBrowsing = siteBackup.omit({ databaseIds: true }).extend({
  store: directoryName,
  /** Empty for the site's directory itself. */
  path: sitePath.or(z.literal('')),
  offset: z.int().min(0),
});
export const BACKUP_ENTRY_TYPES = ['directory', 'file', 'link'] as const;
/** One page of a directory in a backup, sorted by name. */
export const backupDirectory = z.object({
  entries: z
    .array(
      z.object({
        name: z.string().max(255),
        type: z.enum(BACKUP_ENTRY_TYPES),
        sizeBytes: z.number().min(0),
        modifiedAt: instant.nullable(),
      }),
    )
    .max(BACKUP_ENTRIES_PER_PAGE),
  total: z.int().min(0),
});

const backupNames = z.array(backupName).max(BACKUPS_LISTED + LONG_TERM_BACKUPS_LISTED);
/** The names of the backups that have each part. */
export const backupList = z.object({
  files: backupNames,
  databases: z.record(id, backupNames),
  /** The backups at which each database was empty. They have no dump of it. */
  emptyDatabases: z.record(id, backupNames).optional(),
  /** When each of these backups was made. */
  times: z.record(backupName, instant).optional(),
});

export type BackupSchedule = z.infer<typeof backupSchedule>;
export type SiteParts = z.infer<typeof siteParts>;
export type RestoredFiles = NonNullable<z.infer<typeof siteRestore>['restores']>;
export type BackupDirectory = z.infer<typeof backupDirectory>;
export type BackupList = z.infer<typeof backupList>;

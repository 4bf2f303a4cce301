import type { CommandType } from '#libs/contracts';

/** How many commands of each lane a node runs at a time. The others wait for their turn. */
export const LANE_WIDTHS = { transfers: 1, imports: 1, guards: 1, 'mail-fetches': 2, 'mail-imports': 2 } as const;
export type Lane = keyof typeof LANE_WIDTHS;

/** A command that works on data. Its operation cannot succeed without it, even if its node is down. */
export interface LongWork {
  readonly noun: string;
  /** Absent if something else limits how many of these run, such as the one import of an account at a time. */
  readonly lane?: Lane;
  /**
   * What is certain and what to do, if the command began and its node has not said how far it came. The owner of the
   * site reads this too.
   */
  readonly ifUnfinished: string;
}

const BACKUP = 'The earlier backups are unchanged. Start the backup again.';
const RESTORE =
  'The site may have only a part of the backup, such as its files without its databases. Restore it again.';
const DATABASE = 'The database has either the whole dump or its previous contents. Import the dump again.';
const ACCOUNT = 'The pages that visitors get are unchanged. Resume the import.';
const MAIL = 'The messages that were copied stay. Start it again, which adds only the missing ones.';

export const LONG_WORK: Readonly<Partial<Record<CommandType, LongWork>>> = {
  'backup.create': { noun: 'backup', lane: 'transfers', ifUnfinished: BACKUP },
  'backup.run': { noun: 'backup', ifUnfinished: BACKUP },
  'backup.restore': { noun: 'restore', lane: 'transfers', ifUnfinished: RESTORE },
  'backup.verify': { noun: 'verification', ifUnfinished: 'Some backups were not checked. Start it again.' },
  'database.dump': { noun: 'dump', lane: 'transfers', ifUnfinished: 'The database is unchanged. Start it again.' },
  'database.import': { noun: 'import', lane: 'transfers', ifUnfinished: DATABASE },
  'database.guard-import': { noun: 'import', lane: 'guards', ifUnfinished: DATABASE },
  'database.site-dump': {
    noun: 'transfer',
    lane: 'imports',
    ifUnfinished: 'A dump is written, or loaded, completely or not at all. Start it again.',
  },
  'cpanel.import': {
    noun: 'import',
    lane: 'transfers',
    ifUnfinished: 'The databases have either all of the dumps or their previous contents. Start the import again.',
  },
  'site.import': {
    noun: 'import',
    lane: 'imports',
    ifUnfinished: 'The site has either all of the imported pages or its previous ones. Start the import again.',
  },
  'wordpress.install': {
    noun: 'installation',
    lane: 'imports',
    ifUnfinished: 'If the site still shows its previous pages, install WordPress again, into an empty database.',
  },
  'account.unpack': { noun: 'import', ifUnfinished: ACCOUNT },
  'account.fetch': { noun: 'import', ifUnfinished: ACCOUNT },
  'account.fetch-part': { noun: 'import', ifUnfinished: ACCOUNT },
  'account.copy-files': { noun: 'import', lane: 'imports', ifUnfinished: ACCOUNT },
  'account.publish': {
    noun: 'import',
    ifUnfinished: 'The site has either all of the imported pages or its previous ones. Resume the import.',
  },
  'mail.import-cpanel': { noun: 'import of mail', lane: 'mail-imports', ifUnfinished: MAIL },
  'mail.fetch-imap': { noun: 'import of mail', lane: 'mail-fetches', ifUnfinished: MAIL },
  'mail.erase-mailbox': { noun: 'erasure', ifUnfinished: 'Some of the messages may be left. Erase them again.' },
};

export const findLane = (type: CommandType): Lane | undefined => LONG_WORK[type]?.lane;

import { counted } from '../counted.js';

/** English texts for importing site files that another hosting panel exported. */
export const siteImports = {
  siteImports: {
    open: 'Import…',
    title: (site: string) => `Import into ${site}`,
    about:
      'Import from another panel’s backup or directory. Visitors see the current pages until the import is complete.',
    where: (folder: string, node: string) =>
      `Upload an archive, or copy an archive or a directory to ${folder} on ${node}.`,
    none: 'There is nothing to import yet.',
    again: 'Refresh',
    source: 'Source',
    choose: 'Choose …',
    option: (name: string, size: string | null) => (size === null ? `${name} (directory)` : `${name} (${size})`),
    account: 'Import the databases and cron jobs of a cPanel backup instead of its files',
    accountHelp:
      'Import these before the files. If you upload the backup, select this option first, so that the database and mail nodes get the backup too.',
    mail: 'Import the mail of a cPanel backup instead of its files',
    mailHelp: 'A backup that you copy by hand must also be on the node that runs the mail service.',
    pages: 'Document root',
    pagesHelp: 'The source contains several candidates. Choose the one to import.',
    all: 'Everything',
    taken: 'Imported',
    takenIs: (files: number, size: string) => `${counted(files, 'file')}, ${size}`,
    from: 'From',
    leftOut: 'Skipped',
    leftOutNone: 'Nothing is skipped.',
    one: (files: number, size: string) => `${counted(files, 'file')}, ${size}`,
    others: (count: number) => `and ${count} more`,
    tooLarge: (room: string) => `The site’s quota has only ${room} left. Increase the quota first.`,
    kept: 'The current files are kept in a directory next to the new ones. This step imports no databases and no mail.',
    submit: 'Import',
  },
} as const;

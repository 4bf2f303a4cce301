import { counted } from '../counted.js';

/** English: pages that another panel exported. */
export const siteImports = {
  siteImports: {
    open: 'Import…',
    title: (site: string) => `Import pages into ${site}`,
    about: 'From a backup or folder of another panel. Visitors see the present pages until all new ones are there.',
    where: (folder: string, node: string) => `Copy folders and tar files to ${folder} on ${node}: they appear here.`,
    none: 'Nothing lies ready yet.',
    again: 'Look again',
    source: 'What',
    choose: 'Choose …',
    option: (name: string, size: string | null) => (size === null ? `${name} (folder)` : `${name} (${size})`),
    pages: 'Pages',
    pagesHelp: 'There are several: say which ones are meant.',
    all: 'All of it',
    taken: 'Is taken',
    takenIs: (files: number, size: string) => `${counted(files, 'file')}, ${size}`,
    from: 'From',
    leftOut: 'Is not taken',
    leftOutNone: 'Nothing is left out.',
    one: (files: number, size: string) => `${counted(files, 'file')}, ${size}`,
    others: (count: number) => `and ${count} more`,
    tooLarge: (room: string) => `The site may grow by ${room} only. Give it more first.`,
    kept: 'The present pages are kept in a folder beside the new ones. Databases and mail have to be brought along by hand.',
    submit: 'Import',
  },
} as const;

import { capitalize, type Kind, withArticle } from '#libs/kinds';

/** English texts for the default list and form of a kind. */
export const kinds = {
  kinds: {
    name: 'Name',
    savedAs: (name: string) => `Optional. It will be saved as ${name}.`,
    state: 'State',
    save: 'Save',
    edit: 'Edit',
    remove: 'Delete',
    yes: 'Yes',
    no: 'No',
    keepSecret: 'Leave this empty to keep the current value.',
    generateSecret: 'Leave this empty to have one generated.',
    secretWhy: 'Copy this now. Directorate cannot show it again.',
    commaSeparated: 'Separate entries with commas.',
    inSeconds: (label: string) => `${label} in seconds`,
    more: 'Show more',
    noMatch: 'No name contains this text.',
    notSet: 'Not set',
    noneYet: 'There are none yet.',
    hidden: 'Hidden',
    of: ({ noun, plural }: Kind) => ({
      title: capitalize(plural),
      add: `Add ${noun}`,
      addTitle: `Add ${withArticle(noun)}`,
      editTitle: (name: string) => `Edit the ${noun} ${name}`,
      removeTitle: (name: string) => `Delete the ${noun} ${name}?`,
      removeWhy: 'An operator can undo this on the Revisions page.',
      empty: `No ${plural} yet.`,
      find: `Search ${plural}`,
    }),
  },
} as const;

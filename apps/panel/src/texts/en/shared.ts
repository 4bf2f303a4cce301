/** English: what all dialogs and toasts share. */
export const shared = {
  dialogs: {
    typeName: (name: string) => `Type ${name} to go on`,
    more: 'More settings',
    range: (min: number, max?: number) =>
      max === undefined ? `Write a number of at least ${min}.` : `Write a number from ${min} to ${max}.`,
    otherName: 'This is another name.',
    waits: 'It is done as soon as it is known what it does to others. Change something to take it back.',
  },
  table: {
    find: 'Find in this list',
    only: 'Show only',
    anyState: 'All states',
    order: 'Sort by',
    usualOrder: 'Usual order',
    off: 'Not in service',
    noMatch: 'Nothing matches the filter.',
    count: (shown: number, all: number, hasOlder: boolean) =>
      hasOlder ? `${shown} of the newest ${all}` : shown === all ? `${all} in all` : `${shown} of ${all} match`,
  },
  toasts: {
    show: 'Show the operation',
    ended: { succeeded: 'Done.', failed: 'It failed.', cancelled: 'It was cancelled.' },
  },
  chart: {
    view: (title: string) => `${title}: show as`,
    chart: 'Chart',
    table: 'Table',
    time: 'Time',
    unknown: '–',
  },
} as const;

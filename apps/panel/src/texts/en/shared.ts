/** English: what all dialogs and toasts share. */
export const shared = {
  dialogs: {
    typeName: (name: string) => `Type ${name} to go on`,
    more: 'More settings',
    range: (min: number, max?: number) =>
      max === undefined ? `Write a number of at least ${min}.` : `Write a number from ${min} to ${max}.`,
    otherName: 'This is another name.',
    waits: 'It is done as soon as its impact is known. Change something to take it back.',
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
  gone: {
    kinds: {
      service: { one: 'service', all: 'All services' },
      node: { one: 'node', all: 'All nodes' },
      site: { one: 'site', all: 'All sites' },
      operation: { one: 'operation', all: 'All operations' },
      message: { one: 'message', all: 'All messages' },
    },
    deleted: (name: string) => `${name} was deleted`,
    unknown: (kind: string) => `There is no such ${kind}`,
    unknownWhy: (kind: string) => `The address is wrong, or the ${kind} was deleted.`,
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

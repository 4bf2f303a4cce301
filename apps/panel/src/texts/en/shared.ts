/** English texts shared by dialogs, tables, toasts and charts. */
export const shared = {
  dialogs: {
    typeName: (name: string) => `Type ${name} to confirm`,
    more: 'More settings',
    range: (min: number, max?: number) =>
      max === undefined ? `Enter a number of at least ${min}.` : `Enter a number from ${min} to ${max}.`,
    otherName: 'The name does not match.',
    waits: 'This will be submitted as soon as the impact is known. Change any field to cancel.',
  },
  table: {
    find: 'Find in this list',
    only: 'Show only',
    anyState: 'All states',
    order: 'Sort by',
    usualOrder: 'Default order',
    off: 'Not in service',
    noMatch: 'Nothing matches the filter.',
    loaded: (shown: number) => `More than ${shown}`,
    count: (shown: number, all: number, hasOlder: boolean) =>
      hasOlder ? `${shown} of the newest ${all}` : shown === all ? `${all} in total` : `${shown} of ${all} match`,
  },
  gone: {
    kinds: {
      service: { one: 'service', all: 'All services' },
      node: { one: 'node', all: 'All nodes' },
      site: { one: 'site', all: 'All sites' },
      account: { one: 'account', all: 'All accounts' },
      accountImport: { one: 'import', all: 'All imports' },
      operation: { one: 'operation', all: 'All operations' },
      message: { one: 'message', all: 'All messages' },
    },
    deleted: (name: string) => `${name} was deleted`,
    closed: (kind: string) => `You have no access to this ${kind}`,
    closedWhy: (kind: string) => `The URL is wrong, or the ${kind} belongs to somebody else.`,
    unknown: (kind: string) => `There is no such ${kind}`,
    unknownWhy: (kind: string) => `The URL is wrong, or the ${kind} was deleted.`,
  },
  toasts: {
    show: 'Show the operation',
    ended: { succeeded: 'Done.', failed: 'The operation failed.', cancelled: 'The operation was cancelled.' },
    stillPending: 'The change is saved, but not in force everywhere yet.',
  },
  chart: {
    view: (title: string) => `${title}: show as`,
    chart: 'Chart',
    table: 'Table',
    time: 'Time',
    unknown: '–',
  },
} as const;

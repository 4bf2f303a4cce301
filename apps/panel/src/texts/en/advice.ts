import type { Call, RemedyOperation, RemedyParameter, RemedyWords } from '#libs/errors';

/** Where or how the panel does what an operation of the API does. */
const PLACES: Readonly<Record<RemedyOperation, string | ((call: Call) => string)>> = {
  'addresses.create': 'under Load balancing › Addresses',
  'changeControl.patch': 'under Settings',
  'changeSets.create': 'by staging a change',
  'cluster.setUp': 'under Settings › Cluster',
  'confirmations.confirm': 'under Activity › Revisions',
  'directorSettings.listKernelSettings': 'under Settings',
  'directorSettings.patch': 'under Settings › Directors',
  'events.list': 'under Activity',
  'failover.get': 'under Settings › Directors',
  'nodes.list': 'under Nodes',
  'policies.chooseDefault': 'under Policies',
  'revisions.list': 'under Activity › Revisions',
  'revisions.undo': 'on that page',
  'rollingRun.resume': ({ fields }) =>
    `and select “${fields?.cutConnections === true ? 'Cut connections' : 'Accept the outage'}”`,
  'siteMoves.cancel': 'on the site’s page',
  'siteMoves.move': 'under Sites',
  'siteMoves.release': 'on the pages of these sites',
  'stores.create': 'under Nodes › Storage',
  'users.changePassword': 'under My account',
  'virtualServices.create': ({ fields }) =>
    fields?.spec?.ports === undefined ? 'under Load balancing' : `with the ports ${fields.spec.ports.join(', ')}`,
  'virtualServices.patch': 'on the service’s page',
  'writerRoles.list': 'under High availability › Failover',
};

/** What the user does in the panel where a program would repeat its request with a parameter. */
const CHOICES: Readonly<Record<RemedyParameter, string | ((value: string | boolean) => string)>> = {
  acceptOutage: 'select “Accept the outage”',
  acceptRemovals: 'accept that they are removed',
  acceptWarnings: 'accept the warnings',
  code: 'enter a code',
  confirm: 'confirm it',
  confirmBlastRadius: 'confirm it',
  createAddress: 'let it be added with the service',
  encoding: (value) => `select the encoding ${value}`,
  force: 'remove it by force',
  ignoreCapacity: 'drain anyway',
  insistOnAddresses: 'use it anyway',
  skipFaultyLines: 'select “Skip faulty lines”',
  step: 'use the automatic resolution',
  thenDelete: (value) => (value === false ? 'drain without deleting' : 'delete the service'),
};

const remedyWords: RemedyWords = {
  call: (call) => {
    const place = PLACES[call.operation];
    return typeof place === 'string' ? place : place(call);
  },
  repeat: 'try again',
  repeatWith: (parameter, value) => {
    const choice = CHOICES[parameter];
    return typeof choice === 'string' ? choice : choice(value);
  },
  reload: 'reload the page',
  sendHeader: {
    Authorization: 'log in again',
    'If-Match': 'reload the page, then repeat your change',
    'X-CSRF-Token': 'reload the page',
  },
};

export const advice = {
  remedyWords,
  /** Separates the parts of a field's path, as in `Health › Checks 1 › Target`. */
  fieldPath: ' › ',
  labelled: (label: string) => `“${label}”`,
  entryOf: (place: number, field: string) => `Entry ${place} of ${field}`,
};

import { expect, it } from 'vitest';
import { judgeSiteAvailability, type SiteParts } from './site-availability.js';
import type { ServingState } from './site.dto.js';

const FINE = { state: 'working', spare: 'ready' } as const;
const DOWN = { state: 'down', spare: 'lost' } as const;
const on = (...states: ServingState[]) => states.map((state, index) => ({ nodeId: 'abc'.charAt(index), state }));
const to = (nodeIds: string) => ({ ...FINE, isDirect: false, nodeIds: new Set(nodeIds) });
const CLOSED = { ...DOWN, isDirect: false, nodeIds: null };
const SITE: SiteParts = {
  state: 'active',
  isJustChanged: false,
  nodes: on('serving', 'serving'),
  entrances: [to('ab')],
  store: FINE,
  database: FINE,
};

it.each<[string, Partial<SiteParts>, string]>([
  ['nothing has failed', {}, 'working null ready'],
  ['one of two app servers is dead', { nodes: on('serving', 'unknown'), entrances: [to('a')] }, 'working null lost'],
  ['one of three is dead', { nodes: on('serving', 'serving', 'unknown') }, 'working null ready'],
  ['one is drained', { entrances: [to('a')] }, 'working null lost'],
  ['one fails it, but still gets visitors', { nodes: on('serving', 'failed') }, 'partial servers lost'],
  ['only a drained one serves it', { nodes: on('failed', 'serving'), entrances: [to('a')] }, 'down servers lost'],
  ['all are silent', { nodes: on('unknown', 'unknown') }, 'unknown servers lost'],
  ['all are down', { nodes: on('unknown', 'unknown'), downNodeIds: new Set('ab') }, 'down servers lost'],
  ['its document root is missing', { rootFault: 'missing' }, 'down files ready'],
  ['it is new', { nodes: on('waiting', 'waiting'), entrances: [CLOSED], isJustChanged: true }, 'starting servers lost'],
  ['it is not set up after a minute', { nodes: on('waiting', 'waiting') }, 'down servers lost'],
  ['its balancer is down', { entrances: [CLOSED] }, 'down address lost'],
  ['one address of a pair is down', { entrances: [to('ab'), CLOSED] }, 'partial address lost'],
  ['it is at a node address', { entrances: [{ ...to('a'), isDirect: true, spare: 'none' }] }, 'working null none'],
  ['its database is down', { database: DOWN }, 'down database lost'],
  ['its store is down', { store: DOWN, nodes: on('failed', 'failed'), entrances: [CLOSED] }, 'down store lost'],
  [
    'its store fails over',
    { store: { ...DOWN, state: 'waiting' }, nodes: on('failed', 'failed') },
    'waiting store lost',
  ],
  ['it is suspended', { state: 'suspended', database: DOWN }, 'off null none'],
])('judges a site when %s', (_when, change, expected) => {
  const { state, cause, spare } = judgeSiteAvailability({ ...SITE, ...change });
  expect(`${state} ${cause} ${spare}`).toBe(expected);
});

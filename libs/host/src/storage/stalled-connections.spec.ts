import { expect, it } from 'vitest';
import { findStalledEnds } from './stalled-connections.js';

const line = (port: number, fields: string): string =>
  `0      212    10.77.0.11:${port} 10.77.0.6:2049 cubic wscale:9,9 rto:210 ${fields} delivered:257\n`;

it.each([
  ['a connection in use', line(816, 'lastsnd:760 lastack:760'), []],
  ['one lost packet', line(816, 'backoff:1 lastack:300 unacked:1'), []],
  ['a server that acknowledges but does not reply', line(816, 'lastrcv:40000 lastack:2900'), []],
  ['a busy server whose receive window is full', line(816, 'backoff:3 lastack:900 notsent:524288'), []],
  ['no connection', '', []],
  ['repeated retransmissions', line(816, 'backoff:4 lastack:4100 unacked:1'), ['10.77.0.11:816']],
  ['a server that died after acknowledging everything', line(816, 'lastack:31000'), ['10.77.0.11:816']],
  ['a new connection beside the old one', line(816, 'backoff:5 unacked:3') + line(702, ''), ['10.77.0.11:816']],
])('judges %s', (_name, listing, stalledEnds) => {
  expect(findStalledEnds(listing)).toEqual(stalledEnds);
});

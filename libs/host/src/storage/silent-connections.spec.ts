import { expect, it } from 'vitest';
import { findSilentPeers } from './silent-connections.js';

const line = (unreadBytes: number, peer: string, fields: string): string =>
  `${unreadBytes}      0      10.77.0.6:2049 ${peer} cubic wscale:9,9 rto:210 ${fields} delivered:257\n`;

it.each([
  ['a client that renews its lease', line(0, '10.77.0.12:812', 'lastrcv:9900 lastack:9900'), []],
  ['a client that has just sent', line(0, '10.77.0.12:812', ''), []],
  ['a client that waits for a hung server', line(180, '10.77.0.12:812', 'lastrcv:40000'), []],
  ['a client that was cut off', line(0, '[fd00::12]:812', 'lastrcv:15000'), ['[fd00::12]:812']],
  [
    'an old connection beside a new one',
    line(0, '10.77.0.12:812', 'lastrcv:29000') + line(0, '10.77.0.12:771', 'lastrcv:200'),
    ['10.77.0.12:812'],
  ],
  ['no connection', '', []],
])('judges %s', (_name, listing, peers) => {
  expect(findSilentPeers(listing, 15_000)).toEqual(peers);
});

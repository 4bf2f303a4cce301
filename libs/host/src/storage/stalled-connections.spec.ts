import { expect, it } from 'vitest';
import { areAllStalled } from './stalled-connections.js';

const line = (state: string, fields: string): string =>
  `${state} 0 0 10.77.0.11:816 10.77.0.6:2049 cubic wscale:9,9 rto:210 ${fields} delivered:257\n`;

it.each([
  ['a connection in use', line('ESTAB', 'lastsnd:760 lastack:760'), false],
  ['one lost packet', line('ESTAB', 'backoff:1 lastack:300'), false],
  ['a server that acknowledges but does not reply', line('ESTAB', 'lastrcv:40000 lastack:2900'), false],
  ['a new connection beside the old one', line('FIN-WAIT-1', 'backoff:5') + line('ESTAB', ''), false],
  ['repeated retransmissions', line('ESTAB', 'backoff:4 lastack:4100'), true],
  ['a server that died after acknowledging everything', line('ESTAB', 'lastack:31000'), true],
  ['an unanswered attempt to connect', line('SYN-SENT', 'backoff:3'), true],
  ['no connection', '', true],
])('judges %s', (_name, listing, isStalled) => {
  expect(areAllStalled(listing)).toBe(isStalled);
});

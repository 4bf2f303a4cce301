import { expect, it } from 'vitest';
import { findControllingIdentity } from './program-control.js';

const identities = [
  { name: 'mail', nodeId: 'mail-1', services: ['postfix'] },
  { name: 'phone', nodeId: 'pbx-1', services: ['asterisk'] },
];

it.each([
  ['the regular', 'mail-1', 'postfix', false, 'mail'],
  ['a standby', 'spare-1', 'asterisk', false, 'phone'],
  ['another regular', 'mail-1', 'asterisk', false, null],
  ['another regular that may take over', 'mail-1', 'asterisk', true, 'phone'],
  ['a node outside the group', 'web-1', 'postfix', true, null],
  ['a standby, for a program that no identity names', 'spare-1', 'nginx', true, null],
])('finds what controls a program on %s', (_, nodeId, program, spreadsOverSurvivors, identity) => {
  const spec = { identities, standbyIds: ['spare-1'], spreadsOverSurvivors };
  expect(findControllingIdentity([{ spec }], nodeId, program)).toBe(identity);
});

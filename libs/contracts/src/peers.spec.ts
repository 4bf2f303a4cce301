import { expect, it } from 'vitest';
import { MESSAGES_VERSION, messagesVersionOf } from './peers.js';

it.each([
  ['0.1.0', 1],
  ['0.1.99', 1],
  ['0.2.0', 2],
  ['0.2.0-rc.1', 2],
  ['0.2.99', 2],
  ['0.3.0', 3],
  ['0.3.99', 3],
  ['0.4.0', 4],
  ['0.4.99', 4],
  ['0.5.0', 5],
  ['0.10.0', MESSAGES_VERSION],
  ['1.0.0', MESSAGES_VERSION],
  ['unknown', 1],
  [null, 1],
])('an agent of release %s reads messages of version %i', (release, version) => {
  expect(messagesVersionOf(release)).toBe(version);
});

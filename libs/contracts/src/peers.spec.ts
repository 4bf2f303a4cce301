import { expect, it } from 'vitest';
import { MESSAGES_VERSION, messagesVersionOf, OLDEST_PEER_RELEASE, UNSUPPORTED_VERSIONS } from './peers.js';

it.each([
  ['0.4.0', 4],
  ['0.4.99', 4],
  ['0.5.0', 5],
  ['0.5.0-rc.1', 5],
  ['0.10.0', MESSAGES_VERSION],
  ['1.0.0', MESSAGES_VERSION],
  ['unknown', 4],
  [null, 4],
])('an agent of release %s reads messages of version %i', (release, version) => {
  expect(messagesVersionOf(release)).toBe(version);
});

it.each([
  ['0.1.0', true],
  ['0.2.0-rc.1', true],
  ['0.3.99', true],
  [`${OLDEST_PEER_RELEASE}.0`, false],
  ['0.10.0', false],
  ['0.30.0', false],
  ['10.3.0', false],
])('an agent of release %s is unsupported: %s', (release, isUnsupported) => {
  expect(UNSUPPORTED_VERSIONS.test(release)).toBe(isUnsupported);
});

import { expect, it } from 'vitest';
import { shortReason } from './short-reason.js';

it.each([
  [{ answer: '200' }, '10.80.0.32 port 80 answered 200 to GET /', '200, 3 ms'],
  [{ answer: 'connected' }, 'connected to 2001:db8::1 port 25', 'connected, 3 ms'],
  [{}, 'Drained: no connections are left', null],
  [{}, '10.80.0.32 port 80 answered 503 to GET /', null],
] as const)('shortens %j, "%s" to %s', (fields, reason, short) => {
  expect(shortReason({ ...fields, reason, checks: [{ lastLatencyMs: 2.6 }] })).toBe(short ?? reason);
});

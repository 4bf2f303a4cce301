import { expect, it } from 'vitest';
import { StateJudge } from './state-judge.js';

const NOW = new Date('2026-12-01T10:00:00Z');

it.each([
  ['a feature has just created', '2026-12-01T09:59:55+00:00', false],
  ['a feature created two minutes ago', '2026-12-01T09:58:00+00:00', true],
  ['the admin has created', null, true],
])('decides on the alarm of a failing service that %s', async (_what, providedAt, isJudged) => {
  const service = { id: 'dns', name: 'dns-udp', isEnabled: true, providedAt };
  const status = { state: 'down', applying: null, fresh: true, servers: [] };
  const current = { everyService: () => Promise.resolve([{ service, status }]) };
  const judge = new StateJudge(current as never, {} as never, {} as never, { now: () => NOW });
  expect((await judge.services()).get('dns') !== null).toBe(isJudged);
});

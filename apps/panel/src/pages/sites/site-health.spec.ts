import { expect, it } from 'vitest';
import { siteHealth } from './site-health.js';

it.each([
  ['active', 'down', ['waiting', 'waiting'], 0, 'applying'],
  ['active', 'degraded', ['serving', 'waiting'], 0, 'applying'],
  ['active', 'down', ['waiting', 'waiting'], 61, 'down'],
  ['active', 'down', ['waiting', 'failed'], 0, 'down'],
  ['active', 'down', [], 0, 'down'],
  ['suspended', 'up', ['suspended'], 0, 'off'],
  ['archived', 'down', [], 0, 'off'],
] as const)(
  'shows a site that is %s and %s on %j, %d s after a change, as %s',
  (wanted, state, nodes, seconds, shown) => {
    const updatedAt = new Date(Date.now() - seconds * 1000).toISOString();
    const status = { state, reason: '', nodes: nodes.map((one) => ({ state: one })) };
    expect(siteHealth({ updatedAt, spec: { state: wanted }, status }).state).toBe(shown);
  },
);

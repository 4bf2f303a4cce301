import { expect, it } from 'vitest';
import { linkHealth } from './link-health.js';

it.each([
  ['down', 'connecting', 0, 'applying'],
  ['down', 'connecting', 61, 'down'],
  ['down', 'failed', 0, 'down'],
  ['disabled', 'standby', 0, 'off'],
] as const)('shows a link that is %s and %s, %d s after a change, as %s', (state, onNode, seconds, shown) => {
  const updatedAt = new Date(Date.now() - seconds * 1000).toISOString();
  expect(linkHealth({ state, reason: '', nodes: [{ state: onNode }] }, updatedAt).state).toBe(shown);
});

import { expect, it } from 'vitest';
import type { ObservedOverlay } from '#libs/contracts';
import { judgeOverlayLinks } from './overlay-conditions.js';

it('degrades the cluster for a broken link between two running nodes, and not for a node that is down', () => {
  const overlay: ObservedOverlay = { publicKey: '', fault: null, links: [{ nodeId: 'b', name: 'b', state: 'down' }] };
  const first = { id: 'a', name: 'a', report: { overlay } };
  expect(judgeOverlayLinks([first, { id: 'b', name: 'b', report: null }])).toEqual([]);
  expect(judgeOverlayLinks([first, { id: 'b', name: 'b', report: {} }])).toEqual([
    { state: 'degraded', reason: 'a does not reach b through the overlay network.' },
  ]);
});

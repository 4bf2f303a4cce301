import { expect, it } from 'vitest';
import type { ObservedOverlay } from '#libs/contracts';
import type { Observation } from '../../fleet/observations/freshness.js';
import { describeGroup, handoverObstacle } from './director-readiness.js';
import type { SharedVirtualIps } from './shared-virtual-ips.js';

const NOW = new Date('2026-01-01T00:00:00Z');
const GROUP = {
  routerId: 1,
  virtualIps: [{ address: '192.0.2.80' }],
  directors: ['holder', 'standby'].map((id) => ({ id, name: id })),
} as unknown as SharedVirtualIps;

function describeWithLink(peer: string, state: ObservedOverlay['links'][number]['state']) {
  const observe = (id: string): Observation => {
    const report = {
      appliedRevision: 1,
      failover: { trouble: null, groups: [{ routerId: 1, isCarried: id === 'holder' }] },
      overlay: { fault: null, links: id === 'standby' ? [{ nodeId: peer, name: peer, state }] : [] },
    };
    return { observedAt: NOW, report } as unknown as Observation;
  };
  return describeGroup(GROUP, (id) => ({ observation: observe(id), revision: 1 }), NOW, null);
}

it('is not protected while the overlay between the directors is broken, but can be handed over', () => {
  expect(describeWithLink('holder', 'up').reason).toBeNull();
  expect(describeWithLink('witness', 'down').reason).toBeNull();
  const broken = describeWithLink('holder', 'small-packets-only');
  expect(broken.isProtected).toBe(false);
  expect(broken.reason).toContain('from standby to holder are lost');
  expect(handoverObstacle(broken)).toBeNull();
});

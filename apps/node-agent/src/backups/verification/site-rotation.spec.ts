import { expect, it } from 'vitest';
import { selectSites } from './site-rotation.js';

it('selects whole sites that are new, failed or a week old, and the longest waiting first', () => {
  const snapshot = { id: '1', at: new Date(), path: '/', without: [] };
  const keys = ['fresh', 'failed', 'old', 'shop-fresh', 'shop-new'];
  const parts = keys.map((key) => ({ key, name: key, site: key.split('-')[0]!, snapshot }));
  const statuses = Object.entries({ fresh: 19, failed: 19, old: 13, 'shop-fresh': 19 }).map(([key, day]) => {
    const at = `2026-12-${day}T04:00:00Z`;
    return { key, backedUpAt: at, verifiedAt: at, attemptedAt: at, failure: key === 'failed' ? 'No space.' : null };
  });
  const sites = selectSites(parts, statuses, { dueAt: new Date('2026-12-20T03:30:00Z') });
  expect(sites.map((site) => site.map(({ key }) => key))).toEqual([['shop-new', 'shop-fresh'], ['old'], ['failed']]);
});

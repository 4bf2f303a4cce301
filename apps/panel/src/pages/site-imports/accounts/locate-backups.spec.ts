import { expect, it } from 'vitest';
import { locateBackups } from './locate-backups.js';

const withCopy = (node: string, day: string) => ({
  node,
  directory: '/srv/imports',
  sources: [{ name: 'acme.tar.gz', kind: 'archive' as const, bytes: 1, changedAt: `${day}T00:00:00.000Z` }],
});

it('prefers a new upload to older backups of the same name on other nodes', () => {
  const nodes = [withCopy('a', '2026-12-01'), withCopy('b', '2026-12-20'), withCopy('c', '2026-12-10')];
  expect([...locateBackups(nodes)]).toEqual([['acme.tar.gz', 'b']]);
});

it('leaves out WordPress and dumps, unless the user has just uploaded them', () => {
  const node = withCopy('a', '2026-12-01');
  const sources = ['wordpress.tar.gz', 'shop.sql.gz', 'cpmove-shop.tar.gz'].flatMap((name) =>
    node.sources.map((source) => ({ ...source, name })),
  );
  expect([...locateBackups([{ ...node, sources }]).keys()]).toEqual(['cpmove-shop.tar.gz']);
  expect(locateBackups([{ ...node, sources }], 'wordpress.tar.gz').has('wordpress.tar.gz')).toBe(true);
});

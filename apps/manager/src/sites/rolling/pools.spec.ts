import { expect, it } from 'vitest';
import { servedSite, type ServedSite } from '#libs/contracts';
import { changedPools, withFormerPools } from './pools.js';

const shop: ServedSite = {
  id: '01JXYZ00000000000000000000',
  user: 'shop',
  uid: 200_001,
  store: 'main',
  domains: ['shop.example'],
  state: 'active',
  php: true,
  tls: null,
};
const forms: ServedSite[][] = [
  [],
  ...(['active', 'paused', 'suspended'] as const).flatMap((state) =>
    [true, false].map((php) => [{ ...shop, state, php }]),
  ),
];

it('keeps the pools through every change, and allows no writes that should be blocked', () => {
  for (const told of forms) {
    for (const wanted of forms) {
      const meanwhile = withFormerPools(told, wanted, ['main']);
      expect(changedPools(told, meanwhile)).toEqual([]);
      expect(meanwhile[0]?.state === 'active' && wanted[0]?.state !== 'active').toBe(false);
    }
  }
});

it('does not delay the pause and the cutover of a move', () => {
  const moved = { ...shop, state: 'paused', store: 'fast' } as const;
  expect(changedPools([shop], [moved])).toEqual([]);
  expect(withFormerPools([shop], [{ ...moved, php: false }], ['main', 'fast'])).toEqual([moved]);
});

it('frees the domains of a deleted site at once', () => {
  const [left] = withFormerPools([shop], [], ['main']);
  expect(servedSite.shape.domains.parse(left?.domains)).not.toContain('shop.example');
});

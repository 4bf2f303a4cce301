import { describe, expect, it } from 'vitest';
import { editTitle } from './edit-title.js';
import type { ObjectPair } from './revision.js';

const pair = (before: ObjectPair['before'], after: ObjectPair['after']): ObjectPair => ({
  type: 'virtual-service',
  id: 'S',
  name: 'shop',
  before,
  after,
});

describe(editTitle.name, () => {
  it.each([
    ['shop: scheduler wlc → rr', { scheduler: 'wlc', overrides: [] }, { scheduler: 'rr', overrides: ['scheduler'] }],
    ['shop: enabled yes → no', { is_enabled: true }, { is_enabled: false }],
    ['shop: health changed', { health: { password: 'one' } }, { health: { password: 'two' } }],
    ['shop: a 0 → 1, b 0 → 1, c 0 → 1 and 1 more', { a: 0, b: 0, c: 0, d: 0 }, { a: 1, b: 1, c: 1, d: 1 }],
    [null, null, { scheduler: 'rr' }],
  ])('is %s', (title, before, after) => {
    expect(editTitle([pair(before, after)], null)).toBe(title);
  });

  it('names the real server and its service', () => {
    const server: ObjectPair = { ...pair({ weight: 1 }, { weight: 9 }), type: 'real-server', name: '192.0.2.21:80' };
    expect(editTitle([server], 'shop')).toBe('shop on 192.0.2.21:80: weight 1 → 9');
  });

  it('returns no title for several objects, or for kinds of object that hold secrets', () => {
    const one = pair({ a: 0 }, { a: 1 });
    expect(editTitle([one, one], null)).toBeNull();
    expect(editTitle([{ ...one, type: 'sms-account' }], null)).toBeNull();
  });
});

import { describe, expect, it } from 'vitest';
import { FakeClock } from '../testing/fake-clock.js';
import { UsedStores } from './used-stores.js';

const s1 = { id: '01K0C0NTRACT0F8T0RAGE00000', name: 's1' };

describe(UsedStores.name, () => {
  it('reports why each store is unusable, and nothing for a working store', () => {
    const stores = new UsedStores(new FakeClock());
    expect(stores.states.troubleWith('s1')).toBe('The store s1 is not mounted on this node.');
    stores.see(s1, 'mounted', 'From 10.0.0.5.');
    expect(stores.states.troubleWith('s1')).toBeNull();
    stores.see(s1, 'hung', '10.0.0.5 does not answer.');
    expect(stores.states.troubleWith('s1')).toBe('The store s1 cannot be used: 10.0.0.5 does not answer.');
    stores.keep([]);
    expect(stores.states.troubleWith('s1')).toContain('not mounted');
    expect(stores.report()).toEqual([]);
  });

  it('awaits a replicated store that hangs for one minute, and no other store', () => {
    const clock = new FakeClock();
    const stores = new UsedStores(clock);
    const source = { kind: 'nfs' as const, servers: ['10.0.0.5'], path: '/s1', version: '4.1' as const, fsid: 1 };
    const isAwaited = (state: 'hung' | 'stale', isFloating: boolean): boolean => {
      stores.see({ ...s1, source: { ...source, isFloating } }, state, 'No answer.');
      return stores.states.isAwaited('s1');
    };
    expect([isAwaited('stale', true), isAwaited('hung', false), isAwaited('hung', true)]).toEqual([false, false, true]);
    clock.pass(60_000);
    expect(isAwaited('hung', true)).toBe(false);
  });

  it('reports each change once, with the time at which it began', () => {
    const clock = new FakeClock();
    const changes: string[] = [];
    const stores = new UsedStores(clock, ({ state }, former) => changes.push(`${former?.state ?? 'new'} → ${state}`));
    stores.see(s1, 'mounted', 'a');
    const since = stores.find('s1')?.since;
    clock.pass(1000);
    stores.see(s1, 'mounted', 'b');
    expect(stores.find('s1')).toMatchObject({ since, detail: 'b' });
    stores.see(s1, 'hung', 'c');
    expect(stores.find('s1')?.since).not.toBe(since);
    expect(changes).toEqual(['new → mounted', 'mounted → hung']);
  });
});

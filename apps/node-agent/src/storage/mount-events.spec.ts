import { setImmediate } from 'node:timers/promises';
import { expect, it, vi } from 'vitest';
import { MountEvents } from './mount-events.js';

it('waits for the listeners before an unmount, calls them after a mount, and goes on if one fails', async () => {
  const happened: string[] = [];
  const note = (text: string): Promise<void> => setImmediate().then(() => void happened.push(text));
  const warn = vi.fn();
  const events = new MountEvents({ apply: ({ kind }) => Promise.resolve(void happened.push(kind)) }, { warn });
  events.addListener({ beforeUnmount: () => Promise.reject(new Error('it hangs')) });
  events.addListener({
    beforeUnmount: (store, willReturn) => note(`before ${store} ${willReturn}`),
    afterMount: (store) => note(`after ${store}`),
  });
  const step = { store: 'main', target: '/srv/stores/main', reason: 'test' };
  await events.apply({ ...step, kind: 'unmount', isLazy: true }, true);
  await events.apply({ ...step, kind: 'bind', from: '/srv/exports/main' }, true);
  expect(happened).toEqual(['before main true', 'unmount', 'bind', 'after main']);
  expect(warn).toHaveBeenCalledExactlyOnceWith(expect.any(String), { store: 'main', error: 'it hangs' });
});

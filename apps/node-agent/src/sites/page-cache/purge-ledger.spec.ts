import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { PURGES_PER_ANSWER } from '#libs/contracts';
import { PurgeLedger } from './purge-ledger.js';

const NODES = 4;
const node = fc.nat(NODES - 1);
const step = fc.oneof(
  fc.record({ purgesAt: node, user: fc.constantFrom('shop', 'blog'), nowMs: fc.nat(5) }),
  fc.record({ asker: node, asked: node }),
);

describe(PurgeLedger.name, () => {
  it('brings every purge to every node, whatever the clocks say and whoever asks whom', async () => {
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
        const nodes = Array.from({ length: NODES }, () => ({
          ledger: new PurgeLedger(),
          cursors: new Map<number, string>(),
          /** The sites that were purged somewhere after their last purge on this node. */
          outdated: new Set<string>(),
        }));
        const ask = (asker: number, asked: number) => {
          const [own, other] = [nodes[asker], nodes[asked]];
          const answer = other?.ledger.listSince(own?.cursors.get(asked) ?? '') ?? { cursor: '', purges: [] };
          own?.cursors.set(asked, answer.cursor);
          const fresh = own?.ledger.merge(answer.purges) ?? [];
          for (const { user } of fresh) own?.outdated.delete(user);
          return fresh.length;
        };
        for (const one of steps) {
          if ('asker' in one) ask(one.asker, one.asked);
          else {
            const own = nodes[one.purgesAt];
            for (const other of nodes) if (other !== own) other.outdated.add(one.user);
            own?.ledger.merge([own.ledger.createPurge(one.user, `node-${one.purgesAt}`, one.nowMs)]);
          }
        }
        const askAround = () => nodes.reduce((sum, _, index) => sum + ask(index, (index + 1) % NODES), 0);
        for (let round = 0; round < NODES; round += 1) askAround();
        expect(nodes.flatMap(({ outdated }) => [...outdated])).toEqual([]);
        expect(askAround()).toBe(0);
      }),
      { seed: 11, numRuns: 300 },
    );
  });

  it('hands out many purges in several answers, and all of them again after a restart', () => {
    const ledger = new PurgeLedger();
    ledger.merge(Array.from({ length: PURGES_PER_ANSWER + 5 }, (_, n) => ({ user: `s${n}`, origin: 'a', stamp: 1 })));
    const first = ledger.listSince('');
    const second = ledger.listSince(first.cursor);
    expect([first.purges.length, second.purges.length]).toEqual([PURGES_PER_ANSWER, 5]);
    expect([ledger.isCurrent(first.cursor), ledger.isCurrent(second.cursor)]).toEqual([false, true]);
    const restarted = new PurgeLedger();
    restarted.merge(ledger.list());
    expect(restarted.listSince(second.cursor).purges).toEqual(first.purges);
  });
});

import { describe, expect, it, vi } from 'vitest';
import type { MachineState } from '#libs/contracts';
import type { MachinePart, PartResult } from '../machine-state/part.js';
import { FakeClock } from '../testing/fake-clock.js';
import { documentOf } from '../testing/machine-rig.js';
import { PatientPart } from './patient-part.js';

class SlowPart implements MachinePart {
  readonly id = 'stores';
  readonly name = 'stores';
  readonly asked: (number | undefined)[] = [];
  finish: () => void = () => undefined;

  reconcile(document: MachineState | null): Promise<PartResult> {
    this.asked.push(document?.revision);
    return new Promise((resolve) => {
      this.finish = () => resolve({ aim: String(document?.revision), steps: ['mkfs'], failures: [] });
    });
  }
}

describe(PatientPart.name, () => {
  it('lets slow work continue in the background, and reports its outcome later', async () => {
    const [slow, clock, document] = [new SlowPart(), new FakeClock(), documentOf(1)];
    const part = new PatientPart(slow, clock, () => undefined);
    const first = part.reconcile(document);
    clock.pass(3000);
    expect((await first).failures).toMatchObject([{ isPending: true }]);
    slow.finish();
    expect(await part.reconcile(document)).toEqual({ aim: '1', steps: ['mkfs'], failures: [] });
    expect(slow.asked).toEqual([1]);
  });

  it('reports a slow check of an applied document only after half a minute', async () => {
    const [slow, clock, document] = [new SlowPart(), new FakeClock(), documentOf(1)];
    const part = new PatientPart(slow, clock, () => undefined);
    const first = part.reconcile(document);
    slow.finish();
    await first;
    const failuresAfter = async (ms: number) => {
      const run = part.reconcile(document);
      clock.pass(ms);
      return (await run).failures;
    };
    expect(await failuresAfter(3000)).toEqual([]);
    expect(await failuresAfter(27_000)).toMatchObject([{ isPending: true }]);
  });

  it('delays the node only once for the same work, and calls back when the work ends', async () => {
    const [slow, clock, onEnd] = [new SlowPart(), new FakeClock(), vi.fn<() => void>()];
    const part = new PatientPart(slow, clock, onEnd);
    for (const [revision, ms] of [3000, 10].entries()) {
      const run = part.reconcile(documentOf(revision + 1));
      clock.pass(ms);
      expect((await run).failures).toMatchObject([{ isPending: true }]);
    }
    expect(onEnd).not.toHaveBeenCalled();
    slow.finish();
    await vi.waitFor(() => expect(onEnd).toHaveBeenCalledOnce());
  });

  it.each(['paused', 'active'] as const)('waits only briefly when a site was paused and is now %s', async (next) => {
    const [slow, clock] = [new SlowPart(), new FakeClock()];
    const part = new PatientPart(slow, clock, () => undefined, 'yields');
    const site = {
      id: '01JFQ0000000000000000000S1',
      user: 'shop',
      uid: 30_001,
      store: 'main',
      domains: ['shop.example'],
      php: true,
      tls: null,
    };
    const first = part.reconcile(documentOf(1, { sections: { sites: { served: [{ ...site, state: 'paused' }] } } }));
    slow.finish();
    await first;
    const second = part.reconcile(documentOf(2, { sections: { sites: { served: [{ ...site, state: next }] } } }));
    clock.pass(200);
    expect((await second).failures).toMatchObject([{ isPending: true }]);
  });

  it('continues with the newest document once the work for the previous one has ended', async () => {
    const [slow, clock] = [new SlowPart(), new FakeClock()];
    const part = new PatientPart(slow, clock, () => undefined);
    const first = part.reconcile(documentOf(1));
    clock.pass(3000);
    await first;
    const second = part.reconcile(documentOf(2));
    slow.finish();
    for (let turn = 0; turn < 10; turn += 1) await Promise.resolve();
    slow.finish();
    expect(await second).toMatchObject({ aim: '2', steps: ['mkfs', 'mkfs'] });
    expect(slow.asked).toEqual([1, 2]);
  });
});

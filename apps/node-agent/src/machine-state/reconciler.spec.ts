import { expect, it } from 'vitest';
import type { MachineState } from '#libs/contracts';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import type { MachinePart } from './part.js';
import { Reconciler } from './reconciler.js';

const ignore = (): void => undefined;

it('runs no further part until a prerequisite has succeeded', async () => {
  const document = { machineId: 'node', revision: 1, epoch: 1 } as MachineState;
  let failures = [{ subject: 'filter', message: 'nft is missing' }];
  const parts: MachinePart[] = [
    {
      id: 'rehearsal',
      name: 'filter',
      isPrerequisite: true,
      reconcile: () => Promise.resolve({ aim: '', steps: [], failures }),
    },
    { id: 'sites', name: 'sites', reconcile: () => Promise.resolve({ aim: '', steps: ['start PHP'], failures: [] }) },
  ];
  const reconciler = new Reconciler({
    documents: { current: () => document, currentOrigin: () => ({}) },
    member: () => ({ machineId: 'node', isLeaving: false }),
    parts,
    services: () => Promise.resolve([]),
    outbox: { event: ignore },
    clock: systemClock,
    log: new Log('error', ignore, () => new Date()),
    intervalMs: 60_000,
    onRun: ignore,
  });
  reconciler.start();
  expect(await reconciler.wake()).toMatchObject({ steps: [], applied: { sites: 0 } });
  failures = [];
  expect(await reconciler.wake()).toMatchObject({ steps: ['start PHP'], appliedRevision: 1 });
  await reconciler.stop();
});

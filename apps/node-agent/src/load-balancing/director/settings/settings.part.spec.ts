import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { FakeHost } from '#libs/testing';
import { expect, it, onTestFinished, vi } from 'vitest';
import { systemClock } from '../../../shared/clock.js';
import { StateDirectory } from '../../../shared/state-directory.js';
import { documentOf } from '../../../testing/machine-rig.js';
import { sharedIps } from '../../../testing/shared-ips.js';
import { SettingsPart } from './settings.part.js';

it('restarts connection sync on a port that was renamed or created again', async () => {
  const path = await mkdtemp(join(tmpdir(), 'directorate-settings-'));
  onTestFinished(() => rm(path, { recursive: true }));
  const { ipvs, modules } = new FakeHost();
  const port = { name: 'eth0', index: 2 };
  const part = new SettingsPart({
    ipvs,
    modules,
    folder: new StateDirectory(path),
    bootId: 'boot',
    clock: systemClock,
    device: () => port.name,
    deviceIndexOf: () => port.index,
    kernelFor: () => ({}),
    onUnknown: () => undefined,
    onConflict: () => undefined,
    checkIntervalMs: 0,
  });
  const document = documentOf(1, { sections: { failover: sharedIps() } });
  await part.reconcile(document);
  const started = vi.spyOn(ipvs, 'startDaemon');
  port.index = 3;
  await part.reconcile(document);
  await part.reconcile(document);
  port.name = 'lan0';
  await part.reconcile(document);
  expect(started.mock.calls.map(([daemon]) => daemon.interface)).toEqual(['eth0', 'eth0', 'lan0', 'lan0']);
});

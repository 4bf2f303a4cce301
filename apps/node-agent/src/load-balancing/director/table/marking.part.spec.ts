import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { directorSettings, serviceHealth, type DirectorVirtualService } from '#libs/contracts';
import { FakeHost } from '#libs/testing';
import { systemClock } from '../../../shared/clock.js';
import { documentOf, realServer, Rig, web } from '../../../testing/machine-rig.js';
import { MarkingPart } from './marking.part.js';

const MARK = 0x4401_0000;
const shop: DirectorVirtualService = {
  ...web,
  name: 'shop',
  key: { kind: 'firewall-mark', family: 'ipv4', mark: MARK },
  packets: {
    addresses: ['10.0.0.100', '10.0.0.101'],
    ports: [
      { protocol: 'tcp', from: 80, to: 80 },
      { protocol: 'tcp', from: 443, to: 450 },
    ],
  },
  health: serviceHealth.parse({ checks: [{ kind: 'tcp', intervalMs: 100, timeoutMs: 50, rise: 1, fall: 1 }] }),
  realServers: [realServer('10.0.0.11', { port: 0 }), realServer('10.0.0.12', { port: 0 })],
};

describe(MarkingPart.name, () => {
  let path: string;
  let host: FakeHost;
  let rig: Rig;
  let revision = 0;
  const serve = async (...virtualServices: DirectorVirtualService[]): Promise<void> => {
    const director = { virtualServices, adopted: [], settings: directorSettings.parse({}) };
    await rig.documents.accept(documentOf((revision += 1), { director }));
    await rig.reconciler.wake();
  };
  const marked = (): string[] | undefined =>
    host.marking.table?.marks.map(({ address, from, to, mark }) => `${address} ${from}-${to} ${mark - MARK}`);

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-marking-'));
    host = new FakeHost();
    rig = await new Rig(path, host).start();
  });
  afterEach(async () => {
    await rig.stop();
    await rm(path, { recursive: true });
  });

  it('marks each port range at each address, after the service is in the kernel', async () => {
    const apply = vi.spyOn(host.marking, 'apply').mockImplementation(async () => {
      expect(await host.ipvs.table()).toHaveLength(1);
    });
    await serve(shop);
    expect(apply).toHaveBeenCalled();
    apply.mockRestore();
    await rig.reconciler.wake();
    await expect
      .poll(marked)
      .toEqual(['10.0.0.100 80-80 0', '10.0.0.100 443-450 0', '10.0.0.101 80-80 0', '10.0.0.101 443-450 0']);
  });

  it('restores deleted rules, and reports the drift', async () => {
    await serve(shop);
    host.marking.table = null;
    await vi.waitFor(() => expect(marked()).toHaveLength(4));
    await vi.waitFor(() => expect(rig.has('drift-repaired')?.subject).toBe('packet marks'));
  });

  it('changes nothing when the agent restarts', async () => {
    await serve(shop);
    await rig.stop();
    const apply = vi.spyOn(host.marking, 'apply');
    rig = await new Rig(path, host).start();
    await rig.reconciler.wake();
    expect(apply).not.toHaveBeenCalled();
  });

  it('has no table when no service needs marks, or after the node leaves', async () => {
    await serve(shop);
    await serve(web);
    expect(marked()).toBeUndefined();
    await serve(shop);
    rig.isLeaving = true;
    await rig.reconciler.wake();
    expect(marked()).toBeUndefined();
  });

  it('reports why packets cannot be marked, but only if a service needs marks', async () => {
    vi.spyOn(host.marking, 'observe').mockRejectedValue(new Error('nft: not found'));
    await serve(web);
    expect(rig.reconciler.state().failures).toEqual([]);
    await serve(shop);
    expect(rig.reconciler.state().failures).toEqual([
      { subject: 'packet marks', message: 'nft: not found', part: 'packet-marks' },
    ]);
  });

  it('checks again after three seconds, even when a check is slow', async () => {
    let nowMs = 0;
    const observe = vi.spyOn(host.marking, 'observe').mockImplementation(() => {
      nowMs += 1000;
      return Promise.resolve(host.marking.table);
    });
    const part = new MarkingPart({ marking: host.marking, clock: { ...systemClock, monotonicMs: () => nowMs } });
    const director = { virtualServices: [shop], adopted: [], settings: directorSettings.parse({}) };
    const document = documentOf(1, { director });
    await part.reconcile(document);
    nowMs += 2900;
    await part.reconcile(document);
    expect(observe).toHaveBeenCalledTimes(1);
    nowMs += 200;
    host.marking.table = null;
    expect((await part.reconcile(document)).steps).not.toEqual([]);
    expect(marked()).not.toEqual([]);
  });

  it('probes servers without their own port at the first port of the service', async () => {
    await serve(shop);
    await vi.waitFor(() => expect(rig.director.health(shop.id, shop.realServers[0]!.id)?.state).toBe('up'));
    expect(rig.probed[0]?.target).toMatchObject({ address: '10.0.0.11', port: 80, virtualAddress: '10.0.0.100' });
  });

  it('probes the client path at the first port of the first virtual IP', async () => {
    const checks = [{ kind: 'tcp', path: 'virtual-service', intervalMs: 100, timeoutMs: 50 }];
    rig.alive.add('10.0.0.100');
    await serve({ ...shop, health: serviceHealth.parse({ checks }) });
    await vi.waitFor(() => expect(rig.probed.length).toBeGreaterThan(0));
    expect(rig.probed[0]?.target).toMatchObject({ address: '10.0.0.100', port: 80, sourceAddress: '10.0.0.2' });
  });
});

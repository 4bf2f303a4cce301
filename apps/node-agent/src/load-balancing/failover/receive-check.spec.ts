import { describe, expect, it, vi } from 'vitest';
import type { ArbiterSection } from '#libs/contracts';
import { FakeHost } from '#libs/testing';
import { documentOf } from '../../testing/machine-rig.js';
import { sharedIps } from '../../testing/shared-ips.js';
import { ReceiveCheck } from './receive-check.js';

describe(ReceiveCheck.name, () => {
  const { network } = new FakeHost();
  const receiveCheck = new ReceiveCheck({
    network,
    ownAddresses: () => [{ device: 'eth0', address: '10.0.0.2', prefixLength: 24, mac: null }],
  });
  const listen = async (...answering: string[]): Promise<boolean> => {
    network.neighbours.clear();
    for (const address of answering) network.neighbours.set(address, '02:00:00:00:00:09');
    await receiveCheck.listen(sharedIps(), documentOf(1));
    return receiveCheck.isDeaf();
  };

  it('does not count as the only director if its own link recovers during the check', async () => {
    vi.spyOn(network, 'probeNeighbour').mockResolvedValueOnce(null);
    await listen('10.0.0.3', '10.0.0.12');
    expect(receiveCheck.wasLeftAlone()).toBe(false);
  });

  it('counts as the only director while only servers answer, and for a few more rounds', async () => {
    const seen = [];
    for (const last of [12, 3, 3, 3, 3, 12, 99]) {
      await listen(`10.0.0.${last}`);
      seen.push(receiveCheck.wasLeftAlone());
    }
    expect(seen).toEqual([true, true, true, true, false, true, false]);
  });

  it('knows from the witness that it was left alone, in a network without a router', async () => {
    const arbiter = { voters: [{ addresses: ['10.9.0.4', '10.0.0.4'] }] } as unknown as ArbiterSection;
    await listen();
    network.neighbours.set('10.0.0.4', '02:00:00:00:00:04');
    await receiveCheck.listen(sharedIps(), documentOf(1, { sections: { arbiter } }));
    expect([receiveCheck.isDeaf(), receiveCheck.wasLeftAlone()]).toEqual([false, true]);
  });

  it('asks the router on its own device, if VRRP uses the overlay', async () => {
    const overOverlay = new ReceiveCheck({
      network: {
        routeTo: () => Promise.resolve({ device: 'eth0', via: '172.31.1.1', source: null }),
        probeNeighbour: (_address, device) => Promise.resolve(device === 'eth0' ? '02:00:00:00:00:01' : null),
      },
      ownAddresses: () => [{ device: 'dnet0', address: '10.0.0.2', prefixLength: 24, mac: null }],
    });
    await overOverlay.listen(sharedIps(), documentOf(1));
    expect(overOverlay.wasLeftAlone()).toBe(true);
  });

  it('reports that it receives nothing when no director or server answers twice in a row', async () => {
    expect(await listen('10.0.0.3')).toBe(false);
    expect(await listen('10.0.0.12')).toBe(false);
    expect(await listen()).toBe(false);
    expect(await listen()).toBe(true);
    expect(await listen('10.0.0.3')).toBe(false);
  });
});

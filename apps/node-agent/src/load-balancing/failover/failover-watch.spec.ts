import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { MachineState } from '#libs/contracts';
import type { OwnAddress } from '../../machine/machine-facts.js';
import { systemClock } from '../../shared/clock.js';
import { Log } from '../../shared/log.js';
import type { NewEvent } from '../../shared/new-event.js';
import { documentOf } from '../../testing/machine-rig.js';
import { sharedGroup, sharedIps } from '../../testing/shared-ips.js';
import { FailoverWatch } from './failover-watch.js';
import { LifeSigns } from './life-signs.js';
import type { PartitionState } from './partition-check.js';

const silent = new Log('error', () => undefined, () => new Date()); // prettier-ignore
const virtual: OwnAddress = { device: 'eth0', address: '10.0.0.100', prefixLength: 24, mac: null };

describe(FailoverWatch.name, () => {
  let path: string;
  let watch: FailoverWatch;
  let document: MachineState;
  let carried: OwnAddress[];
  let isDeaf: boolean;
  let wasLeftAlone: boolean;
  let partition: PartitionState;
  let isElsewhere: boolean;
  let isInSync: boolean;
  let aheadMs: number;
  let events: NewEvent[];
  const sign = async (name: string): Promise<string> =>
    (await readFile(join(path, name), 'utf8').catch(() => '')).trim();
  const isTold = (name: string, text: string) => vi.waitFor(async () => expect(await sign(name)).toBe(text));

  beforeEach(async () => {
    path = await mkdtemp(join(tmpdir(), 'directorate-watch-'));
    document = documentOf(1, { sections: { failover: sharedIps() } });
    [carried, isDeaf, isElsewhere, events] = [[], false, false, []];
    [isInSync, wasLeftAlone, aheadMs] = [true, false, 0];
    partition = 'neutral';
    const clock = {
      ...systemClock,
      now: () => new Date(Date.now() + aheadMs),
      monotonicMs: () => performance.now() + aheadMs,
    };
    watch = new FailoverWatch({
      partitionCheck: { run: () => Promise.resolve(), state: () => partition },
      routerCheck: { runIfDue: () => Promise.resolve() },
      part: { carried: () => carried, isRunning: () => Promise.resolve(true), isLinked: () => true },
      adverts: { report: () => [], close: () => undefined },
      switches: { report: () => [], poll: () => Promise.resolve() },
      channel: { configure: () => undefined },
      table: { syncToPeers: () => Promise.reject(new Error('no sync')) },
      catchUp: {
        isInSync: () => isInSync,
        fallBehind: () => {
          isInSync = false;
        },
        runIfDue: () => Promise.resolve(),
      },
      signs: new LifeSigns(path),
      receiveCheck: { isDeaf: () => isDeaf, wasLeftAlone: () => wasLeftAlone, listen: () => Promise.resolve() },
      isElsewhere: () => Promise.resolve(isElsewhere),
      document: () => document,
      clock,
      log: silent,
      onChange: () => undefined,
      outbox: { event: (event) => events.push(event) },
    });
    watch.start();
    await isTold('hold', '0');
  });
  afterEach(async () => {
    await watch.stop();
    await rm(path, { recursive: true });
  });

  it('reports who holds the addresses, and that they have moved', async () => {
    await vi.waitFor(() => expect(watch.report()?.groups).toMatchObject([{ routerId: 51, isCarried: false }]));
    carried = [virtual];
    await vi.waitFor(() => expect(watch.report()?.groups).toMatchObject([{ routerId: 51, isCarried: true }]));
    expect(events).toMatchObject([{ event: 'virtual-ips-moved', subject: '10.0.0.100 and 1 more' }]);
    expect(watch.report()?.trouble).toBeNull();
  });

  it('lowers its priority while it receives no packets, and reports that', async () => {
    isDeaf = true;
    await isTold('lower', '-150');
    await vi.waitFor(() => expect(watch.report()?.trouble).toContain('receives no packets'));
    isDeaf = false;
    await isTold('lower', '0');
  });

  it('keeps its addresses when another director returns, but takes none from that director', async () => {
    [carried, wasLeftAlone] = [[virtual], true];
    await isTold('lower', '3');
    carried = [];
    await isTold('lower', '0');
  });

  it('ranks itself by its side of a network partition', async () => {
    [carried, wasLeftAlone, partition] = [[virtual], true, 'isolated'];
    await isTold('lower', '-120');
    partition = 'claiming';
    await isTold('lower', '4');
  });

  it('takes back the addresses for which it is preferred only after a delay', async () => {
    document = documentOf(2, { sections: { failover: sharedIps({ groups: [sharedGroup({ isPreferred: true })] }) } });
    await isTold('lower', '-20');
    carried = [virtual];
    await isTold('lower', '0');
  });

  it('keeps a low priority after being cut off, until it has synced the connections', async () => {
    document = documentOf(2, { sections: { failover: sharedIps({ groups: [sharedGroup({ isPreferred: true })] }) } });
    [aheadMs, isDeaf] = [60_000, true];
    await isTold('lower', '-170');
    isDeaf = false;
    await isTold('lower', '-20');
    expect(await sign('hold')).toBe('0');
    isInSync = true;
    await isTold('lower', '0');
  });

  it('takes no addresses while failover is disabled, and re-arms afterwards', async () => {
    const disabledUntil = new Date(Date.now() + 60_000).toISOString();
    document = documentOf(2, { sections: { failover: sharedIps({ groups: [sharedGroup({ disabledUntil })] }) } });
    await isTold('disabled-51', '1');
    aheadMs = 60_000;
    await isTold('disabled-51', '0');
  });

  it('takes no addresses in maintenance', async () => {
    document = documentOf(2, { sections: { failover: sharedIps({ isHeld: true }) } });
    await isTold('hold', '1');
  });

  it('releases the addresses on request, and is ready again', async () => {
    await expect(watch.handOver()).rejects.toMatchObject({ code: 'not-carried' });
    carried = [virtual];
    const handed = watch.handOver();
    await isTold('hold', '1');
    [carried, isElsewhere] = [[], true];
    await expect(handed).resolves.toEqual({ addresses: ['10.0.0.100'] });
    await isTold('hold', '0');
  });

  it('hands its addresses over for good when the node shuts down', async () => {
    carried = [virtual];
    await vi.waitFor(() => expect(watch.report()?.groups).toMatchObject([{ isCarried: true }]));
    const withdrawn = watch.withdraw();
    await isTold('hold', '1');
    [carried, isElsewhere] = [[], true];
    await withdrawn;
    // The next poll would lift an ordinary hold before it sets the priority.
    isDeaf = true;
    await isTold('lower', '-150');
    expect(await sign('hold')).toBe('1');
  });

  it('keeps its addresses during a shutdown if no other director takes them', async () => {
    carried = [virtual];
    const outcome = expect(watch.withdraw()).rejects.toMatchObject({ code: 'not-taken-over' });
    await isTold('hold', '1');
    carried = [];
    await outcome;
    expect(await sign('hold')).toBe('0');
  });

  it('reports when no other director took over the addresses', async () => {
    carried = [virtual];
    const handed = watch.handOver();
    const outcome = expect(handed).rejects.toMatchObject({ code: 'not-taken-over' });
    await isTold('hold', '1');
    carried = [];
    await outcome;
    expect(await sign('hold')).toBe('0');
  });
});

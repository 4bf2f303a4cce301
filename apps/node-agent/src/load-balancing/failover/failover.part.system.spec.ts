import { chmod, mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir, uptime } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { BackgroundProcesses, SpawnRunner } from '#libs/host';
import { FakeHost } from '#libs/testing';
import type { OwnAddress } from '../../machine/machine-facts.js';
import type { PartResult } from '../../machine-state/part.js';
import { PendingEffects } from '../../machine-state/pending-effects.js';
import { systemClock } from '../../shared/clock.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { documentOf } from '../../testing/machine-rig.js';
import { sharedGroup, sharedIps } from '../../testing/shared-ips.js';
import { FailoverPart } from './failover.part.js';
import { LifeSigns } from './life-signs.js';

/** A fake keepalived that logs its starts and reloads, and refuses a configuration with router id 66. */
const PROGRAM = `#!/bin/sh
if [ "$1" = --config-test ]; then
  if grep -q 'virtual_router_id 66' "$3"; then echo 'no such router' >&2; exit 5; fi
  exit 0
fi
cd "$(dirname "$0")"
trap 'echo told >> runs' HUP
trap 'exit 0' TERM
echo started >> runs
while :; do sleep 0.05; done
`;

const own = (address: string): OwnAddress => ({ device: 'eth0', address, prefixLength: 24, mac: null });

describe(FailoverPart.name, () => {
  let base: string;
  let host: FakeHost;
  let part: FailoverPart;
  let addresses: OwnAddress[];
  let deviceIndex = 2;
  let effects: PendingEffects;
  const processes = new BackgroundProcesses();
  /** Simulates a restarted agent, which has the same files but nothing in memory. */
  const start = async (): Promise<void> => {
    effects = new PendingEffects(systemClock);
    part = new FailoverPart({
      effects,
      folder: new StateDirectory(join(base, 'failover')),
      signs: new LifeSigns(join(base, 'signs')),
      program: join(base, 'keepalived'),
      commands: new SpawnRunner(),
      network: host.network,
      processes,
      ownAddresses: () => addresses,
      device: () => 'eth0',
      deviceIndexOf: () => deviceIndex,
      clock: systemClock,
      random: () => 0,
      bootId: 'boot',
      onChange: () => undefined,
      onReconfigured: () => undefined,
    });
    await part.load();
  };
  const carry = (section = sharedIps()): Promise<PartResult> =>
    part.reconcile(documentOf(1, { sections: { failover: section } }));
  const runs = async (): Promise<string[]> =>
    (await readFile(join(base, 'runs'), 'utf8').catch(() => '')).split('\n').filter(Boolean);

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-failover-'));
    await writeFile(join(base, 'keepalived'), PROGRAM);
    await chmod(join(base, 'keepalived'), 0o755);
    host = new FakeHost();
    addresses = [own('10.0.0.2')];
    await start();
  });
  afterEach(async () => {
    await part.ending().reconcile(null);
    await rm(base, { recursive: true });
  });

  it('runs one keepalived across restarts of the agent, and reloads it on changes', async () => {
    expect((await carry()).failures).toEqual([]);
    await vi.waitFor(async () => expect(await runs()).toEqual(['started']));
    expect(await carry()).toMatchObject({ steps: [], failures: [] });
    await carry(sharedIps({ advertMilliseconds: 200 }));
    await vi.waitFor(async () => expect(await runs()).toEqual(['started', 'told']));
    await start();
    // A new agent cannot know whether the previous one reloaded keepalived.
    await carry(sharedIps({ advertMilliseconds: 200 }));
    await vi.waitFor(async () => expect(await runs()).toEqual(['started', 'told', 'told']));
    expect(await part.isRunning()).toBe(true);
  });

  describe('when a virtual IP joins a group', () => {
    const groupWith = (...ips: string[]) =>
      sharedIps({ groups: [sharedGroup({ addresses: ips.map((address) => ({ address, prefixLength: 24 })) })] });

    it('lets the operation wait until the active director has the address', async () => {
      await carry(groupWith('10.0.0.100'));
      addresses.push(own('10.0.0.100'));
      await carry(groupWith('10.0.0.100', '10.0.0.101'));
      await vi.waitFor(async () => expect(await runs()).toEqual(['started', 'told']));
      expect(effects.isIdle).toBe(false);
      addresses.push(own('10.0.0.101'));
      expect(await effects.waitForAll()).toEqual([]);
    });

    it.each([
      ['restarts a standby', ['10.0.0.101'], 'started'],
      ['only reloads the active director', ['10.0.0.100', '10.0.0.101'], 'told'],
    ])('%s that already has the address', async (_action, held, lastRun) => {
      await carry(groupWith('10.0.0.100'));
      await vi.waitFor(async () => expect(await runs()).toEqual(['started']));
      addresses.push(...held.map(own));
      await carry(groupWith('10.0.0.100', '10.0.0.101'));
      await vi.waitFor(async () => expect(await runs()).toEqual(['started', lastRun]));
    });

    it('does not wait on a standby', async () => {
      await carry(groupWith('10.0.0.100'));
      await carry(groupWith('10.0.0.100', '10.0.0.101'));
      expect(await effects.waitForAll()).toEqual([]);
    });
  });

  it('keeps the working configuration when keepalived refuses the new one', async () => {
    await carry();
    const { failures } = await carry(sharedIps({ groups: [sharedGroup({ routerId: 66 })] }));
    expect(failures[0]?.message).toContain('no such router');
    expect(await readFile(join(base, 'failover/keepalived.conf'), 'utf8')).toContain('virtual_router_id 51');
    expect(await part.isRunning()).toBe(true);
  });

  it('keeps the current configuration while the address of the node is missing', async () => {
    await carry();
    addresses = [];
    expect(await carry(sharedIps({ advertMilliseconds: 200 }))).toMatchObject({ steps: [], failures: [] });
  });

  it('restarts keepalived when its port was deleted and created again', async () => {
    await carry();
    await vi.waitFor(async () => expect(await runs()).toEqual(['started']));
    deviceIndex += 1;
    await carry();
    await vi.waitFor(async () => expect(await runs()).toEqual(['started', 'started']));
    expect((await carry()).steps).toEqual([]);
  });

  it('moves a virtual IP that stayed on a port after the port joined a bridge', async () => {
    addresses = [own('10.0.0.100'), { ...own('10.0.0.2'), device: 'br0' }];
    expect(part.carried(sharedIps())).toEqual([]);
    await carry();
    expect(await readFile(join(base, 'failover/keepalived.conf'), 'utf8')).toContain('10.0.0.100/24 dev br0');
  });

  it('restarts keepalived to move a held virtual IP to another device, which a reload does not do', async () => {
    await carry();
    await vi.waitFor(async () => expect(await runs()).toEqual(['started']));
    addresses = [own('10.0.0.100'), { ...own('10.0.0.2'), device: 'br0' }];
    await carry();
    await vi.waitFor(async () => expect(await runs()).toEqual(['started', 'started']));
    expect((await carry()).steps).toEqual([]);
  });

  it.each([
    ['restarts', 'an earlier group', [[101], [102]], 'started'],
    ['only reloads', 'a later group', [[103], [100], [101, 102]], 'told'],
    ['only reloads', 'the only remaining group', [[101, 102]], 'told'],
  ])('%s keepalived for a virtual IP that moves to %s', async (_action, _place, hosts, lastRun) => {
    const toAddress = (last: number) => ({ address: `10.0.0.${last}`, prefixLength: 24 });
    const toGroup = (ones: number[], index: number) =>
      sharedGroup({ routerId: 51 + index, addresses: ones.map(toAddress) });
    await carry(sharedIps({ groups: [[100], [101], [102]].map(toGroup) }));
    await vi.waitFor(async () => expect(await runs()).toEqual(['started']));
    await carry(sharedIps({ groups: hosts.map(toGroup) }));
    await vi.waitFor(async () => expect(await runs()).toEqual(['started', lastRun]));
  });

  it("lets keepalived add a virtual IP again that is ahead of the node's own address", async () => {
    await carry();
    addresses = [own('10.0.0.100'), own('10.0.0.2')];
    host.network.addresses = [...addresses];
    await carry();
    expect(host.network.history).toEqual([
      'sysctl -w net.ipv4.conf.eth0.promote_secondaries=1',
      'ip addr del 10.0.0.100/24 dev eth0',
    ]);
  });

  it('drops an address that another director has taken from a keepalived that died', async () => {
    host.network.addresses.push({ device: 'eth0', address: '10.0.0.100', prefixLength: 24 });
    addresses.push(own('10.0.0.100'));
    host.network.neighbours.set('10.0.0.100', '02:00:00:00:00:03');
    expect((await carry()).steps).toContain('ip addr del 10.0.0.100/24 dev eth0');
    expect(host.network.addresses).toEqual([]);
  });

  it('kills a keepalived that sends no heartbeats, and starts a new one', async () => {
    await carry();
    await vi.waitFor(async () => expect(await runs()).toEqual(['started']));
    await mkdir(join(base, 'signs'), { recursive: true });
    await writeFile(join(base, 'signs/keepalived'), '-1000\n');
    const now = vi.spyOn(systemClock, 'now').mockImplementation(() => new Date(Date.now() + 60_000));
    try {
      await vi.waitFor(async () => {
        await carry();
        expect(await runs()).toEqual(['started', 'started']);
      });
    } finally {
      now.mockRestore();
    }
  });

  it('kills a silent keepalived early once another director has taken its address', async () => {
    const KILL = 'kill keepalived because it has stopped responding';
    await carry();
    addresses.push(own('10.0.0.100'));
    host.network.addresses = [...addresses];
    let passedMs = 10_000;
    vi.spyOn(systemClock, 'now').mockImplementation(() => new Date(Date.now() + passedMs));
    vi.spyOn(systemClock, 'monotonicMs').mockImplementation(() => performance.now() + passedMs);
    onTestFinished(() => void vi.restoreAllMocks());
    const stepsAfterSilence = async (seconds: number) => {
      await writeFile(join(base, 'signs/keepalived'), `${Math.floor(uptime()) - seconds}\n`);
      passedMs += 3000;
      return (await carry()).steps;
    };
    await stepsAfterSilence(10);
    expect(await stepsAfterSilence(10), 'on a node that is only busy').not.toContain(KILL);
    host.network.neighbours.set('10.0.0.100', '02:00:00:00:00:03');
    expect(await stepsAfterSilence(-60), 'in a network partition').not.toContain(KILL);
    expect(await stepsAfterSilence(10), 'just after a pause of the whole machine').not.toContain(KILL);
    expect(await stepsAfterSilence(10)).toContain(KILL);
    await expect.poll(() => carry().then(() => host.network.addresses)).toEqual([own('10.0.0.2')]);
  });

  it('stops keepalived and cleans up when the directors no longer share virtual IPs', async () => {
    await carry();
    const ending = part.ending();
    expect((await ending.reconcile(documentOf(2))).failures).toEqual([]);
    expect(await part.isRunning()).toBe(false);
    await expect(stat(join(base, 'failover/keepalived.conf'))).rejects.toThrow('ENOENT');
    expect(await ending.reconcile(documentOf(2))).toEqual({ aim: '', steps: [], failures: [] });
  });
});

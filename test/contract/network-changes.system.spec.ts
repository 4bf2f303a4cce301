import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ulid } from 'ulid';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import type { NetworkChange } from '#libs/contracts';
import {
  type BackgroundProcess,
  BackgroundProcesses,
  type BackgroundStart,
  type HostCommand,
  LinuxLayout,
  SpawnRunner,
} from '#libs/host';
import { FakeHost } from '#libs/testing';
import { NetworkChanges } from '../../apps/node-agent/src/network/settings/network-changes.js';
import { SettingsFiles } from '../../apps/node-agent/src/network/settings/settings-files.js';
import { systemClock as clock } from '../../apps/node-agent/src/shared/clock.js';
import { Log } from '../../apps/node-agent/src/shared/log.js';
import { StateDirectory } from '../../apps/node-agent/src/shared/state-directory.js';

const here = `dtest-${process.pid}n`;
const ip = (...args: string[]) => new SpawnRunner().run({ program: 'ip', args });
const adding = (address: string, device = 'eth0'): NetworkChange => ({
  addAddresses: [{ device, address, prefixLength: 24 }],
});
const REPLACEMENT = { ...adding('10.97.0.9'), removeAddresses: ['10.97.0.2'] };
const inside = <T extends HostCommand>(command: T): T => ({
  ...command,
  program: '/bin/ip',
  args: ['netns', 'exec', here, command.program, ...command.args],
});

const SYSTEM_CONFIGURATION = `link add eth0 type veth peer name switch
link set switch up
link set eth0 up
addr add 10.97.0.2/24 dev eth0
addr add fd97::2/64 dev eth0 nodad
route add default via 10.97.0.3 src 10.97.0.2
route add ::/0 via fd97::3
route add 203.0.113.0/24 table 9 nexthop via 10.97.0.3 nexthop via 10.97.0.4
`;

async function boot(): Promise<void> {
  await ip('netns', 'add', here);
  await new SpawnRunner().run({ program: 'ip', args: ['-n', here, '-batch', '-'], stdin: SYSTEM_CONFIGURATION });
}

const powerOff = () => ip('netns', 'del', here);

/** The local routing table shows the addresses too. */
async function readRoutes(): Promise<string> {
  const { stdout } = await ip('-n', here, '-o', 'route', 'show', 'table', 'all');
  return stdout
    .replaceAll(' linkdown', '')
    .split('\n')
    .filter((line) => !/fe80|ff00|^local fd97/.test(line))
    .sort()
    .join('\n');
}

describe.runIf(process.getuid?.() === 0)(
  'network changes on a real kernel',
  () => {
    const processes = new BackgroundProcesses(null);
    const timers: BackgroundProcess[] = [];
    let directory: string;
    let changes: NetworkChanges;
    let before: string;
    let beforeBatch: () => Promise<void>;

    async function startAgent(bootId = 'first'): Promise<void> {
      const { network } = new FakeHost();
      network.neighbours.set('10.97.0.3', '02:00:00:00:00:03');
      const start = async (program: BackgroundStart): Promise<BackgroundProcess> => {
        const timer = await processes.start(inside(program));
        timers.push(timer);
        return timer;
      };
      const run = async (command: HostCommand) => {
        if (command.args[0] === '-batch') await beforeBatch();
        return new SpawnRunner().run(inside(command));
      };
      changes = new NetworkChanges({
        files: new SettingsFiles(new StateDirectory(directory), { start }),
        layout: new LinuxLayout({ run }),
        network,
        bootId,
        clock,
        log: new Log(
          'error',
          () => undefined,
          () => clock.now(),
        ),
        configuredDevice: null,
        document: () => null,
        ownAddresses: () => [],
        isClusterAddress: () => false,
        isCopy: () => false,
        outbox: { event: () => undefined },
        onChange: () => undefined,
        onAddressLost: () => undefined,
      });
      await changes.start();
    }

    async function reboot(): Promise<void> {
      await changes.stop();
      await powerOff();
      await boot();
      await startAgent(ulid());
    }

    const order = (change: NetworkChange, more = {}) =>
      changes.change(
        { change, confirmWithinSeconds: 600, dryRun: false, until: '2999-01-01T00:00:00Z', ...more },
        ulid(),
      );
    const untilAsBefore = () =>
      vi.waitFor(async () => expect(await readRoutes()).toBe(before), { timeout: 60_000, interval: 300 });

    beforeEach(async () => {
      directory = await mkdtemp(join(tmpdir(), 'directorate-network-'));
      beforeBatch = () => Promise.resolve();
      await boot();
      before = await readRoutes();
      await startAgent();
    });
    afterEach(async () => {
      await changes.stop();
      for (const timer of timers.splice(0)) await processes.signal(timer, 'SIGKILL');
      await powerOff();
      await rm(directory, { recursive: true });
    });

    it('keeps a confirmed address and all routes across a reboot, but not an unconfirmed address', async () => {
      await order(REPLACEMENT);
      await changes.confirm();
      const confirmed = await readRoutes();
      expect(confirmed).toMatch(/nexthop via 10.97.0.4.*default via 10.97.0.3.*local 10.97.0.9 /s);
      expect(confirmed).not.toContain('10.97.0.2 ');
      await order(adding('10.98.0.2'));
      await reboot();
      expect(await readRoutes()).toBe(confirmed);
      expect(changes.report().pending).toBeNull();
    });

    it('rolls back at the deadline, also without the timer', async () => {
      await order(REPLACEMENT, { confirmWithinSeconds: 1 });
      for (const timer of timers) await processes.signal(timer, 'SIGKILL');
      await untilAsBefore();
    });

    it('rolls back without the agent, and refuses a late confirmation', async () => {
      await changes.stop();
      await order(REPLACEMENT, { confirmWithinSeconds: 1 });
      await untilAsBefore();
      await expect(changes.confirm()).rejects.toThrow('No network change is pending');
    });

    it('rolls back a change that was so slow that the timer ran out before it', async () => {
      const areTimersAlive = () => Promise.all(timers.map((timer) => processes.isAlive(timer)));
      beforeBatch = () => expect.poll(areTimersAlive, { timeout: 60_000 }).toEqual([false]);
      await expect(order(REPLACEMENT, { confirmWithinSeconds: 1 })).rejects.toThrow('failed and was rolled back');
      expect(await readRoutes()).toBe(before);
    });

    it('keeps a change pending across a restart of the agent, and accepts no second one', async () => {
      await order(REPLACEMENT);
      await changes.stop();
      await startAgent();
      await expect(order(adding('10.98.0.2'))).rejects.toThrow('Another network change is pending');
      await changes.undo();
      expect(await readRoutes()).toBe(before);
    });

    it('changes nothing in a dry run, or if the change does not fit', async () => {
      expect((await order(REPLACEMENT, { dryRun: true })).steps).toContain('ip addr del 10.97.0.2/24 dev eth0');
      await expect(order(REPLACEMENT, { until: '2020-01-01T00:00:00Z' })).rejects.toThrow('too late');
      const refusals: [NetworkChange, string][] = [
        [{ removeAddresses: ['10.97.0.2'] }, 'failed and was rolled back'],
        [{ removeAddresses: ['10.97.0.8'] }, 'own static addresses'],
        [adding('10.97.0.3'), 'Another host'],
        [adding('10.97.0.2'), 'already has'],
        [adding('10.97.0.255'), 'not an address that a host can use'],
        [adding('10.97.0.9', 'eth7'), 'no interface eth7'],
        [{ setBond: { name: 'bond0', members: ['eth0', 'eth7'] } }, 'no port eth7'],
        [{ removeBond: 'eth0' }, 'has not created'],
      ];
      for (const [change, words] of refusals) await expect(order(change)).rejects.toThrow(words);
      expect(await readRoutes()).toBe(before);
    });
  },
  120_000,
);

import { setImmediate as turn } from 'node:timers/promises';
import { beforeEach, describe, expect, it } from 'vitest';
import { FakeHost } from '#libs/testing';
import { FakeClock } from '../testing/fake-clock.js';
import { SystemCommands } from './system-commands.js';

const until = '2026-03-01T12:05:00.000Z';
const order = { attemptId: '01JXYZ00000000000000000001', version: '0.3.1', until };
const member = { caPem: '', endpoints: { addresses: ['10.0.0.5'], redisPort: 7379, apiPort: 7443, sequence: 1 } };

let system: FakeHost['system'];
let clock: FakeClock;

const agent = (agentVersion = '0.3.0', bootId = 'first'): SystemCommands =>
  new SystemCommands({ system, clock, agentVersion, bootId, member: () => member });

/** Lets a command run until it sleeps, changes the host, and wakes the command. */
async function meanwhile(change: () => void, ms = 1000): Promise<void> {
  await turn();
  change();
  clock.pass(ms);
}

beforeEach(() => {
  system = new FakeHost().system;
  clock = new FakeClock();
});

describe('node.reboot', () => {
  it('reboots once, although the command is delivered again after the reboot', async () => {
    expect(await agent().reboot({ bootId: 'first', until })).toEqual({ hasRebooted: false });
    expect(await agent('0.3.0', 'second').reboot({ bootId: 'first', until })).toEqual({ hasRebooted: true });
    expect(system.reboots).toBe(1);
  });

  it('is refused when it arrives late', async () => {
    clock.pass(301_000);
    await expect(agent().reboot({ bootId: 'first', until })).rejects.toThrow('expired at 2026-03-01T12:05');
    expect(system.reboots).toBe(0);
  });

  it('is refused by an agent that systemd would not start again', async () => {
    system.able = [];
    await expect(agent().reboot({ bootId: 'first', until })).rejects.toThrow('systemd unit directorate-agent');
    expect(system.reboots).toBe(0);
  });
});

describe('node.upgrade', () => {
  it('is finished by the restarted agent, which does not start apt again however late it is', async () => {
    void agent().upgrade(order);
    await turn();
    clock = new FakeClock(Date.parse('2026-03-01T13:00:00Z'));
    system.agentPackageVersion = '0.3.1';
    const upgraded = agent('0.3.1').upgrade(order);
    await meanwhile(() => system.endUpgrade('succeeded'));
    expect(await upgraded).toEqual({ version: '0.3.1' });
    expect(system.upgradesStarted).toEqual(['0.3.1']);
  });

  it("reports the end of apt's output, and why the package lists are old", async () => {
    system.listFault = 'E: Failed to fetch http://apt.example/InRelease';
    const upgraded = agent().upgrade(order);
    const output = `${'Reading package lists...\n'.repeat(500)}E: Version '0.3.1' for 'directorate-agent' was not found\n`;
    await meanwhile(() => system.endUpgrade('failed', output));
    await expect(upgraded).rejects.toThrow(
      /^apt failed: .{0,400}E: Version '0.3.1' .* was not found .*Failed to fetch/,
    );
  });

  it('does not take old package lists for the newest version', async () => {
    system.listFault = 'E: Failed to fetch';
    await expect(agent().upgrade({ ...order, version: null })).rejects.toThrow('Failed to fetch');
    expect(system.upgradesStarted).toEqual([]);
  });

  it('fails if the new package does not restart the agent', async () => {
    const upgraded = agent().upgrade(order);
    system.agentPackageVersion = '0.3.1';
    await meanwhile(() => system.endUpgrade('succeeded'));
    await meanwhile(() => undefined, 120_000);
    await expect(upgraded).rejects.toThrow('systemctl restart directorate-agent');
  });

  it('starts neither late nor beside another upgrade', async () => {
    const next = { ...order, attemptId: '01JXYZ00000000000000000002' };
    await system.startUpgrade(order.attemptId, null);
    await expect(agent().upgrade(next)).rejects.toThrow('still running');
    system.endUpgrade('failed');
    clock.pass(301_000);
    await expect(agent().upgrade(next)).rejects.toThrow('expired');
    expect(system.upgradesStarted).toHaveLength(1);
  });
});

describe("node.upgrade from the manager's repository", () => {
  const repository = { id: '01JXYZ00000000000000000003', publicKey: '', spareAddresses: ['10.0.0.2'] };

  it('waits for a manager, and downloads from the standby while the quorum IP does not answer', async () => {
    const upgraded = agent().upgrade({ ...order, repository });
    await meanwhile(() => (system.repositoryAddresses = ['10.0.0.2']), 5000);
    await meanwhile(() => system.endUpgrade('succeeded'));
    await upgraded;
    expect(system.upgradeFiles?.paths).toEqual(['from-10.0.0.2.deb']);
    expect(system.hasDownloads).toBe(false);
  });

  it('gives up after three minutes, with nothing installed', async () => {
    const upgraded = agent().upgrade({ ...order, repository });
    await meanwhile(() => undefined, 180_000);
    await expect(upgraded).rejects.toThrow(/port 7443, so nothing was installed: Could not connect to 10.0.0.5/);
    expect(system.upgradesStarted).toEqual([]);
  });

  it.each([false, true])("updates the node's own lists only for a missing dependency: %j", async (needsSources) => {
    Object.assign(system, { needsSources, repositoryAddresses: ['10.0.0.5'], listFault: 'E: Failed to fetch' });
    const failure = agent()
      .upgrade({ ...order, repository })
      .catch(String);
    await meanwhile(() => system.endUpgrade('failed', 'E: Broken packages'));
    expect(await failure).toMatch(needsSources ? /Broken packages.*Failed to fetch/ : /Broken packages[^:]*$/);
  });
});

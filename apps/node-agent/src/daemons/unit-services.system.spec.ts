import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { BackgroundProcesses, InstalledUnits } from '#libs/host';
import { systemClock } from '../shared/clock.js';
import { StateDirectory } from '../shared/state-directory.js';
import { CAN_RUN_SYSTEMD, startUserSystemd, type UserSystemd } from '../testing/user-systemd.js';
import { ServiceCatalogue } from './service-catalogue.js';
import { ServiceRecords } from './service-records.js';
import { ServiceSupervisor } from './service-supervisor.js';
import { UnitServices } from './unit-services.js';

const UNIT = 'phone.service';
const SLEEP = 'ExecStart=/bin/sleep 600';

describe.runIf(CAN_RUN_SYSTEMD)('a systemd unit in the service catalogue', () => {
  let base: string;
  let systemd: UserSystemd;
  let supervisor: ServiceSupervisor;
  let byRole: boolean | null;
  const systemctl = async (...args: string[]): Promise<string> =>
    (await systemd.commands.run({ program: 'systemctl', args })).stdout.trim();
  const show = (property: string): Promise<string> => systemctl('show', '--value', `--property=${property}`, UNIT);
  const define = (entry: object, file = 'phone'): Promise<void> =>
    writeFile(join(base, `catalogue/${file}.json`), JSON.stringify({ name: 'phone', ...entry }), { mode: 0o644 });
  const settle = (isWanted: boolean | null): Promise<string | null> => {
    byRole = isWanted;
    return supervisor.settle(['phone']);
  };

  async function install(...lines: string[]): Promise<void> {
    const text = ['[Unit]', 'DefaultDependencies=no', '[Service]', ...lines, '[Install]', 'WantedBy=default.target'];
    await writeFile(join(systemd.unitsDir, UNIT), text.join('\n'));
    await systemctl('daemon-reload');
  }

  async function startAgent(): Promise<void> {
    const records = new ServiceRecords(new StateDirectory(base), 'boot');
    await records.load();
    supervisor = new ServiceSupervisor({
      catalogue: new ServiceCatalogue(join(base, 'catalogue')),
      records,
      processes: new BackgroundProcesses(),
      units: new UnitServices(new InstalledUnits(systemd.commands, systemd.runtimeUnitsDir), records),
      clock: systemClock,
      random: () => 0,
      stateDir: base,
      byRole: () => byRole,
      onChange: () => undefined,
    });
  }

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-units-'));
    await mkdir(join(base, 'catalogue'));
    systemd = await startUserSystemd(base);
    byRole = null;
    await define({ unit: UNIT });
    await startAgent();
  });
  afterEach(async () => {
    await systemd.stop();
    await rm(base, { recursive: true });
  });

  it('is left alone until an identity names it, except on command', async () => {
    await install(SLEEP);
    await systemctl('enable', '--now', UNIT);
    expect(await supervisor.reconcile([])).toEqual([]);
    expect(supervisor.status()).toMatchObject([{ name: 'phone', state: 'running', detail: UNIT }]);
    await supervisor.control('phone', 'stop');
    expect(await show('ActiveState')).toBe('inactive');
    await supervisor.control('phone', 'start');
    await supervisor.reconcile([]);
    await supervisor.stopAll();
    expect([await show('ActiveState'), await show('UnitFileState')]).toEqual(['active', 'enabled']);
  });

  it('runs only on the holder, also if it forks, and survives a restart of the agent', async () => {
    await install('Type=forking', "ExecStart=/bin/sh -c 'sleep 600 &'");
    await systemctl('enable', '--now', UNIT);
    expect(await settle(false)).toBeNull();
    expect([await show('ActiveState'), await show('UnitFileState')]).toEqual(['inactive', 'disabled']);
    await expect(supervisor.control('phone', 'start')).rejects.toThrow('controlled by an identity');
    expect(await settle(true)).toBeNull();
    expect(await show('Before')).toContain('directorate-shutdown.service');
    const run = await show('InvocationID');
    await startAgent();
    expect(await settle(true)).toBeNull();
    expect([await show('ActiveState'), await show('InvocationID')]).toEqual(['active', run]);
    await settle(null);
    expect(await show('ActiveState')).toBe('inactive');
  });

  it('keeps running with a broken entry, and still stops when its role moves', async () => {
    await install(SLEEP);
    await settle(true);
    await define({ unit: 'phone' });
    await startAgent();
    expect(await settle(true)).toContain('There is no service phone');
    expect(await show('ActiveState')).toBe('active');
    await settle(false);
    expect(await show('ActiveState')).toBe('inactive');
  });

  it.each(['no', 'always'])('counts as crashing after three crashes with Restart=%s', async (restart) => {
    await install(SLEEP, `Restart=${restart}`);
    await settle(true);
    for (let crashes = 0; crashes < 3; crashes += 1) {
      expect(supervisor.describeCrashLoop(['phone'])).toBeNull();
      const pid = await show('MainPID');
      await systemctl('kill', '--kill-who=main', '--signal=SIGKILL', UNIT);
      await expect.poll(() => show('MainPID')).not.toBe(pid);
      await expect.poll(() => settle(true)).toBeNull();
    }
    expect(supervisor.describeCrashLoop(['phone'])).toContain('crashed 3 times');
  });

  it('is killed if its stop hangs', async () => {
    await install(SLEEP, 'KillSignal=SIGCONT', 'TimeoutStopSec=600', 'Restart=always');
    await settle(true);
    const stopped = settle(false);
    await expect.poll(() => show('ActiveState')).toBe('deactivating');
    await supervisor.kill(['phone']);
    expect(await stopped).toBeNull();
    expect(await show('MainPID')).toBe('0');
  });

  it('makes a standby unready if it is missing, and fails the holder if it does not start', async () => {
    expect(await settle(false)).toContain('phone.service is not installed');
    await install('Type=forking', 'ExecStart=/bin/false');
    expect(await settle(false)).toBeNull();
    expect(await settle(true)).toContain('phone.service failed');
  });

  it("is refused if it is a pattern, is Directorate's own, or is listed twice", async () => {
    for (const unit of ['*.service', 'phone@.service', 'directorate-agent.service', UNIT]) {
      await define({ name: 'second', unit }, 'second');
      expect((await supervisor.reconcile([])).map(({ message }) => message).join()).toMatch(/^\/unit: /);
    }
  });
});

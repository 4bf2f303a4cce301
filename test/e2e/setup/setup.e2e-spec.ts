import { execFile } from 'node:child_process';
import { appendFile, readFile, rename, stat, writeFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createApiClient, unwrap } from '#libs/api-client';
import { readCliConfig, readManagerConfig } from '#libs/config';
import { SpawnRunner } from '#libs/host';
import { fault } from '#libs/installation';
import { backUp } from '../../../apps/manager/src/manager-backup/back-up.js';
import { restore } from '../../../apps/manager/src/manager-backup/restore/restore.js';
import { diagnose } from '../../../apps/manager/src/doctor/diagnosis.js';
import { examine } from '../../../apps/manager/src/doctor/doctor.js';
import { readWishes } from '../../../apps/manager/src/setup/answers.js';
import { setup } from '../../../apps/manager/src/setup/setup.js';
import { InstalledMachine } from './machine.js';

let machine: InstalledMachine;
beforeAll(async () => {
  machine = await InstalledMachine.prepare();
});
afterAll(() => machine.stop());

/** Runs setup as the command line does, and returns its output. */
const run = (...flags: string[]): ReturnType<typeof runOn> => runOn(machine, ...flags);

async function runOn(machine: InstalledMachine, ...flags: string[]): Promise<{ isDone: boolean; text: string }> {
  const from = join(machine.dir, 'answers');
  await writeFile(from, machine.answers);
  const wishes = await readWishes(['--from', from, ...flags], (path) => readFile(path, 'utf8'));
  const lines: string[] = [];
  const isDone = await setup(machine.site, wishes, null, (line) => lines.push(line));
  return { isDone, text: lines.join('\n') };
}

describe('setup on a host that has PostgreSQL and the package', () => {
  const asked = ['--name', 'hosting', '--quorum-ip', '10.77.0.1', '--topology', 'two-nic'];

  it('asks for missing values before it changes anything', async () => {
    await expect(run()).rejects.toMatchObject({
      message: expect.stringContaining('Quorum IP was not specified') as string,
    });
    await expect(stat(machine.site.settingsDir)).rejects.toThrow('ENOENT');
  });

  it('refuses a port that is in use before it changes anything', async () => {
    const other = createServer();
    await new Promise<void>((resolve) => other.listen(machine.apiPort, resolve));
    const { isDone, text } = await run(...asked);
    await new Promise((resolve) => other.close(resolve));
    expect(isDone).toBe(false);
    expect(text).toContain(`Port ${machine.apiPort}: in use by another program`);
    await expect(stat(machine.site.settingsDir)).rejects.toThrow('ENOENT');
  });

  it('resumes after an interruption, and starts a manager for the requested cluster', async () => {
    machine.failing = 'start directorate-manager';
    await expect(run(...asked)).rejects.toThrow('a test lets it fail');
    const { isDone, text } = await run(...asked);
    expect(isDone, text).toBe(true);
    expect(text).toContain(`https://10.77.0.1:${machine.apiPort}`);
    const password = /one-time password (\S+)/.exec(text)?.[1] ?? '';
    const caPem = await readFile(join(machine.site.stateDir, 'pki', 'ca.pem'), 'utf8');
    const api = createApiClient({ url: `https://127.0.0.1:${machine.apiPort}`, caPem, token: null });
    const session = unwrap(await api.POST('/api/v1/sessions', { body: { username: 'admin', password } }));
    expect(session.body).toBeDefined();
  });

  it('keeps the settings that it was not asked to change', async () => {
    const before = await machine.environment();
    machine.calls.length = 0;
    const { isDone, text } = await run('--name', 'renamed');
    expect(isDone, text).toBe(true);
    expect(text).toContain('renamed, two-nic, quorum IP 10.77.0.1');
    expect(text).toContain('with your existing password');
    expect(await machine.environment()).toEqual(before);
    expect(machine.calls.filter((call) => call.includes('restart'))).toEqual([]);
  });

  it('lets only the manager and root read its settings', async () => {
    for (const name of ['manager.env', 'redis.conf']) {
      const { mode, uid } = await stat(join(machine.site.settingsDir, name));
      expect([mode & 0o777, uid]).toEqual([0o640, 0]);
    }
  });

  it('creates no new keys for a cluster that is already in the database', async () => {
    const pki = join(machine.site.stateDir, 'pki');
    await rename(pki, `${pki}.lost`);
    await expect(run()).rejects.toThrow('this host does not have its keys');
    await expect(stat(pki)).rejects.toThrow('ENOENT');
    await rename(`${pki}.lost`, pki);
  });

  it('writes a diagnosis with what is needed for troubleshooting, and without secrets', async () => {
    const file = join(machine.site.settingsDir, 'manager.env');
    const settings = await readFile(file, 'utf8');
    const planted = 'dt_planted0planted1planted2planted3planted4pla';
    await appendFile(file, `NOTE="curl with ${planted}"\nMAIL_PASSWORD=planted5\n`);
    const text = await diagnose({ ...machine.site, commands: new SpawnRunner() }, {});
    await writeFile(file, settings);
    for (const title of ['Doctor', 'Settings', 'Packages', 'Journal', 'Machines', 'Events'])
      expect(text).toContain(`== ${title} ==`);
    expect(text).toContain('DATABASE_URL=');
    expect(text).not.toMatch(/== (Machines|Open alarms|Operations|Events) ==\nnot available/);
    const key = (await readFile(join(machine.site.stateDir, 'secrets.key'), 'utf8')).trim();
    const redis = readManagerConfig(await machine.environment()).redis.password;
    for (const secret of [key, redis, 'planted']) expect(text).not.toContain(secret ?? 'planted');
  });

  it('passes doctor, which reports a stopped service and continues with its other checks', async () => {
    const faults = async (): Promise<string[]> =>
      (await examine(machine.site, {})).filter(({ state }) => state === 'fault').map(({ what }) => what);
    expect(await faults()).toEqual([]);
    await appendFile(join(machine.site.settingsDir, 'manager.env'), 'DIRECTORATE_API_PROT=443\n');
    expect((await examine(machine.site, {})).find(({ what }) => what === 'Settings')?.state).toBe('warning');
    for (const unit of ['directorate-manager.service', 'directorate-redis.service', 'postgresql']) {
      await machine.stopUnit(unit);
    }
    expect(await faults()).toEqual(['PostgreSQL', 'Redis', 'Manager']);
    const refused = await run();
    expect(refused.isDone).toBe(false);
    expect(refused.text).toContain('systemctl start postgresql');
    await machine.startPostgres();
    const { isDone, text } = await run();
    expect(isDone, text).toBe(true);
  });

  it('lets root back up and restore, as the user that PostgreSQL knows', async () => {
    const config = readManagerConfig(await machine.environment());
    const file = join(machine.dir, 'whole.backup');
    await backUp(machine.site, config, { file, passphrase: null });
    await machine.stopUnit('directorate-manager.service');
    const restored = await restore(machine.site, config, { file, passphrase: null });
    expect(restored.head.clusterName).toBe('renamed');
    const [state, key] = [await stat(machine.site.stateDir), await stat(join(machine.site.stateDir, 'secrets.key'))];
    expect([key.uid, key.mode & 0o777, process.geteuid?.()]).toEqual([state.uid, 0o600, 0]);
    const { isDone, text } = await run();
    expect(isDone, text).toBe(true);
    expect(text).toContain('renamed, two-nic, quorum IP 10.77.0.1, as before');
  });
});

it('sets up a second manager, which stands by', async () => {
  const second = await InstalledMachine.prepare();
  try {
    const { DATABASE_URL = '', REDIS_URL = '' } = await machine.environment();
    const names = ['pki', 'secrets.key'];
    const [from, to] = [machine.site.stateDir, second.site.stateDir];
    await promisify(execFile)('cp', ['-a', ...names.map((name) => join(from, name)), to]);
    const { isDone, text } = await runOn(second, '--database-url', DATABASE_URL, '--redis-url', REDIS_URL);
    expect(isDone, text).toBe(true);
    expect(text).toContain('on standby');
    expect((await examine(second.site, {})).find(({ what }) => what === 'Manager')?.found).toContain('on standby');
  } finally {
    await second.stop();
  }
});

describe('setup of one of two servers', () => {
  let server: InstalledMachine;
  beforeAll(async () => {
    server = await InstalledMachine.prepare();
  });
  afterAll(() => server.stop());

  it('refuses wrong options and a missing agent before it changes anything', async () => {
    await expect(runOn(server, '--hosting', 'shop.example')).rejects.toThrow('needs an IP address');
    await expect(runOn(server, '--hosting', '10.77.0.80', '--store-size', 'big')).rejects.toThrow('such as 50G');
    await expect(runOn(server, '--hosting', '10.77.0.80', '--standby')).rejects.toThrow('only one of');
    server.failing = 'directorate-agent';
    await expect(runOn(server, '--standby')).rejects.toMatchObject({
      hint: expect.stringContaining('Install the package') as string,
    });
    await expect(stat(server.site.settingsDir)).rejects.toThrow('ENOENT');
  });

  it('names all that is in the way of hosting, and changes nothing', async () => {
    server.hostingFindings = [fault('Port 80', { found: 'in use by apache2', effect: '', mend: '' })];
    const { isDone, text } = await runOn(server, '--hosting', '10.77.0.80', '--store-size', '900T');
    server.hostingFindings = [];
    expect(isDone).toBe(false);
    expect(text).toMatch(/--public-address 10.77.0.80[^]*MiB wanted[^]*apache2/);
    await expect(stat(server.site.settingsDir)).rejects.toThrow('ENOENT');
  });

  it('asks a standby nothing, and prints its join key', async () => {
    expect((await runOn(server, '--standby')).text).toMatch(/^dk1\.\S+$/m);
  });

  it('logs root in for hosting, and reports an agent that does not answer', async () => {
    await expect(runOn(server, '--quorum-ip', '10.77.0.1', '--hosting', '10.77.0.80')).rejects.toThrow(
      /Add the node .*127\.0\.0\.1/,
    );
    const { url, token, caFile } = readCliConfig(server.site.environment ?? {});
    expect(url).toBe(`https://10.77.0.1:${server.apiPort}`);
    const api = createApiClient({
      url: `https://127.0.0.1:${server.apiPort}`,
      token,
      caPem: await readFile(caFile ?? '', 'utf8'),
    });
    expect(unwrap(await api.GET('/api/v1/users/me')).body).toMatchObject({ name: 'root-cli' });
    // The firewall is on and confirmed before the first node joins.
    const { body: status } = unwrap(await api.GET('/api/v1/firewall-status'));
    expect(status).toMatchObject({ enabled: true, unconfirmedRevision: null });
    expect(unwrap(await api.GET('/api/v1/firewalls')).body.items).toMatchObject([{ spec: { keepListeners: true } }]);
  });

  it('does not offer a manager with nodes as a standby', async () => {
    await expect(runOn(server, '--standby')).rejects.toThrow('already manages a cluster');
  });
});

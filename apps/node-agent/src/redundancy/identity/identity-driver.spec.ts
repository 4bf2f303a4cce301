import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { probe } from '#libs/checks';
import { identityHealth, type WriterRole } from '#libs/contracts';
import { BackgroundProcesses, createProbeTools, ProcessTree, SpawnRunner } from '#libs/host';
import { suspend } from '#libs/testing';
import { ServiceCatalogue } from '../../daemons/service-catalogue.js';
import { ServiceRecords } from '../../daemons/service-records.js';
import { ServiceSupervisor } from '../../daemons/service-supervisor.js';
import { type Clock, systemClock } from '../../shared/clock.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { SeenStores } from '../../storage/store-states.js';
import { IdentityChecks } from './identity-checks.js';
import { IdentityDriver } from './identity-driver.js';

const PATIENCE = { timeout: 10_000 };
const HELD_ELSEWHERE = { holderId: 'other' };
const tools = createProbeTools(new SpawnRunner());

describe(IdentityDriver.name, () => {
  let skippedMs = 0;
  const clock: Clock = { ...systemClock, monotonicMs: () => systemClock.monotonicMs() + skippedMs };
  const states = new SeenStores();
  let base: string;
  let roles: Map<string, WriterRole>;
  let services: ServiceSupervisor;
  let driver: IdentityDriver;
  const define = (id: string, more: Partial<WriterRole> = {}): WriterRole => {
    const candidates = [{ machineId: 'own', rank: 'standby' }];
    const role = { id, kind: 'identity', services: ['web'], isPreloaded: false, candidates, ...more } as WriterRole;
    roles.set(id, role);
    return role;
  };
  const web = () => services.status().find(({ name }) => name === 'web');

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-identity-'));
    await mkdir(join(base, 'catalogue'));
    const definition = JSON.stringify({ name: 'web', argv: ['/bin/sleep', '60'] });
    await writeFile(join(base, 'catalogue/web.json'), definition, { mode: 0o644 });
    roles = new Map();
    services = new ServiceSupervisor({
      catalogue: new ServiceCatalogue(join(base, 'catalogue')),
      records: new ServiceRecords(new StateDirectory(base), 'boot'),
      processes: new BackgroundProcesses(),
      findTree: (process) => ProcessTree.find(process),
      clock,
      random: () => 0.5,
      stateDir: base,
      byRole: (name) => driver.wants(name),
      onChange: () => undefined,
    });
    const checks = new IdentityChecks({
      probe: (check, target) => probe(check, target, tools),
      clock,
      random: () => 0.5,
    });
    driver = new IdentityDriver({
      stores: { states, nameFor: (roleId) => (roleId === 'on-store' ? 'main' : undefined) },
      services,
      checks,
      clock,
      roles: () => [...roles.values()],
      machineId: () => 'own',
    });
  });
  afterEach(async () => {
    await services.stopAll();
    await rm(base, { recursive: true });
  });

  it('runs the services only with their store, and waits for a store that is failing over', async () => {
    const role = define('on-store');
    expect(await driver.standBy(role, HELD_ELSEWHERE)).toContain('The store main is not mounted');
    await expect(driver.activate(role)).rejects.toThrow('The store main is not mounted');
    expect(web()?.state).toBe('stopped');
    states.see('main', 'It hangs.', true);
    expect(await driver.standBy(role, HELD_ELSEWHERE)).toBe('It hangs.');
    states.see('main', null);
    await driver.activate(role);
    expect(web()?.state).toBe('running');
    states.see('main', 'It hangs.', true);
    expect(await driver.serve(role)).toBeNull();
    states.see('main', 'It hangs.');
    expect(await driver.serve(role)).toBe('It hangs.');
  });

  it('kills a service that ignores its stop, but not while another held identity needs it', async () => {
    const ready = join(base, 'ready');
    const argv = ['/bin/sh', '-c', `trap '' TERM; : > ${ready}; exec sleep 600`];
    await writeFile(join(base, 'catalogue/web.json'), JSON.stringify({ name: 'web', argv, stopTimeoutSeconds: 120 }));
    const [one, other] = [define('one'), define('other')];
    for (const role of [one, other]) await driver.activate(role);
    await expect.poll(() => existsSync(ready), PATIENCE).toBe(true);
    const before = web();
    await driver.kill(one);
    expect([await driver.serve(other), web()]).toEqual([null, before]);
    const stopping = driver.deactivate(other);
    await driver.kill(other);
    await stopping;
    expect(web()?.state).toBe('stopped');
  }, 30_000);

  it('wants the services of an inherited role before the role is activated', async () => {
    const role = define('one');
    driver.inherit(role);
    expect(driver.wants('web')).toBe(true);
    await driver.standBy(role, HELD_ELSEWHERE);
    expect(driver.wants('web')).toBe(false);
  });

  it('runs a service as long as the node holds any identity that includes it', async () => {
    const [one, other] = [define('one'), define('other')];
    await driver.activate(one);
    await driver.activate(other);
    await driver.deactivate(one);
    await services.reconcile([]);
    expect(web()?.state).toBe('running');
    await driver.deactivate(other);
    expect(web()?.state).toBe('stopped');
  });

  it('keeps a service off a standby, whatever a command says', async () => {
    await services.control('web', 'start');
    expect(await driver.standBy(define('one'), HELD_ELSEWHERE)).toBeNull();
    expect(web()?.state).toBe('stopped');
    await expect(services.control('web', 'start')).rejects.toThrow('is controlled by an identity');
  });

  it('keeps the same process through the moves of a preloaded identity', async () => {
    const role = define('one', { isPreloaded: true });
    await driver.standBy(role, HELD_ELSEWHERE);
    const detail = web()?.detail;
    await driver.activate(role);
    await driver.deactivate(role);
    expect(web()).toMatchObject({ state: 'running', detail });
    await driver.standBy(define('one'), HELD_ELSEWHERE);
    expect(web()?.state).toBe('stopped');
  });

  it('immediately takes back an identity whose service had died on this node', async () => {
    const role = define('one');
    await driver.activate(role);
    const pid = Number(web()?.detail.replace('pid ', ''));
    process.kill(pid, 'SIGKILL');
    await expect.poll(() => existsSync(`/proc/${pid}`), { timeout: 10_000 }).toBe(false);
    await driver.standBy(role, HELD_ELSEWHERE);
    await driver.activate(role);
    expect(web()?.state).toBe('running');
  });

  /** Starts a service with one child, and returns both pids. */
  async function activateWithChild(role: WriterRole, child: string): Promise<[number, number]> {
    const argv = ['/bin/sh', '-c', `${child} & echo $! > ${base}/child; wait`];
    const definition = JSON.stringify({ name: 'web', argv, stopTimeoutSeconds: 3600 });
    await writeFile(join(base, 'catalogue/web.json'), definition);
    await driver.activate(role);
    const readChildPid = async (): Promise<number> => Number(await readFile(join(base, 'child'), 'utf8'));
    await expect.poll(readChildPid, PATIENCE).toBeGreaterThan(0);
    return [Number(web()?.detail.replace('pid ', '')), await readChildPid()];
  }
  const commandLineOf = (pid: number): Promise<string> => readFile(`/proc/${pid}/cmdline`, 'utf8').catch(() => '');

  it('kills a frozen service long before its stop timeout, with a child in another session', async () => {
    const role = define('one');
    const pids = await activateWithChild(role, 'setsid sleep 60');
    await suspend(pids[0]);
    await driver.deactivate(role);
    await expect.poll(() => Promise.all(pids.map(commandLineOf)), PATIENCE).toEqual(['', '']);
  });

  it('leaves no worker of a crashed service behind', async () => {
    const role = define('one');
    const [pid, childPid] = await activateWithChild(role, 'sleep 60');
    process.kill(pid, 'SIGKILL');
    await expect.poll(() => existsSync(`/proc/${pid}`), PATIENCE).toBe(false);
    await driver.deactivate(role);
    await expect.poll(() => commandLineOf(childPid), PATIENCE).toBe('');
  });

  it('reports a service that hangs, and does not ask for the role back at once', async () => {
    let isHung = false;
    const server = createServer((_, answer) => {
      if (!isHung) answer.end();
    }).listen(0, '127.0.0.1');
    onTestFinished(() => void server.close());
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    const health = identityHealth.parse({
      checks: [{ kind: 'http', port, intervalMs: 100, timeoutMs: 300 }],
      warmUpMs: 0,
    });
    const role = define('one', { health, addresses: [{ address: '127.0.0.1', prefixLength: 8 }] });
    await driver.activate(role);
    expect(await driver.serve(role)).toBeNull();
    for (const hangs of [true, false, true]) {
      isHung = hangs;
      await expect
        .poll(() => driver.serve(role), PATIENCE)
        .toEqual(hangs ? expect.stringContaining('Its health check http fails: no ') : null);
    }
    await driver.deactivate(role);
    expect(await driver.standBy(role, HELD_ELSEWHERE)).toMatch(/gave the role up.*health check http fails/);
    expect(await driver.standBy(role, { holderId: null })).toBeNull();
    expect(await driver.standBy({ ...role, health: { ...health, warmUpMs: 1 } }, HELD_ELSEWHERE)).toBeNull();
    skippedMs += 300_000;
    expect(await driver.standBy(role, HELD_ELSEWHERE)).toBeNull();
  });

  it('reports a service that keeps crashing although each restart works, until it has been stable', async () => {
    const role = define('one');
    await driver.activate(role);
    for (let crashes = 0; crashes < 3; crashes++) {
      skippedMs += 20_000;
      expect(await driver.serve(role)).toBeNull();
      process.kill(Number(web()?.detail.replace('pid ', '')), 'SIGKILL');
      await expect.poll(() => driver.serve(role), PATIENCE).toContain('exited unexpectedly');
      skippedMs += 2000;
      await driver.serve(role);
    }
    expect([web()?.state, await driver.serve(role)]).toEqual([
      'running',
      'Service web crashed 3 times within 5 minutes.',
    ]);
    skippedMs += 60_000;
    expect(await driver.serve(role)).toBeNull();
  });

  it('reports a missing service before it is needed', async () => {
    const role = define('one', { services: ['mail'] });
    expect(await driver.standBy(role, HELD_ELSEWHERE)).toContain('no service mail');
    await expect(driver.activate(role)).rejects.toThrow('no service mail');
  });
});

import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { access, cp } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { freePort } from '#libs/testing';
import { Stores } from '../harness/stores.js';

const PROGRAM = fileURLToPath(new URL('../../../dist/bundle/manager.mjs', import.meta.url));
const TAKEOVER = { timeout: 60_000, interval: 200 };

/** A manager in its own process. Both managers use the same database. */
class Manager {
  private constructor(
    private readonly environment: NodeJS.ProcessEnv,
    private readonly port: number,
  ) {}

  child: ChildProcess | undefined;

  static async of(stores: Stores, name: string): Promise<Manager> {
    const port = await freePort();
    const own = { DIRECTORATE_STATE_DIR: join(stores.dir, name), DIRECTORATE_HTTP_PORT: String(port) };
    return new Manager({ ...process.env, ...stores.environment(), ...own }, port);
  }

  async init(): Promise<void> {
    await promisify(execFile)(process.execPath, [PROGRAM, 'init'], { env: this.environment });
  }

  start(): void {
    this.child = spawn(process.execPath, [PROGRAM, 'serve'], { env: this.environment, stdio: 'ignore' });
  }

  signal(name: NodeJS.Signals): void {
    this.child?.kill(name);
  }

  async ended(): Promise<unknown> {
    const { child } = this;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return child?.exitCode;
    const [code] = (await once(child, 'exit')) as [number | null];
    return code;
  }

  ask(path: string): Promise<Response> {
    return fetch(`http://127.0.0.1:${this.port}${path}`, { signal: AbortSignal.timeout(2000) });
  }

  /** Returns `active` or `standby`, or null while the manager does not answer. */
  async role(): Promise<string | null> {
    try {
      return ((await (await this.ask('/readyz')).json()) as { role: string }).role;
    } catch {
      return null;
    }
  }
}

let stores: Stores;
let first: Manager;
let second: Manager;

beforeAll(async () => {
  stores = await Stores.start();
  first = await Manager.of(stores, 'first');
  second = await Manager.of(stores, 'second');
  await first.init();
  // The cluster's keys and certificates are in the first manager's directory, so the second manager gets a copy.
  await cp(join(stores.dir, 'first'), join(stores.dir, 'second'), { recursive: true });
  await access(join(stores.dir, 'second', 'secrets.key'));
}, 60_000);

afterAll(async () => {
  for (const manager of [first, second]) manager.signal('SIGKILL');
  await stores.stop();
});

it('lets a second manager stand by and say so', { timeout: 90_000 }, async () => {
  first.start();
  await expect.poll(() => first.role(), TAKEOVER).toBe('active');
  second.start();
  await expect.poll(() => second.role(), TAKEOVER).toBe('standby');
  const ready = await second.ask('/readyz');
  expect([ready.status, ready.headers.get('retry-after')]).toEqual([503, '5']);
  expect((await second.ask('/livez')).status).toBe(200);
  const refused = await second.ask('/api/v1/nodes');
  expect(refused.status).toBe(503);
  expect(await refused.json()).toMatchObject({
    code: 'unavailable',
    detail: expect.stringContaining('on standby') as string,
  });
  const panel = await second.ask('/');
  expect(panel.headers.get('content-type')).toContain('text/html');
  expect(await panel.text()).toContain('is active');
  expect(await first.role()).toBe('active');
});

it(
  'takes over at once from one that was killed, and as soon from one that was stopped',
  { timeout: 90_000 },
  async () => {
    first.signal('SIGKILL');
    await expect.poll(() => second.role(), TAKEOVER).toBe('active');
    expect((await second.ask('/api/v1/nodes')).status).toBe(401);
    first.start();
    await expect.poll(() => first.role(), TAKEOVER).toBe('standby');
    second.signal('SIGTERM');
    expect(await second.ended()).toBe(0);
    await expect.poll(() => first.role(), TAKEOVER).toBe('active');
  },
);

it('stops a manager that was frozen while another took over', { timeout: 90_000 }, async () => {
  second.start();
  await expect.poll(() => second.role(), TAKEOVER).toBe('standby');
  first.signal('SIGSTOP');
  await expect.poll(() => second.role(), TAKEOVER).toBe('active');
  first.signal('SIGCONT');
  expect(await first.ended()).toBe(1);
  expect(await second.role()).toBe('active');
});

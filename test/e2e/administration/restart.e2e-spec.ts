import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { freePort } from '#libs/testing';
import { eventually } from '../harness/eventually.js';
import { Stores } from '../harness/stores.js';

const PROGRAM = fileURLToPath(new URL('../../../dist/bundle/manager.mjs', import.meta.url));

let stores: Stores;
let child: ChildProcess;
let origin: string;
let headers: Record<string, string>;

/** Starts the program as systemd does, with its process id in the environment. */
beforeAll(async () => {
  stores = await Stores.start();
  const port = await freePort();
  origin = `http://127.0.0.1:${port}`;
  const env = { ...process.env, ...stores.environment(), DIRECTORATE_HTTP_PORT: String(port), INVOCATION_ID: '0f1e2d' };
  const run = (...args: string[]) => promisify(execFile)(process.execPath, [PROGRAM, ...args], { env });
  await run('init');
  const { token } = JSON.parse((await run('token', 'restarter')).stdout) as { token: string };
  headers = { authorization: `Bearer ${token}` };
  child = spawn('/bin/sh', ['-c', 'SYSTEMD_EXEC_PID=$$ exec "$0" "$1" serve', process.execPath, PROGRAM], {
    env,
    stdio: 'ignore',
  });
  await eventually('the manager to serve', 60_000, () =>
    fetch(`${origin}/readyz`).then(
      ({ ok }) => ok,
      () => false,
    ),
  );
});
afterAll(async () => {
  child.kill('SIGKILL');
  await stores.stop();
});

it('finds the manual from the bundle, where a checkout and the npm package have it', async () => {
  expect(await (await fetch(`${origin}/manual/`)).text()).toContain('Directorate manual');
});

it('responds, closes only event streams, and exits so that systemd restarts it', async () => {
  const stream = await fetch(`${origin}/api/v1/events/stream`, { headers });
  const cut = stream.text().then(
    () => 'ended',
    () => 'cut',
  );
  const ended = once(child, 'exit') as Promise<[number | null]>;
  const began = performance.now();
  const answer = await fetch(`${origin}/api/v1/manager/restart`, { method: 'POST', headers });
  expect([answer.status, Object.keys((await answer.json()) as object)]).toEqual([202, ['startedAt']]);
  expect(await ended).toEqual([0, null]);
  expect(await cut).toMatch(/ended|cut/);
  // If the manager did not close the stream, it would wait half a minute for it.
  expect(performance.now() - began).toBeLessThan(15_000);
});

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, it, onTestFinished } from 'vitest';
import { standbyAnswers } from './standby-answers.js';

it.each(['/', '/api/v1/nodes'])('shows the notice at %s instead of calling the partner active', async (path) => {
  let notice: string | null = null;
  const server = createServer(
    standbyAnswers(
      () => 'manager-1',
      () => notice,
      () => 'https://10.0.0.5:7443/',
    ),
  ).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${path}`;
  expect(await (await fetch(url)).text()).toContain('manager-1');
  expect(await (await fetch(url)).text()).toContain('https://10.0.0.5:7443/');
  notice = 'No majority: witness does not answer.';
  const text = await (await fetch(url)).text();
  expect(text).toContain(notice);
  expect(text).not.toContain('manager-1');
  expect(text).not.toContain('10.0.0.5');
});

it('answers a path that is no valid URL', async () => {
  const server = createServer(standbyAnswers(() => 'manager-1')).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  expect((await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}//`)).status).toBe(503);
});

import { once } from 'node:events';
import { chown, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { JoinTestRequest } from '#libs/contracts';
import { hostedDataCheck } from './machine.checks.js';

it('warns of existing hosting accounts, and fails only if they conflict with sites', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'directorate-checks-'));
  const webServer = createServer().listen(0);
  onTestFinished(async () => {
    webServer.close();
    await rm(directory, { recursive: true });
  });
  await once(webServer, 'listening');
  const check = hostedDataCheck([directory], [(webServer.address() as AddressInfo).port]);
  const resultFor = async (role: string) => (await check.run({ roles: [role] } as JoinTestRequest)).result;

  expect(await resultFor('app-server')).toBe('pass');
  await mkdir(join(directory, 'customer'));
  expect([await resultFor('storage'), await resultFor('app-server')]).toEqual(['warn', 'fail']);
  await chown(join(directory, 'customer'), 32_001, 32_001);
  expect(await resultFor('storage')).toBe('fail');
});

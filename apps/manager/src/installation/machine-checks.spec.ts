import { createServer, type AddressInfo } from 'node:net';
import { describe, expect, it } from 'vitest';
import { checkMemory, checkNode } from '../administration/checks/machine-checks.js';
import { checkClock, checkPort } from './machine-checks.js';
import type { Site } from './site.js';

/** A host on which every program prints this output. */
const site = (stdout: string, time = '2026-12-21T06:00:00Z'): Site => ({
  settingsDir: '/nowhere',
  stateDir: '/nowhere',
  runDir: '/nowhere',
  now: () => new Date(time),
  commands: { run: () => Promise.resolve({ exitCode: 0, stdout, stderr: '' }) },
});

describe(checkNode.name, () => {
  it.each([
    ['26.0.0', 'good'],
    ['27.1.0', 'good'],
    ['25.9.0', 'fault'],
    ['24.24.0', 'fault'],
  ])('rates version %s as %s', (version, state) => {
    expect(checkNode(version).state).toBe(state);
  });
});

describe(checkMemory.name, () => {
  it('warns of less than 1 GiB', () => {
    expect(checkMemory(2 ** 29)).toMatchObject({ state: 'warning', found: '0.5 GiB' });
    expect(checkMemory(2 ** 31).state).toBe('good');
  });
});

describe(checkClock.name, () => {
  it('detects an unsynchronised clock and an implausible time', async () => {
    expect((await checkClock(site('yes\n'))).state).toBe('good');
    expect((await checkClock(site('no\n'))).state).toBe('warning');
    expect((await checkClock(site('yes\n', '1970-01-01T00:05:00Z'))).state).toBe('fault');
  });
});

describe(checkPort.name, () => {
  it('names the program that is using the port', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, resolve));
    const { port } = server.address() as AddressInfo;
    const door = { what: 'API and panel', port, setting: 'DIRECTORATE_API_PORT' };
    const line = `LISTEN 0 511 *:${port} *:* users:(("nginx",pid=812,fd=6))\n`;
    expect(await checkPort(site(line), door)).toMatchObject({ state: 'fault', found: 'in use by nginx (pid 812)' });
    await new Promise((resolve) => server.close(resolve));
    expect(await checkPort(site(''), door)).toMatchObject({ state: 'good' });
  });
});

import { execFile } from 'node:child_process';
import { chmod, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePort } from '#libs/testing';
import { closeListeners, listen } from '../../../apps/manager/src/listeners.js';
import type { ApiClient } from '../harness/api-client.js';
import { TestManager } from '../harness/manager.js';
import { Stores } from '../harness/stores.js';

interface Invitation {
  readonly token: string;
  readonly command: string;
  readonly installCommand: string | null;
}

let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let doors: Awaited<ReturnType<typeof listen>>;
let packages = '';
let programs = '';

const invite = async (): Promise<Invitation> => (await admin.post('/join-tokens', {})).body as Invitation;
/** Runs a command line as a new node would, except that apt and the agent only record how they were called. */
const runOnNode = async (line: string): Promise<{ failed: boolean; said: string; done: string[] }> => {
  const log = join(stores.dir, 'done');
  await writeFile(log, '');
  const env = { PATH: `${programs}:${process.env['PATH'] ?? ''}`, DONE: log };
  const ended = await promisify(execFile)('sh', ['-c', line], { env }).then(
    ({ stdout, stderr }) => ({ failed: false, said: stdout + stderr }),
    (error: unknown) => ({ failed: true, said: String((error as { stderr?: string }).stderr) }),
  );
  return { ...ended, done: (await readFile(log, 'utf8')).trim().split('\n') };
};

beforeAll(async () => {
  stores = await Stores.start();
  packages = join(stores.dir, 'packages');
  programs = join(stores.dir, 'programs');
  await mkdir(programs);
  const stand = {
    id: 'echo 0',
    dpkg: 'echo amd64',
    'apt-get': 'for word; do case $word in *.deb) cat "$word" >> "$DONE";; esac; done; echo "apt-get $1" >> "$DONE"',
    'directorate-agent': 'echo "directorate-agent $*" >> "$DONE"',
  };
  for (const [name, text] of Object.entries(stand)) {
    await writeFile(join(programs, name), `#!/bin/sh\n${text}\n`);
    await chmod(join(programs, name), 0o755);
  }
  manager = await TestManager.start(stores, {
    DIRECTORATE_API_PORT: String(await freePort()),
    DIRECTORATE_API_ADDRESS: '127.0.0.1',
    DIRECTORATE_MANAGER_ADDRESSES: '127.0.0.1',
    DIRECTORATE_PACKAGES_DIR: packages,
  });
  admin = await manager.logIn();
  const fastify = manager.app.getHttpAdapter().getInstance();
  doors = await listen(manager.config, (incoming, outgoing) => fastify.routing(incoming, outgoing));
});
afterAll(async () => {
  await closeListeners(doors, 1000);
  await manager.stop();
  await stores.stop();
});

describe('a host without Directorate installed', () => {
  it('gets no install command when the manager has no packages', async () => {
    expect((await invite()).installCommand).toBeNull();
  });

  it('installs its packages from the manager with one command, and asks to join', async () => {
    await mkdir(packages);
    await writeFile(join(packages, 'directorate-runtime_24.0.0+0.2.0_amd64.deb'), 'the runtime\n');
    await writeFile(join(packages, 'directorate-agent_0.2.0_amd64.deb'), 'the agent\n');
    const { command, installCommand } = await invite();
    expect(await runOnNode(installCommand ?? '')).toMatchObject({
      failed: false,
      done: ['apt-get update', 'the agent', 'the runtime', 'apt-get install', command],
    });
  });

  it('downloads nothing from a server with another key', async () => {
    const line = (await invite()).installCommand?.replace(/sha256\/\/.{4}/, 'sha256//AAAA') ?? '';
    expect(await runOnNode(line)).toMatchObject({ said: expect.stringContaining('public key') as string, done: [''] });
  });

  it('reports which package is missing for its CPU architecture', async () => {
    await writeFile(join(programs, 'dpkg'), '#!/bin/sh\necho arm64\n');
    const { failed, said, done } = await runOnNode((await invite()).installCommand ?? '');
    expect({ failed, done }).toEqual({ failed: true, done: [''] });
    expect(said).toContain('The manager has no package directorate-runtime for arm64.');
  });

  it('gets nothing without the token of a join command, and cannot download other files', async () => {
    const { token } = await invite();
    const get = async (path: string, given?: string): Promise<number> =>
      (await manager.stranger().get(path, given === undefined ? {} : { 'x-join-token': given })).status;
    expect(await get('/node-installer')).toBe(401);
    expect(await get('/node-packages/directorate-agent_amd64.deb', 'dj_wrong')).toBe(401);
    expect(await get('/node-packages/directorate-agent_amd64.deb', token)).toBe(200);
    expect(await get('/node-packages/..%2Fpki%2Fca.key', token)).toBe(404);
  });
});

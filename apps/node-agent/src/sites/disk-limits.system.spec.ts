import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readFile, truncate } from 'node:fs/promises';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { SCRIPT_CACHE, SpawnRunner } from '#libs/host';
import { scriptCacheDirectoryOf } from '#libs/sites';
import { canServe, WebRig } from '../testing/web-rig.js';
import { DiskGuard } from './disk/disk-guard.js';
import { ScriptCaches } from './php/script-caches.js';
import { NGINX_TEMPORARY_FILES } from './store-servers.js';

const MB = 2 ** 20;
const SOON = { timeout: 60_000 };
const FILES = {
  'index.php': '<?php echo strlen(file_get_contents("php://input"));',
  'endless.php': `<?php header('Content-Type: image/png'); header('X-Page-Cache-Seconds: 600');
    for ($count = 0; $count < 62; $count++) echo str_repeat('x', ${MB});`,
};

describe.skipIf(!canServe)("the node's disk", { timeout: 120_000 }, () => {
  let rig: WebRig;
  let plain: ServedSite;
  let cached: ServedSite;

  const readLog = (): Promise<string> => readFile(join(rig.places.state, 'log/error.log'), 'utf8');
  /** Sends a request, and reads nothing of its answer. */
  const begin = ({ user }: ServedSite, path: string, body?: Buffer) => {
    const [method, headers] = [body === undefined ? 'GET' : 'POST', { host: `${user}.example` }];
    const begun = request({ host: '127.0.0.1', port: rig.httpPort, path, method, headers, agent: false });
    onTestFinished(() => void begun.destroy());
    return begun
      .on('error', () => undefined)
      .on('response', (answer) => answer.on('error', () => undefined))
      .end(body);
  };

  beforeAll(async () => {
    rig = await WebRig.create();
    await mkdir(rig.places.cache);
    for (const path of [NGINX_TEMPORARY_FILES, rig.places.cache])
      execFileSync('mount', ['-t', 'tmpfs', '-o', 'size=64M,mode=755', 'small', path]);
    plain = await rig.createSite('plain', 58_631, FILES);
    cached = { ...(await rig.createSite('cached', 58_632, FILES)), usesPageCache: true };
    await rig.serve(plain, cached);
    await vi.waitUntil(async () => (await rig.get(cached).catch(() => null))?.status === 200, SOON);
    const listNginxPids = () => rig.part.listNginxPids();
    const directories = [NGINX_TEMPORARY_FILES, rig.places.cache];
    await new DiskGuard({ commands: new SpawnRunner(), directories, listNginxPids, onShrink: () => undefined }).check();
  }, 120_000);
  beforeEach(() => truncate(join(rig.places.state, 'log/error.log')));
  afterAll(async () => {
    for (const path of [NGINX_TEMPORARY_FILES, rig.places.cache]) execFileSync('umount', ['--lazy', path]);
    await rig.close();
  }, 120_000);

  // Each of these would just fit on its disk, so only the guard can make a write fail.
  it.each([
    ['a response that waits for a slow visitor', () => begin(plain, '/endless.php'), 'nginx/fastcgi'],
    [
      'a response that is being cached',
      () => begin(cached, '/endless.php?all').on('response', (all) => all.resume()),
      '',
    ],
    ['the body of a request', () => begin(plain, '/', Buffer.alloc(62 * MB)), 'nginx/body'],
  ])('is not filled by %s', async (_name, send, directory) => {
    send();
    await expect.poll(readLog, SOON).toMatch(new RegExp(`${directory}.*(File too large|has written only)`));
    expect(await readLog()).not.toContain('exited on signal');
  });

  it('still holds a body for which it has space', async () => {
    const [answer] = (await once(begin(plain, '/', Buffer.alloc(20 * MB)), 'response')) as [IncomingMessage];
    expect(String(await once(answer, 'data'))).toBe(String(20 * MB));
  });

  it("is not filled by files that a site reserves or hides in its OPcache's directory", async () => {
    const file = `${SCRIPT_CACHE}/cli/hidden`;
    const line = `fallocate -l 40M ${file} 2>&1; exec 3>${file}; rm ${file}; head -c 8M /dev/zero >&3; echo held; exec sleep 600`;
    const { program, args } = rig.part.sandboxes.wrap(plain.user, { program: 'sh', args: ['-c', line] });
    const child = spawn(program, args, { env: {}, stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => void child.kill('SIGKILL'));
    let output = '';
    child.stdout.on('data', (text: Buffer) => (output += String(text)));
    await expect.poll(() => output, SOON).toMatch(/not supported\nheld/);
    const exit = once(child, 'exit');
    const caches = new ScriptCaches({
      port: rig.port,
      commands: new SpawnRunner(),
      directory: scriptCacheDirectoryOf(rig.places),
      logDirectory: rig.root,
      log: { warn: () => undefined },
      siteMegabytes: 4,
    });
    caches.expectDeletedFiles();
    await caches.trim([plain, cached]);
    expect(await exit).toEqual([137, null]);
  });
});

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposable, readFile } from 'node:fs/promises';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';
import { ensureClusterPki } from './cluster-pki.js';

const address = Object.values(networkInterfaces())
  .flat()
  .find((one) => one?.family === 'IPv4' && !one.internal)?.address;

it.skipIf(address === undefined)("lets curl verify the manager at its host's address with the CA", async () => {
  await using state = await mkdtempDisposable(join(tmpdir(), 'directorate-pki-'));
  await ensureClusterPki(state.path, new Date());
  const pathOf = (name: string): string => join(state.path, 'pki', name);
  const [cert, key] = [await readFile(pathOf('manager.pem')), await readFile(pathOf('manager.key'))];
  await using server = createServer({ cert, key }, (_request, response) => response.end('well'));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const toLoopback = ['--noproxy', '*', '--connect-to', `::127.0.0.1:${(server.address() as AddressInfo).port}`];
  const args = ['-sS', '--cacert', pathOf('ca.pem'), ...toLoopback, `https://${address}:7443/`];
  expect((await promisify(execFile)('curl', args)).stdout).toBe('well');
});

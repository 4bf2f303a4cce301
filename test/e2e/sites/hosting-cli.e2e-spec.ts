import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { run } from '../../../apps/cli/src/run.js';
import { TestCluster } from '../harness/cluster.js';
import type { TestDatabase } from '../harness/database.js';
import { insertMachine } from '../harness/machine-rows.js';
import type { TestManager } from '../harness/manager.js';
import type { Stores } from '../harness/stores.js';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let database: TestDatabase;

/** Runs one command against this spec's manager and returns its output. */
async function done(...args: string[]): Promise<string> {
  let [out, err] = ['', ''];
  const { port } = manager.server.address() as AddressInfo;
  const status = await run(args, {
    environment: { DIRECTORATE_URL: `http://127.0.0.1:${port}`, DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml') },
    streams: { out: (text) => void (out += text), err: (text) => void (err += text) },
    prompt: {
      isInteractive: false,
      secret: () => Promise.resolve('a password for tests only'),
      confirm: () => Promise.resolve(false),
    },
    sleep: async (ms) => sleep(ms),
  });
  expect({ args, status, err: status === 0 ? '' : err }).toEqual({ args, status: 0, err: '' });
  return out + err;
}

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ stores, manager, database } = cluster);
  for (const [place, name, role] of [
    ['A', 'filer-1', 'storage'],
    ['B', 'node-1', 'app-server'],
  ] as const) {
    const addresses = [{ address: `10.77.0.${place === 'A' ? 30 : 21}`, prefixLength: 24 }];
    await insertMachine(database, { id: `01J9Z3N8Q4W7Y2T5R6V0X1B3C${place}`, name, roles: [role], addresses });
  }
  await done('login');
  await done('cluster', 'setup', '--name', 'main', '--quorum-ip', '10.77.0.1');
  await done('addresses', 'add', '192.0.2.80');
});
afterAll(() => cluster.stop());

describe('directorate stores and sites', () => {
  it('add a store and sites on it', async () => {
    await done('stores', 'add', 'main', '--node', 'filer-1', '--size', '100G');
    await done('stores', 'update', 'main', '--size', '200G');
    expect(await done('stores', 'list')).toMatch(/main \(default\) +\S+ +200G/);
    await done('sites', 'add', 'https://Bücher.example', '--quota', '10G', '--no-php');
    await done('sites', 'add', 'shop.example', '--user', 'shop');
    expect(await done('sites', 'list')).toMatch(/bucher +bücher\.example .* 10G +main +192\.0\.2\.80/);
  });

  it('find a site by any spelling of its domain', async () => {
    for (const text of ['bucher', 'bücher.example', 'xn--bcher-kva.example', 'http://www.Bücher.example/'])
      expect(await done('-o', 'json', 'sites', 'show', text)).toContain('"name": "bucher"');
  });

  it('summarise a site with its logins, and show every field on request', async () => {
    await done('sites', 'upload-accounts', 'add', 'bucher', 'deploy', '--generate-password');
    const summary = await done('sites', 'show', 'bucher');
    expect(summary).toMatch(/^Domains +bücher\.example$/m);
    for (const text of [summary, await done('stores', 'show', 'main')])
      expect(text).toMatch(/^State +\w.*\nSpare +\w.*\nDetail .*has not reported/m);
    expect(summary).toMatch(/^Disk +quota 10G$/m);
    expect(summary).toMatch(/^SFTP +bucher\.deploy at 192\.0\.2\.80, port 2222$/m);
    expect(summary).toMatch(/^Databases +none$/m);
    expect(summary).not.toContain('spec.');
    expect(await done('sites', 'show', 'bucher', '-o', 'wide')).toMatch(/^spec\.quotaBytes +10737418240$/m);
    await done('sites', 'upload-accounts', 'remove', 'bucher', 'deploy');
  });

  it('set keepsFilesOpen for a site', async () => {
    await done('sites', 'update', 'Shop.example', '--keep-files-open');
    expect(await done('export', '--kinds', 'site')).toContain('keepsFilesOpen: true');
  });

  it('export documents that apply finds unchanged', async () => {
    const file = join(stores.dir, 'hosting.yaml');
    const documents = await done('export', '--kinds', 'store,site');
    expect(documents).toContain('nodeId: filer-1');
    await writeFile(file, documents);
    await done('apply', '-f', file, '--dry-run', '--exit-code');
    await writeFile(file, `kind: site\nname: blog\nspec: { domains: [Blog.example], store: main }\n`);
    await done('apply', '-f', file, '--yes');
    await done('apply', '-f', file, '--dry-run', '--exit-code');
  });

  it('set and remove the fsid of an external store', async () => {
    await done('stores', 'add', 'nas', '--server', '10.77.0.40', '--path', '/www', '--fsid', '7');
    expect(await done('-o', 'json', 'stores', 'show', 'nas')).toContain('"fsid": 7');
    await done('stores', 'update', 'nas', '--fsid', 'none');
    expect(await done('-o', 'json', 'stores', 'show', 'nas')).toContain('"fsid": null');
    await done('stores', 'remove', 'nas');
  });

  it('let a user manage one site', async () => {
    await done('users', 'add', 'webmaster', '--role', 'viewer');
    await done('users', 'grant', 'webmaster', '--site', 'Shop.example');
    await done('users', 'grant', 'webmaster', '--node', 'node-1', '--scopes', 'services:drain');
    const granted = await done('users', 'grants', 'webmaster');
    expect(granted).toMatch(/site +shop +sites:write/);
    expect(granted).toMatch(/node +node-1 +services:drain/);
    await done('users', 'revoke', 'webmaster', '--site', 'shop');
    expect(await done('users', 'grants', 'webmaster')).not.toContain('shop');
  });

  it('suspend, remove, restore and purge', async () => {
    await done('sites', 'suspend', 'shop');
    expect(await done('sites', 'list', '--state', 'suspended')).toContain('shop.example');
    await done('sites', 'resume', 'shop.example');
    await done('sites', 'remove', 'shop', 'blog');
    await done('sites', 'restore', 'shop.example');
    await done('sites', 'remove', 'shop');
    await done('sites', 'purge', 'shop', '--confirm', 'shop');
    expect(await done('sites', 'list', '--state', 'archived')).not.toContain('shop.example');
  });
});

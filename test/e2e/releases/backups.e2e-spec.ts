import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { Schemas } from '#libs/api-client';
import { readManagerConfig } from '#libs/config';
import { freePort } from '#libs/testing';
import { readHead } from '../../../apps/manager/src/manager-backup/file/backup-head.js';
import { restore } from '../../../apps/manager/src/manager-backup/restore/restore.js';
import { init } from '../../../apps/manager/src/init/init.js';
import { installedSite } from '../../../apps/manager/src/installation/site.js';
import { fetchManagerBackup } from '../../../apps/manager/src/cluster-recovery/fetch-backup.js';
import { readKit } from '../../../apps/manager/src/cluster-recovery/kit.js';
import { MIGRATIONS } from '../../../migrations/index.js';
import { eventually } from '../harness/eventually.js';
import { TestManager } from '../harness/manager.js';
import { runCli } from './command-line.js';
import { ENVIRONMENT, programPath, Release, releasesWith, LAST_RELEASE, readLastInterface } from './release.js';

/** The releases created the services for upload accounts with a timeout of one second, where it is three today. */
async function restoreGreetingTimeouts(manager: TestManager, release: Release): Promise<void> {
  // The documents of some releases make a risky change, which blocks further ones until it is confirmed.
  await runCli(manager, release, ['revisions', 'confirm', '1']);
  const answer = await manager.stranger().with(release.facts.token).get('/virtual-services');
  for (const { name, tags, spec } of (answer.body as { items: Schemas['VirtualServiceView'][] }).items) {
    if (!tags.includes('for:upload-accounts')) continue;
    expect(spec.health.checks.map(({ timeoutMs }) => timeoutMs)).toEqual([3000, 1000]);
    const updated = await runCli(manager, release, ['services', 'update', name, '--check-timeout', '1000']);
    expect(updated.status, updated.err).toBe(0);
  }
}

describe.each(releasesWith('manager.backup'))('a backup of release %s, restored over a new installation', (name) => {
  let release: Release;
  let manager: TestManager | undefined;
  const environment = (): Record<string, string> => ({ ...release.stores.environment(), ...ENVIRONMENT });

  async function restoreBackup(file: string, passphrase: string | null): Promise<void> {
    await restore(installedSite(), readManagerConfig(environment()), { file: release.pathOf(file), passphrase });
  }

  /** Starts today's manager, and expects the cluster to be what the release exported. */
  async function expectExportedCluster(): Promise<void> {
    manager ??= await TestManager.start(release.stores, ENVIRONMENT);
    const args = ['apply', '-f', release.pathOf('export.yaml'), '--dry-run', '--exit-code'];
    expect(await runCli(manager, release, args)).toMatchObject({ status: 0, out: '' });
    const client = manager.stranger().with(release.facts.token);
    expect((await client.get('/audit/verification')).body).toMatchObject({ isIntact: true });
  }

  beforeEach(async () => {
    release = await Release.besideNewInstallation(name);
    await init(readManagerConfig(environment()), new Date());
  });
  afterEach(async () => {
    await manager?.stop();
    manager = undefined;
    await release.stores.stop();
  });

  it('brings back the cluster, its users and its keys; `init --with-backup` upgrades it', async () => {
    await restoreBackup('manager.backup', null);
    const backups = join(release.stores.dir, 'state', 'backups');
    const { head } = readHead(await readFile(release.pathOf('manager.backup')), '') ?? {};
    await promisify(execFile)(process.execPath, [programPath('manager'), 'init', '--with-backup'], {
      env: environment(),
    });
    // The schema of the newest release may still be today's, and then there is nothing to back up first.
    const isCurrent = head?.migrations.length === MIGRATIONS.length;
    expect(existsSync(backups) ? await readdir(backups) : []).toHaveLength(isCurrent ? 0 : 1);
    await expectExportedCluster();
    await manager?.logIn(release.facts.user, release.facts.password);
    for (const file of ['secrets.key', 'pki/ca.key']) {
      const restored = await readFile(join(release.stores.dir, 'state', file));
      expect(restored).toEqual(await readFile(release.pathOf(`manager/${file}`)));
    }
  });

  it.runIf(releasesWith('recovery-kit.json').includes(name))(
    'is found at the destination with the recovery kit',
    async () => {
      const { dir } = release.stores;
      await promisify(execFile)('tar', ['-xzf', release.pathOf('web-1.tar.gz'), '-C', dir, 'srv/backups']);
      const kit = await readKit(release.pathOf('recovery-kit.json'));
      const location = { kind: 'folder', path: join(dir, 'srv/backups') } as const;
      const file = await fetchManagerBackup(
        { ...kit, location },
        { day: undefined, managerBackupId: undefined },
        dir,
        () => undefined,
      );
      await restore(installedSite(), readManagerConfig(environment()), { file, passphrase: null });
      await expectExportedCluster();
    },
  );

  it('is upgraded by `serve --with-init`', async () => {
    await restoreBackup('manager.backup', null);
    const port = await freePort();
    const env = { ...environment(), DIRECTORATE_HTTP_PORT: String(port) };
    const child = spawn(process.execPath, [programPath('manager'), 'serve', '--with-init'], {
      env,
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    const ended = once(child, 'exit');
    const headers = { authorization: `Bearer ${release.facts.token}` };
    try {
      await eventually('the manager to list the sites', 120_000, async () => {
        expect(child.exitCode).toBeNull();
        return (await fetch(`http://127.0.0.1:${port}/api/v1/sites`, { headers }).catch(() => null))?.status === 200;
      });
    } finally {
      child.kill('SIGKILL');
      await ended;
    }
  });

  it('can be encrypted; on the nodes in it, the documents of the release create every kind again', async () => {
    await restoreBackup('nodes-only.backup', release.facts.password);
    manager = await TestManager.start(release.stores, ENVIRONMENT);
    const documents = parseAllDocuments(await readFile(release.pathOf('cluster.yaml'), 'utf8'));
    const recordedKinds = documents.map((document) => document.get('kind'));
    const { kinds } = (await readLastInterface('cli.json')) as { readonly kinds: readonly string[] };
    if (name === LAST_RELEASE) expect(new Set(recordedKinds)).toEqual(new Set(kinds));

    const differs = await runCli(manager, release, [
      'apply',
      '-f',
      release.pathOf('cluster.yaml'),
      '--dry-run',
      '--exit-code',
    ]);
    expect(differs.status, differs.err).toBe(9);
    const applied = await runCli(manager, release, ['apply', '-f', release.pathOf('cluster.yaml'), '--yes']);
    expect(applied.status, applied.err).toBe(0);
    await restoreGreetingTimeouts(manager, release);
    await expectExportedCluster();
  });
});

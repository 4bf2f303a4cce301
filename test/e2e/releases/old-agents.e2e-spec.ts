import { execFile } from 'node:child_process';
import { existsSync } from 'node:fs';
import { cp, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { readManagerConfig } from '#libs/config';
import { type CommandEnvelope, KNOWN_SECTIONS } from '#libs/contracts';
import { changeSettings } from '#libs/installation';
import { init } from '../../../apps/manager/src/init/init.js';
import { installedSite } from '../../../apps/manager/src/installation/site.js';
import { oldAgentsPermissionFile } from '../../../apps/manager/src/init/upgrade.js';
import { backUpBeforeUpgrade } from '../../../apps/manager/src/manager-backup/before-upgrade.js';
import { TestCluster } from '../harness/cluster.js';
import { TestDatabase } from '../harness/database.js';
import { HandMachine } from '../harness/hand-machine.js';
import { queueTls } from '../harness/queue-tls.js';
import { ENVIRONMENT, LAST_RELEASE, Release } from './release.js';

const run = promisify(execFile);
const PREINST = fileURLToPath(new URL('../../../packaging/preinst', import.meta.url));
const PATIENT = { timeout: 60_000 };
const TOO_OLD = `older than release ${LAST_RELEASE}`;

describe('an upgrade while two nodes have older agents than the last release', () => {
  const NAMED = `${TOO_OLD}: director-1 (0.3.1), web-1 (0.3.1).`;
  let release: Release;
  let database: TestDatabase;
  let stateDir: string;

  const setAgentVersions = (version: string): Promise<unknown> =>
    database.rows(`UPDATE machine SET facts = facts || $1 WHERE name IN ('director-1', 'web-1')`, [
      { agentVersion: version },
    ]);

  beforeAll(async () => {
    release = await Release.openUntouched(LAST_RELEASE);
    database = await TestDatabase.connect(release.stores.postgres.url);
    stateDir = join(release.stores.dir, 'state');
  });
  beforeEach(async () => {
    await setAgentVersions('0.3.1');
    await rm(oldAgentsPermissionFile(stateDir), { force: true });
  });
  afterAll(async () => {
    await database.close();
    await release.stores.stop();
  });

  describe.runIf(process.getuid?.() === 0)('by dpkg', () => {
    const [LAST, NEXT] = [`${LAST_RELEASE}.0`, '99.0.0'];
    const PACKAGES = ['directorate-runtime', 'directorate-manager'];
    let root: string;

    /** Installs packages that have the real preinst and one file with their version. Resolves with dpkg's errors. */
    async function install(version: string, names = PACKAGES): Promise<string> {
      const files: string[] = [];
      for (const name of names) {
        const source = join(release.stores.dir, `${name}_${version}`);
        await mkdir(join(source, 'DEBIAN'), { recursive: true, mode: 0o755 });
        const control = `Package: ${name}\nVersion: ${version}\nArchitecture: all\nMaintainer: none\nDescription: test\n`;
        await writeFile(join(source, 'DEBIAN/control'), control);
        if (version !== LAST) await cp(PREINST, join(source, 'DEBIAN/preinst'));
        await writeFile(join(source, name), version);
        await run('dpkg-deb', ['--build', source, `${source}.deb`]);
        files.push(`${source}.deb`);
      }
      const options = [`--root=${root}`, `--log=${root}/log`, '--force-script-chrootless'];
      const env = { ...process.env, PATH: `${root}/bin:${process.env['PATH'] ?? ''}` };
      const { stderr } = await run('dpkg', [...options, '--install', ...files], { env }).catch((error: unknown) => {
        return error as { readonly stderr: string };
      });
      return stderr;
    }

    const readVersions = (): Promise<string[]> =>
      Promise.all(PACKAGES.map((name) => readFile(join(root, name), 'utf8')));
    const writeSettings = (url: string): Promise<void> =>
      writeFile(
        join(root, 'etc/directorate/manager.env'),
        changeSettings('', { DIRECTORATE_STATE_DIR: stateDir, DATABASE_URL: url }),
      );

    beforeEach(async () => {
      root = join(release.stores.dir, 'root');
      await rm(root, { recursive: true, force: true });
      await rm(join(stateDir, 'pair.json'), { force: true });
      for (const path of ['var/lib/dpkg', 'etc/directorate']) await mkdir(join(root, path), { recursive: true });
      await install(LAST);
      await writeSettings(release.stores.postgres.url);
    });

    it('names the nodes and replaces no file, until they are upgraded', async () => {
      expect(await install(NEXT)).toContain(NAMED);
      expect(await readVersions()).toEqual([LAST, LAST]);
      await setAgentVersions(LAST);
      expect(await install(NEXT)).toBe('');
      expect(await readVersions()).toEqual([NEXT, NEXT]);
    });

    it('reads the database of the pair on a node of a manager pair', async () => {
      await writeSettings('postgres://directorate@/directorate?host=/nonexistent');
      const order = { mode: 'standby', databaseUrl: release.stores.postgres.url };
      await writeFile(join(stateDir, 'pair.json'), JSON.stringify(order));
      expect(await install(NEXT)).toContain(NAMED);
    });

    describe('with a password that needs quotes', () => {
      const PASSWORD = `se'cr$et"\\+:@ é`;
      const ENCODED = encodeURIComponent(PASSWORD);
      const setPassword = (password = ''): Promise<unknown> =>
        database.rows(`ALTER ROLE CURRENT_USER PASSWORD '${password.replaceAll("'", "''")}'`);
      const readPassword = (url: string): string | undefined =>
        readManagerConfig({ ...release.stores.environment(), DATABASE_URL: url }).database.password;
      const readPlace = (): string => release.stores.postgres.url.replace(/.*@/, '');

      beforeAll(() => setPassword(PASSWORD));
      afterAll(() => setPassword(readPassword(release.stores.postgres.url)));
      beforeEach(async () => {
        const recorder = `#!/bin/sh\necho "$@" >>${root}/arguments\nexec /usr/bin/psql "$@"\n`;
        await mkdir(join(root, 'bin'));
        await writeFile(join(root, 'bin/psql'), recorder, { mode: 0o755 });
        await writeFile(join(root, 'arguments'), '');
      });

      it.each([
        ['encoded', () => `postgres://directorate:${ENCODED}@${readPlace()}`],
        ['partly encoded', () => `postgres://directorate:se'cr$et"\\+:@%20é@${readPlace()}`],
        ['as a parameter', () => `postgres://directorate@${readPlace()}&password=${ENCODED.replace('%20', '+')}`],
      ])('reads it %s, as the manager does, and keeps it out of the arguments of psql', async (_form, makeUrl) => {
        expect(readPassword(makeUrl())).toBe(PASSWORD);
        await writeSettings(makeUrl());
        expect(await install(NEXT)).toContain(NAMED);
        const given = await readFile(join(root, 'arguments'), 'utf8');
        expect(given).toContain('postgres://directorate@');
        expect(given).not.toContain("se'cr");
      });

      it('keeps the password of a client key out of the arguments too', async () => {
        await writeSettings(`postgres://directorate:${ENCODED}@${readPlace()}&sslpassword=secret`);
        expect(await install(NEXT)).toContain('could not be read');
        expect(await readFile(join(root, 'arguments'), 'utf8')).toBe('');
      });
    });

    it('goes on after the command that its message names, and later packages need no permission', async () => {
      const [, file = ''] = /: touch (.*)/.exec(await install(NEXT)) ?? [];
      expect(file).toBe(oldAgentsPermissionFile(stateDir));
      await writeFile(file, '');
      expect(await install(NEXT, ['directorate-manager'])).toBe('');
      await rm(file);
      expect(await install(NEXT, ['directorate-runtime'])).toBe('');
      expect(await readVersions()).toEqual([NEXT, NEXT]);
    });

    it('leaves the check to the manager if the database is down', async () => {
      await writeSettings('postgres://directorate@/directorate?host=/nonexistent');
      expect(await install(NEXT)).toContain('could not be read');
      expect(await readVersions()).toEqual([NEXT, NEXT]);
    });

    it('does not check on a host without a manager', async () => {
      await rm(join(root, 'etc/directorate/manager.env'));
      expect(await install(NEXT)).toBe('');
    });
  });

  it('by the manager names the nodes before any backup or migration, and goes on with the permission', async () => {
    const config = readManagerConfig({ ...release.stores.environment(), ...ENVIRONMENT });
    const countMigrations = async (): Promise<number> => (await database.rows('TABLE schema_migration')).length;
    const before = await countMigrations();
    await expect(backUpBeforeUpgrade(installedSite(), config)).rejects.toThrow(NAMED);
    await expect(init(config, new Date())).rejects.toThrow(NAMED);
    expect([await countMigrations(), existsSync(join(stateDir, 'backups'))]).toEqual([before, false]);

    await writeFile(oldAgentsPermissionFile(stateDir), '');
    await init(config, new Date());
    expect(await countMigrations()).toBeGreaterThan(before);
    expect(existsSync(oldAgentsPermissionFile(stateDir))).toBe(false);
    // The manager starts again although the nodes are still old.
    await init(config, new Date());
  });
});

describe('a member whose agent is older than the last release', () => {
  let cluster: TestCluster;
  const nodes: HandMachine[] = [];

  async function joinWithAgent(name: string, firstVersion: string) {
    const machine = await HandMachine.join(cluster.manager, cluster.stores, name);
    nodes.push(machine);
    const facts = { agentVersion: firstVersion, sections: [...KNOWN_SECTIONS], links: [] };
    await cluster.database.rows('UPDATE machine SET facts = $1 WHERE id = $2', [facts, machine.id]);
    const [redis, received] = [await machine.connect(), [] as CommandEnvelope[]];
    await machine.work(async (envelope) => {
      received.push(envelope);
      await machine.answer(redis, envelope.commandId);
    });
    const path = `/nodes/${machine.id}`;
    const reportAndReadStatus = async (agentVersion: string) => {
      await machine.report(redis, machine.machineReport({ agentVersion, sections: facts.sections }));
      return ((await cluster.admin.get(path)).body as Schemas['NodeView']).status;
    };
    const rename = (newName: string) => cluster.admin.patch(path, { name: newName }, { 'if-match': '*' });
    return { received, reportAndReadStatus, rename };
  }

  const documentOf = (name: string): unknown =>
    expect.objectContaining({ payload: { state: expect.objectContaining({ name }) as unknown } });

  beforeAll(async () => {
    cluster = await TestCluster.start({ redisTls: queueTls });
    await cluster.setUp();
  });
  afterAll(async () => {
    for (const node of nodes) await node.leave();
    await cluster.stop();
  });

  it('is named in its status and gets no command, until its agent is upgraded', async () => {
    const [old, last] = [await joinWithAgent('old', '0.3.1'), await joinWithAgent('last', `${LAST_RELEASE}.0`)];
    await expect
      .poll(() => old.reportAndReadStatus('0.3.1'), PATIENT)
      .toMatchObject({ state: 'degraded', reason: expect.stringContaining(TOO_OLD) as string });

    // Commands are queued in the order of their creation, so the first would arrive if the second does.
    expect((await old.rename('old-renamed')).status).toBe(202);
    expect((await last.rename('last-renamed')).status).toBe(202);
    await expect.poll(() => last.received, PATIENT).toContainEqual(documentOf('last-renamed'));
    const attempts = `SELECT max(attempts) AS attempts FROM command WHERE machine_name LIKE 'old%'`;
    expect([old.received, await cluster.database.rows(attempts)]).toEqual([[], [{ attempts: 0 }]]);

    await expect.poll(() => old.reportAndReadStatus(`${LAST_RELEASE}.0`), PATIENT).toMatchObject({ state: 'up' });
    await expect.poll(() => old.received, PATIENT).toContainEqual(documentOf('old-renamed'));
  });
});

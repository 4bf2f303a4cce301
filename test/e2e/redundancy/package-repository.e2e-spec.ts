import { execFile } from 'node:child_process';
import { hash, randomBytes } from 'node:crypto';
import { readdir, readFile, statfs, writeFile } from 'node:fs/promises';
import { type ClientRequest, type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { buffer, text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import type { AddressInfo } from 'node:net';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { VERSION } from '#libs/config';
import { type CommandPayload, PACKAGE_MAX_BYTES } from '#libs/contracts';
import { downloadPackages, type PackageSource, SpawnRunner } from '#libs/host';
import { dumpDatabase } from '#libs/installation';
import { buildPackage, freePort, type PackageRecipe } from '#libs/testing';
import { closeListeners, listen } from '../../../apps/manager/src/listeners.js';
import { withRepository } from '../../../apps/manager/src/nodes/packages/repository/serve-repository.js';
import { SigningKey } from '../../../apps/manager/src/nodes/packages/repository/signing-key.js';
import { standbyAnswers } from '../../../apps/manager/src/platform/lease/standby-answers.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import { runCli } from './command-line.js';
import { KeepingNode, PatientArbiter } from './keeping-node.js';
import { RestartingNode } from './restarting-node.js';

const run = promisify(execFile);
const ARCHITECTURE = process.arch.replace('x64', 'amd64');
const FORMER = '0.4.0';
const WANTED = [`directorate-agent=${VERSION}`, 'directorate-runtime'];

const orders: string[] = [];
let cluster: TestCluster;
let one: RestartingNode;
let two: RestartingNode;
let agent = '';
let runtime = '';
/** What the latest command has told its node about the repository. */
let source: PackageSource;

const cli = (line: string, status = 0): Promise<string> =>
  runCli(cluster.manager, cluster.stores, `--token ${cluster.admin.token ?? ''} rolling ${line}`, status);
const build = (recipe: Partial<PackageRecipe>): Promise<string> =>
  buildPackage(cluster.stores.dir, { part: 'agent', release: VERSION, ...recipe });
const download = (changes: Partial<PackageSource> = {}): Promise<string[]> =>
  downloadPackages(new SpawnRunner(), join(cluster.stores.dir, 'downloads'), { ...source, ...changes }, WANTED);
const sumsOf = (paths: readonly string[]): Promise<string[]> =>
  Promise.all(paths.map(async (path) => hash('sha256', await readFile(path))));
const countStored = async (): Promise<number> => (await cluster.manager.query('SELECT id FROM package_file')).length;

async function writeCopy(name: string, change: (contents: Buffer) => Buffer): Promise<string> {
  const path = join(cluster.stores.dir, name);
  await writeFile(path, change(await readFile(runtime)));
  return path;
}

/** Announces an upload of `bytes`, and returns the answer. Only `send` writes any of them. */
async function announce(
  bytes: number,
  token = cluster.admin.token,
  send?: (call: ClientRequest) => Promise<void>,
): Promise<string> {
  const { port } = cluster.manager.server.address() as AddressInfo;
  const headers = { authorization: `Bearer ${token ?? ''}`, 'content-length': bytes };
  const call = request({
    host: '127.0.0.1',
    port,
    method: 'POST',
    path: '/api/v1/upgrade-packages?name=a.deb',
    headers,
  });
  const { promise, resolve, reject } = Promise.withResolvers<IncomingMessage>();
  call.on('response', resolve).on('error', reject).flushHeaders();
  const [answer] = await Promise.all([promise, send?.(call)]);
  return `${answer.statusCode ?? 0} ${await text(answer).finally(() => call.destroy())}`;
}

function report({ node }: RestartingNode, installed: Record<string, string> | null, architecture = ARCHITECTURE): void {
  const installedPackages = Object.entries(installed ?? {}).map(([name, version]) => ({ name, version, architecture }));
  const { installedPackages: _before, ...others } = node.more;
  node.more = { ...others, agentVersion: FORMER, ...(installed === null ? {} : { installedPackages }) };
}
const INSTALLED = { 'directorate-agent': FORMER, 'directorate-runtime': `24.0.0+${FORMER}` };

const untilPlan = (pattern: RegExp): Promise<unknown> =>
  eventually(String(pattern), 30_000, async () => pattern.test(await cli(`upgrade ${agent} ${runtime} --dry-run`)));

beforeAll(async () => {
  cluster = await TestCluster.startJoinable();
  const { manager, stores } = cluster;
  const caPem = await readFile(join(manager.config.stateDir, 'pki/ca.pem'), 'utf8');
  const arbiter = new PatientArbiter();
  const joinNode = async (number: number): Promise<RestartingNode> => {
    const played = new RestartingNode(await KeepingNode.join(manager, stores, arbiter, number), orders);
    const { onCommand } = played.node;
    played.node.onCommand = (envelope) => {
      const { repository } = envelope.payload as CommandPayload<'node.upgrade'>;
      const place = { address: '127.0.0.1', port: manager.config.apiPort, caPem };
      if (repository !== undefined) source = { ...place, repositoryId: repository.id, publicKey: repository.publicKey };
      return onCommand(envelope);
    };
    report(played, INSTALLED);
    return played;
  };
  [one, two] = [await joinNode(1), await joinNode(2)];
  [agent, runtime] = [await build({}), await build({ part: 'runtime', contents: randomBytes(2_500_000) })];
  await untilPlan(/^(?![^]*Cannot start)/);
});
afterAll(async () => {
  await Promise.all([one, two].map(({ node }) => node.leave()));
  await cluster.stop();
});

describe('before any node changes', () => {
  it('refuses a damaged or foreign file by its name, and audits that', async () => {
    const refusals = {
      'cut.deb is truncated: it has 1000000 of at least': writeCopy('cut.deb', (all) => all.subarray(0, 1_000_000)),
      'flipped.deb is damaged: its data.tar.xz': writeCopy('flipped.deb', (all) => all.fill(7, 2_000_000, 2_000_004)),
      'page.deb is not a Debian package': writeCopy('page.deb', () => Buffer.from('<h1>Not found</h1>')),
      'empty.deb is empty': writeCopy('empty.deb', () => Buffer.alloc(0)),
      '.deb is not a package of Directorate: it contains "nginx"': build({ fields: { Package: 'nginx' } }),
    };
    for (const [message, file] of Object.entries(refusals))
      expect(await cli(`upgrade ${agent} ${await file}`, 1)).toContain(message);
    const audited = `SELECT result FROM audit_entry WHERE action = 'upgrade-package.upload' AND subject_name = 'cut.deb'`;
    expect(await cluster.manager.query(audited)).toEqual([{ result: 'invalid-input' }]);
    expect(await countStored()).toBe(2);
    expect((await readdir(cluster.manager.config.stateDir)).filter((name) => name.startsWith('upload'))).toEqual([]);
  });

  it('refuses a set that is mixed, older or incomplete', async () => {
    const [older, twin] = [await build({ release: '0.3.9' }), await build({})];
    expect(await cli(`upgrade ${older} ${runtime}`, 5)).toMatch(/agent_0\.3\.9.* and .*runtime.* different releases/);
    expect(await cli(`upgrade ${older}`, 5)).toMatch(/agent_0\.3\.9.* is older than the manager/);
    expect(await cli(`upgrade ${agent} ${twin} ${runtime}`, 5)).toContain('Two different files');
    expect(await cli(`upgrade ${agent} ${runtime} --to-version 9.9.9`, 5)).toContain('is not of the version 9.9.9');
    expect(await cli(`upgrade ${agent}`, 5)).toContain('node-1, node-2: The package directorate-runtime for');
    expect(await cli(`upgrade${` ${agent}`.repeat(9)}`, 2)).toContain('9 files are too many');
    expect(await cli(`upgrade --wait ${agent}`, 2)).toContain('--wait expects a number');
    expect([orders, await cli('status')]).toEqual([[], expect.stringContaining('No rolling reboot')]);
  });

  it('asks for no package in a run without files', async () => {
    for (const kind of ['upgrade', 'reboot']) expect(await cli(`${kind} --dry-run`)).not.toContain('Cannot start');
  });

  it('names the node that has another architecture, a newer runtime, or an agent of 0.4', async () => {
    report(two, INSTALLED, 'riscv64');
    await untilPlan(/Cannot start: node-2: The package directorate-agent for the architecture riscv64/);
    report(two, { ...INSTALLED, 'directorate-runtime': `26.10.0+${FORMER}` });
    await untilPlan(/Cannot start: node-2: directorate-runtime_26\.0\.0.* older than the installed version 26\.10/);
    report(two, null);
    await untilPlan(/Cannot start: node-2: The agent 0\.4\.0 cannot install packages from the manager/);
    report(two, INSTALLED);
    await untilPlan(/^(?![^]*Cannot start)/);
  });

  it('refuses an upload of an operator or a limited token, and one over the limit, without waiting for its body', async () => {
    const { admin, manager } = cluster;
    await admin.post('/users', { name: 'operator', password: 'a one-time password', spec: { role: 'operator' } });
    const operator = await manager.firstLogIn('operator', 'a one-time password', 'a password of their own');
    expect(await announce(1000, operator.token)).toMatch(/^403/);
    const spec = { scopes: ['cluster:write'], expiresAt: new Date(Date.now() + 86_400_000).toISOString() };
    const limited = (await admin.post('/tokens', { name: 'limited', spec })).body as { secret: string };
    expect(await announce(1000, limited.secret)).toMatch(/^403/);
    expect(await announce(PACKAGE_MAX_BYTES + 1)).toMatch(/^413 .*a\.deb is larger than 256 MiB/);
  });

  it('refuses an upload that would fill the disk, and explains a database that is full', async () => {
    const { manager } = cluster;
    const { stateDir } = manager.config;
    await run('mount', ['-t', 'tmpfs', '-o', 'size=300m', 'small', stateDir]);
    const answer = await announce(20 * 2 ** 20).finally(() => run('umount', [stateDir]));
    expect(answer).toMatch(/^409 .*a\.deb needs 316 MiB of free space, but .* has 300 MiB/);
    await manager.query(`CREATE FUNCTION fail() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE disk_full; END'`);
    await manager.query('CREATE TRIGGER fail BEFORE INSERT ON package_chunk EXECUTE FUNCTION fail()');
    onTestFinished(async () => {
      await manager.query('DROP FUNCTION fail CASCADE');
    });
    const before = await countStored();
    expect(await cli(`upgrade ${await build({})}`, 5)).toContain("was not stored, because the manager's disk is full");
    expect(await countStored()).toBe(before);
  });
});

describe('the repository', () => {
  it('gives apt the uploaded files, also after the manager has restarted', async () => {
    two.aptFault = 'apt failed';
    expect(await cli(`upgrade ${agent} ${runtime} --settle 1s --wait`, 6)).toContain((await sumsOf([agent]))[0]);
    expect(orders).toEqual([`upgrade node-1 to ${VERSION}`]);
    await cluster.restart(() => expect(download()).rejects.toThrow(/Failed to fetch/));
    expect(await sumsOf(await download())).toEqual(await sumsOf([agent, runtime]));
  }, 240_000);

  it('stays whole if an upload breaks off, or if the disk fills up during one', async () => {
    const { admin, manager } = cluster;
    const { stateDir } = manager.config;
    const [before, contents] = [await countStored(), await readFile(runtime)];
    const readUsedBlocks = (): Promise<number> => statfs(stateDir).then(({ blocks, bfree }) => blocks - bfree);
    const interrupt = (action: (call: ClientRequest) => Promise<unknown>): Promise<string> =>
      announce(contents.length, admin.token, async (call) => {
        call.write(contents.subarray(0, 1000));
        await expect.poll(readUsedBlocks).toBeGreaterThan(0);
        await action(call);
      });
    const listReasons = (): Promise<unknown[]> =>
      manager.query(`SELECT after ->> 'reason' AS reason FROM audit_entry WHERE subject_name = 'a.deb'`);
    await run('mount', ['-t', 'tmpfs', '-o', 'size=300m', 'small', stateDir]);
    try {
      await expect(interrupt((call) => Promise.resolve(call.destroy()))).rejects.toThrow('socket hang up');
      await expect.poll(listReasons).toContainEqual({ reason: 'a.deb was not received completely.' });
      await expect.poll(readUsedBlocks).toBe(0);
      const answer = await interrupt(async (call) => {
        await run('mount', ['-o', 'remount,size=1m', stateDir]);
        call.end(contents.subarray(1000));
      });
      expect(answer).toMatch(/^409 .*a\.deb was not stored, because the manager's disk is full/);
      await expect.poll(readUsedBlocks).toBe(0);
      const large = await writeCopy('large.deb', () => Buffer.alloc(40 * 2 ** 20));
      expect(await cli(`upgrade ${large}`, 5)).toContain('large.deb needs 376 MiB of free space');
    } finally {
      await run('umount', ['--lazy', stateDir]);
    }
    expect(await countStored()).toBe(before);
    expect(await sumsOf(await download())).toEqual(await sumsOf([agent, runtime]));
  });

  it('is served by a standby manager too', async () => {
    const config = { ...cluster.manager.config, apiPort: await freePort(), httpPort: 0, httpSocket: undefined };
    const listeners = await listen(
      config,
      withRepository(
        config,
        standbyAnswers(() => 'another host'),
      ),
    );
    onTestFinished(() => closeListeners(listeners, 0));
    expect(await sumsOf(await download({ port: config.apiPort }))).toEqual(await sumsOf([agent, runtime]));
  });

  it("is refused by apt with another cluster's key, under another id, and with a changed byte", async () => {
    const publicKey = new SigningKey(randomBytes(32)).exportPublicKey();
    await expect(download({ publicKey })).rejects.toThrow('is not signed');
    await expect(download({ repositoryId: '0'.repeat(26) })).rejects.toThrow('does not have a Release file');
    const flip = 'UPDATE package_chunk SET data = set_byte(data, 0, get_byte(data, 0) # 1) WHERE position > 0';
    await cluster.manager.query(flip);
    onTestFinished(async () => {
      await cluster.manager.query(flip);
    });
    await expect(download()).rejects.toThrow('Hash Sum mismatch');
  });

  it("is accepted although the manager's clock is a day ahead", async () => {
    await cluster.manager.query(
      `UPDATE package_file SET uploaded_at = uploaded_at + interval '1 day' WHERE repository_id IS NOT NULL`,
    );
    expect(await download()).toHaveLength(2);
  });

  it('outlasts later uploads, of which only the last eight are kept', async () => {
    for (let number = 0; number < 10; number += 1)
      await cli(`upgrade ${await build({ release: `0.4.${number}` })} --dry-run`);
    expect(await countStored()).toBe(2 + 8);
    expect(await download()).toHaveLength(2);
  }, 240_000);

  it('replaces the older packages when its run has succeeded, and is offered to new nodes', async () => {
    const { token } = (await cluster.admin.post('/join-tokens', {})).body as Schemas['JoinTokenView'];
    const { port } = cluster.manager.server.address() as AddressInfo;
    const url = `http://127.0.0.1:${port}/api/v1/node-packages/directorate-runtime_${ARCHITECTURE}.deb`;
    const fetchRuntime = async (): Promise<string> =>
      hash('sha256', await (await fetch(url, { headers: { 'x-join-token': token ?? '' } })).bytes());
    expect([await fetchRuntime()]).not.toEqual(await sumsOf([runtime]));
    two.aptFault = null;
    expect(await cli('resume --wait')).toContain('succeeded');
    expect(await countStored()).toBe(2);
    expect([await fetchRuntime()]).toEqual(await sumsOf([runtime]));
  }, 240_000);

  it('is left out of backups, so a restored run asks for the files', async () => {
    const file = join(cluster.stores.dir, 'dump');
    await dumpDatabase(cluster.manager.config.database, async (dump) => writeFile(file, await buffer(dump)));
    const { stdout: contents } = await run('pg_restore', ['--list', file]);
    expect(contents.match(/TABLE (DATA )?public (package_(file|chunk)|rolling_run)/g)?.toSorted()).toEqual([
      'TABLE DATA public rolling_run',
      'TABLE public package_chunk',
      'TABLE public package_file',
      'TABLE public rolling_run',
    ]);
    await cluster.manager.query(`DELETE FROM package_file; UPDATE rolling_run SET state = 'failed'`);
    expect(await cli('resume', 5)).toContain('no longer has the packages of this run');
  });
});

import { execFile } from 'node:child_process';
import { createReadStream } from 'node:fs';
import { mkdtemp, readdir, readFile, rename, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { unwrap } from '#libs/api-client';
import { MANAGER_BACKUP_FILE, MANAGER_REPOSITORY, type RecoveryKit } from '#libs/contracts';
import { ownerOf, parseSettings, ResticProgram } from '#libs/installation';
import { backUp } from '../../../apps/manager/src/manager-backup/back-up.js';
import { setUpQuietly } from '../../../apps/manager/src/cluster-recovery/empty-host.js';
import { parseRecoverOptions } from '../../../apps/manager/src/cluster-recovery/options.js';
import { recoverManager, type Recovery } from '../../../apps/manager/src/cluster-recovery/recover-manager.js';
import { recover } from '../../../apps/manager/src/cluster-recovery/recover.js';
import { restore } from '../../../apps/manager/src/manager-backup/restore/restore.js';
import { withDatabase } from '../../../apps/manager/src/installation/database.js';
import { refuseUnadaptedBackup, writeRecoveryRecord } from '../../../apps/manager/src/installation/recovery-record.js';
import { siteConfig } from '../../../apps/manager/src/installation/site.js';
import { withOwnApi } from '../../../apps/manager/src/setup/cluster-spec.js';
import { RELEASES } from '../releases/release.js';
import { InstalledMachine } from './machine.js';

/** The address of the tests' own network namespace. The lost cluster was in 198.51.100.0/24. */
const HOST = '192.0.2.2';
const MOVES = [80, 81, 53, 26].map((last) => `--address=198.51.100.${last}=192.0.2.${last}`);
const ALL_FLAGS = [...MOVES, '--address=2001:DB8::80=2001:db8:0::80', '--yes'];
const OPT_OUTS = 30_000;
const PANEL_SERVICE = { id: '7'.repeat(26), name: 'panel', port: 7443, tags: ['for:panel'] };
const SORRY_SERVER = {
  id: '4'.repeat(26),
  address: '192.0.2.98',
  port: 5222,
  forwardingMethod: 'direct-routing',
  weight: 1,
  health: null,
};
const RECORDS = [
  { name: 'static', type: 'A', ttl: 300, value: '198.51.100.81' },
  { name: 'old-node', type: 'A', ttl: 300, value: '198.51.100.41' },
  { name: '@', type: 'TXT', ttl: 300, value: '"v=spf1 ip4:198.51.100.26 -all"' },
];

let lost: InstalledMachine;
let host: InstalledMachine;
let directory: string;
let kit: RecoveryKit;
let lines: string[];

async function query(machine: InstalledMachine, statement: string): Promise<unknown[]> {
  return withDatabase(await siteConfig(machine.site, {}), await ownerOf(machine.site.stateDir), async (client) =>
    (await client.query<unknown[]>({ text: statement, rowMode: 'array' })).rows.flat(),
  );
}

async function install(): Promise<InstalledMachine> {
  const machine = await InstalledMachine.prepare();
  const settings = new Map([...parseSettings(machine.answers, ''), ['DIRECTORATE_MANAGER_ADDRESSES', HOST]]);
  await setUpQuietly(machine.site, { start: false, settings });
  return machine;
}

function request(flags: string[], more: Partial<Recovery> = {}): Recovery {
  const options = parseRecoverOptions(['kit', ...flags]);
  if (options === null) throw new Error('The flags are invalid');
  lines = [];
  return { site: host.site, kit, options, terminal: null, print: (line) => lines.push(line), ...more };
}

async function expectEmptyHost(): Promise<void> {
  expect(await query(host, 'SELECT name FROM site')).toEqual([]);
  expect(await query(host, `SELECT nspname FROM pg_namespace WHERE nspname LIKE 'before%'`)).toEqual([]);
  const search = promisify(execFile)('grep', ['-rl', kit.clusterId, host.site.stateDir, host.site.settingsDir]);
  await expect(search).rejects.toMatchObject({ code: 1 });
  expect((await readdir(host.site.settingsDir)).sort()).toEqual(['first-password', 'manager.env', 'redis.conf']);
}

async function listPacks(): Promise<string[]> {
  const data = join(directory, MANAGER_REPOSITORY, 'data');
  return (await readdir(data, { recursive: true }))
    .filter((path) => path.includes('/'))
    .map((path) => join(data, path));
}

/** Returns the statements that add a service with one real server, which is not a node. */
function addExternalService(digit: number, name: string, address: string, port: number): string[] {
  const id = String(digit).repeat(26);
  const server = {
    id,
    virtual_service_id: id,
    node_id: null,
    address: '192.0.2.99',
    port,
    forwarding_method: 'direct-routing',
  };
  const service = { id, name, address, port, protocol: 'tcp', family: 'ipv4' };
  return [
    `INSERT INTO virtual_service SELECT (jsonb_populate_record(t, '${JSON.stringify(service)}')).*
       FROM virtual_service t WHERE kind = 'address' ORDER BY t.id LIMIT 1`,
    `INSERT INTO real_server SELECT (jsonb_populate_record(t, '${JSON.stringify(server)}')).* FROM real_server t LIMIT 1`,
  ];
}

let newestPacks: string[];

/** The repository gets the backup of release 0.3, and a newer one of the same cluster. */
beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'dtest-recover-'));
  lost = await install();
  host = await install();
  const released = join(RELEASES, '0.3', 'manager.backup');
  const { head } = await restore(lost.site, await siteConfig(lost.site, {}), { file: released, passphrase: null });
  const config = await setUpQuietly(lost.site, { start: false });
  for (const statement of [
    `INSERT INTO sms.opt_out (number, reason) SELECT 447700000000 + n, md5(n::text) FROM generate_series(1, ${OPT_OUTS}) n`,
    `UPDATE site_object SET spec = jsonb_set(spec, '{records}', '${JSON.stringify(RECORDS)}') WHERE kind = 'dns-zone'`,
    `UPDATE sms_link SET spec = spec || (SELECT jsonb_build_object('heldBy', id, 'nodeIds', jsonb_build_array(id))
       FROM machine WHERE name = 'sms-1')`,
    `INSERT INTO virtual_service SELECT (jsonb_populate_record(t, '${JSON.stringify(PANEL_SERVICE)}')).*
       FROM virtual_service t WHERE kind = 'address' ORDER BY t.id LIMIT 1`,
    ...addExternalService(1, 'outer-ssh', '198.51.100.80', 22),
    ...addExternalService(2, 'outer-chat', '198.51.100.80', 5222),
    ...addExternalService(3, 'outer-talk', '198.51.100.81', 5222),
    `UPDATE virtual_service SET pool = jsonb_set(pool, '{sorryServers}', '${JSON.stringify([SORRY_SERVER])}') WHERE port = 5222`,
    `UPDATE address SET paired_with = '198.51.100.80' WHERE family = 'ipv6'`,
    `UPDATE cluster SET quorum_ip = '${HOST}'`,
    `UPDATE operation SET state = 'running', finished_at = NULL`,
  ])
    await query(lost, statement);
  const { file } = await backUp(lost.site, config, { file: join(directory, 'newer.backup'), passphrase: null });

  const location = { kind: 'folder', path: directory } as const;
  const { clusterId, clusterName, createdAt } = head;
  kit = {
    format: 'directorate-recovery-kit/1',
    clusterId,
    clusterName,
    createdAt,
    location,
    password: 'a',
    managerPassword: 'b',
  };
  const restic = new ResticProgram({ to: location, password: kit.managerPassword }, join(directory, 'restic'));
  const save = (path: string, time: string): Promise<void> =>
    restic.pipe(MANAGER_REPOSITORY, ['backup', '--stdin', '--stdin-filename', MANAGER_BACKUP_FILE, '--time', time], {
      input: createReadStream(path),
    });
  await restic.pipe(MANAGER_REPOSITORY, ['init'], {});
  await save(released, '2026-12-20 12:00:00');
  const olderPacks = await listPacks();
  await save(file, '2026-12-21 12:00:00');
  newestPacks = (await listPacks()).filter((pack) => !olderPacks.includes(pack));
}, 300_000);

afterAll(async () => {
  await lost.stop();
  await host.stop();
  await rm(directory, { recursive: true });
});

describe('a recovery that cannot begin leaves the host empty', { timeout: 180_000 }, () => {
  it.each<[string, Partial<RecoveryKit>, RegExp]>([
    ['a wrong password', { managerPassword: 'wrong' }, /password/],
    ['a disk that is not mounted', { location: { kind: 'folder', path: '/nonexistent' } }, /\/nonexistent/],
    ["another cluster's kit", { clusterId: '01JXYZ0000000000000000000S' }, /belongs to the cluster/],
  ])('%s', async (_name, change, message) => {
    await expect(recover(request(ALL_FLAGS, { kit: { ...kit, ...change } }))).rejects.toThrow(message);
    await expectEmptyHost();
  });

  it.each([
    ['a day before the first backup', ['--day', '2026-12-19'], /no backup up to 2026-12-19/],
    ['addresses of another network', ['--yes'], /needs a free address .*the mail address 198.51.100.26/],
    ['a plan that nobody confirms', ALL_FLAGS.slice(0, -1), /Nothing was recovered/],
  ])('%s', async (_name, flags, message) => {
    await expect(recover(request(flags))).rejects.toThrow(message);
    await expectEmptyHost();
  });

  it('a missing pack, for which it offers the backup before', async () => {
    for (const pack of newestPacks) await rename(pack, `${pack}-away`);
    const { hint } = (await recover(request(ALL_FLAGS)).catch((error: unknown) => error)) as { hint: string };
    const [, id = 'none'] = /--manager-backup (\w+)/.exec(hint) ?? [];
    await recover(request([...ALL_FLAGS, '--dry-run', '--manager-backup', id]));
    for (const pack of newestPacks) await rename(`${pack}-away`, pack);
    expect(lines.join('\n')).toMatch(/of 2026-12-20[^]*main: 3 sites/);
    await expectEmptyHost();
  });

  it('a manager of the cluster that still runs', async () => {
    await setUpQuietly(lost.site, {});
    await expect(recover(request(ALL_FLAGS))).rejects.toThrow(`still running: the manager at ${HOST}`);
    for (const unit of ['manager', 'redis']) await lost.stopUnit(`directorate-${unit}.service`);
    await expectEmptyHost();
  });

  it('a host that has a cluster', async () => {
    await expect(recover(request(ALL_FLAGS, { site: lost.site }))).rejects.toThrow('already manages a cluster');
    expect(await query(lost, 'SELECT name FROM site')).toHaveLength(3);
  });
});

it('recovers all IPv4 services onto the one address of a host', { timeout: 180_000 }, async () => {
  const single = await install();
  onTestFinished(() => single.stop());
  const flags = ALL_FLAGS.map((flag) => flag.replace(/=192\.0\.2\.\d+$/, `=${HOST}`));
  await recoverManager(request(flags, { site: single.site }));
  await setUpQuietly(single.site, { quorumIp: HOST });
  expect(await query(single, `SELECT address, node_id IS NOT NULL FROM address WHERE family = 'ipv4'`)).toEqual([
    HOST,
    true,
  ]);
  expect(await query(single, 'SELECT DISTINCT virtual_ip FROM site')).toEqual([HOST]);
  expect(await query(single, 'SELECT spec FROM mail_service UNION ALL SELECT spec FROM dns_service')).toMatchObject([
    { address: HOST, prefixLength: null },
    { addresses: [HOST] },
  ]);
  expect(await query(single, `SELECT name FROM virtual_service WHERE name ~ '^(web|dns|sftp)-'`)).toEqual([]);
  const outer = `SELECT name, forwarding_method, pool#>>'{sorryServers,0,forwardingMethod}' FROM virtual_service service
    JOIN real_server ON virtual_service_id = service.id WHERE name LIKE 'outer-%'`;
  expect(await query(single, outer)).toEqual(['outer-chat', 'masquerading', 'masquerading']);
  expect(await query(single, 'SELECT address FROM address WHERE paired_with IS NOT NULL')).toEqual([]);
  for (const words of [
    'outer-ssh is removed',
    'outer-talk is removed',
    'outer-chat changes to masquerading',
    'no longer paired',
  ])
    expect(lines.join('\n')).toContain(words);
});

it('makes the address of the host a node address if only mail moves there', { timeout: 180_000 }, async () => {
  const single = await install();
  onTestFinished(() => single.stop());
  const flags = ALL_FLAGS.map((flag) => flag.replace('=192.0.2.26', `=${HOST}`));
  await recoverManager(request(flags, { site: single.site }));
  expect(await query(single, 'SELECT address FROM address WHERE node_id IS NOT NULL')).toEqual([HOST]);
  expect(await query(single, `SELECT paired_with FROM address WHERE family = 'ipv6'`)).toEqual(['192.0.2.80']);
});

describe('the recovery of the manager', { timeout: 180_000 }, () => {
  /** Lists the tables of the configuration that contain one of the texts. */
  async function findTablesWith(texts: unknown[]): Promise<string[]> {
    const history =
      /^(audit_entry|event|alarm|command|operation.*|configuration_.*|statistics_.*|shared_object|webhook_delivery|cron_run|site_traffic|node_test|writer_role_switch)$/;
    const tables = await query(host, `SELECT tablename FROM pg_tables WHERE schemaname = 'public' ORDER BY 1`);
    const searches = tables
      .map(String)
      .filter((table) => !history.test(table))
      .map((table) => `SELECT '${table}' FROM ${table} t WHERE t::text ~ '${texts.join('|')}'`);
    return (await query(host, `${searches.join(' UNION ')} ORDER BY 1`)).map(String);
  }

  it('begins again after a power cut that left the backup loaded, and asks for what it needs', async () => {
    await writeRecoveryRecord(host.site, { stage: 'loading', clusterId: kit.clusterId });
    await restore(host.site, await siteConfig(host.site, {}), {
      file: join(directory, 'newer.backup'),
      passphrase: null,
    });
    await expect(refuseUnadaptedBackup(host.site)).rejects.toThrow('A recovery was interrupted');

    const answers = ['', 'none', '2001:db8::80', 'Yes'];
    const terminal = { prompt: () => Promise.resolve(answers.shift() ?? ''), print: () => 0, close: () => 0 };
    const record = await recoverManager(request(MOVES, { terminal }));
    expect(answers).toEqual([]);
    expect(record?.roles).toEqual(['app-server', 'director', 'dns', 'mail', 'sms', 'storage']);
    expect(lines).toContain('Note          These DNS records point to a lost server: 198.51.100.41 in blog.example.');
  });

  it('leaves no old address, and no old node except where the admin or the restore of the data replaces it', async () => {
    expect(await findTablesWith([80, 81, 53, 26].map((last) => String.raw`198.51.100.${last}\M`))).toEqual([]);
    expect(await findTablesWith(await query(lost, 'SELECT id FROM machine'))).toEqual([
      'database_service',
      'redundancy_group',
    ]);
    expect(await query(host, `SELECT id FROM operation WHERE state = 'running'`)).toEqual([]);
  });

  it('removes the service that led to the manager in the overlay', async () => {
    const statement = 'SELECT name FROM virtual_service WHERE port = 7443';
    expect([await query(lost, statement), await query(host, statement)]).toEqual([['panel'], []]);
  });

  it('raises the serials of the zones, so that secondaries fetch them', async () => {
    const [before] = await query(lost, 'SELECT max(serial) FROM site_stamp');
    expect(await query(host, `SELECT bool_and(serial > ${Number(before)}) FROM site_stamp`)).toEqual([true]);
  });

  it('keeps the numbers that have opted out of SMS', async () => {
    expect(await query(host, 'SELECT count(*)::int FROM sms.opt_out')).toEqual([OPT_OUTS]);
  });

  it('gives a manager that accepts the old login, and has an intact audit log', async () => {
    const config = await setUpQuietly(host.site, { quorumIp: HOST });
    const { user, password } = JSON.parse(await readFile(join(RELEASES, '0.3', 'release.json'), 'utf8')) as Record<
      'user' | 'password',
      string
    >;
    await withOwnApi(config, await ownerOf(host.site.stateDir), new Date(), async (api) => {
      expect((await api.POST('/api/v1/sessions', { body: { username: user, password } })).response.status).toBe(201);
      expect(unwrap(await api.GET('/api/v1/audit/verification')).body.isIntact).toBe(true);
      expect(unwrap(await api.GET('/api/v1/sites')).body.items.map(({ spec }) => spec.virtualIp)).toContain(
        '192.0.2.81',
      );
      expect(unwrap(await api.GET('/api/v1/redundancy-groups')).body.items).toHaveLength(1);
    });
  });

  it('does not continue as a rehearsal', async () => {
    await expect(recover(request(['--rehearse']))).rejects.toThrow('This host has the real cluster.');
  });
});

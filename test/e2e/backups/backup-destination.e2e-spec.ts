import { mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import {
  type CredentialChange,
  credentialChange,
  type DestinationTest,
  destinationTest,
  type DocumentSections,
  KNOWN_SECTIONS,
  type MachineReport,
  type MachineState,
  recoveryKit,
} from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { ManagerBackups } from '../../../apps/manager/src/backups/manager/manager-backups.js';
import { recordFileOf, workDirectoryOf } from '../../../apps/manager/src/backups/model/destination-record.js';
import { deriveNextCredentials } from '../../../apps/manager/src/backups/model/next-credentials.js';
import { problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { HandMachine } from '../harness/hand-machine.js';
import { MailServer } from '../harness/mail-server.js';
import { queueTls } from '../harness/queue-tls.js';
import { runCli } from '../redundancy/command-line.js';

const SECRET = 'very/secret+key';
const MARKER_ID = 'ab'.repeat(32);
const HOST_KEY = 'nas.example ssh-ed25519 AAAA\n';

/** What a real node does with these commands is checked in `test/contract/backup-destinations.system.spec.ts`. */
interface PlayedNode {
  readonly id: string;
  sections: DocumentSections;
  readonly changes: CredentialChange[];
  readonly tests: DestinationTest[];
  readonly report: Partial<MachineReport>;
  fault: string | null;
}

let cluster: TestCluster;
let directory: string;
let first: PlayedNode;
let second: PlayedNode;
let web: PlayedNode;
let kitCount = 0;
const endings: (() => unknown)[] = [];

const cli = (line: string, expected = 0): Promise<string> => runCli(cluster.manager, cluster.stores, line, expected);
const view = async () => (await cluster.admin.get('/backup-destination')).body as Schemas['BackupDestinationView'];

async function saveKit() {
  const file = join(directory, `kit-${++kitCount}`);
  await cli(`backups kit ${file}`);
  expect((await stat(file)).mode & 0o777).toBe(0o600);
  return recoveryKit.parse(JSON.parse(await readFile(file, 'utf8')));
}

async function playNode(name: string, role: MachineRole): Promise<PlayedNode> {
  const machine = await HandMachine.join(cluster.manager, cluster.stores, name, [role]);
  const facts = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
  await cluster.manager.query(`UPDATE machine SET facts = '${JSON.stringify(facts)}' WHERE id = '${machine.id}'`);
  const redis = await machine.connect();
  const node: PlayedNode = { id: machine.id, sections: {}, changes: [], tests: [], report: { ...facts }, fault: null };
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') node.sections = (payload as { state: MachineState }).state.sections ?? {};
    if (type === 'backup.test') node.tests.push(destinationTest.parse(payload));
    if (type === 'backup.change-credentials') node.changes.push(credentialChange.parse(payload));
    if (type.startsWith('backup.') && node.fault !== null)
      await machine.answer(redis, commandId, { outcome: 'failed', error: { code: 'conflict', message: node.fault } });
    else
      await machine.answer(redis, commandId, { result: { markerId: MARKER_ID, knownHosts: HOST_KEY, warnings: [] } });
  });
  const timer = setInterval(() => void machine.report(redis, machine.machineReport(node.report)).catch(() => 0), 500);
  endings.push(
    () => clearInterval(timer),
    () => machine.leave(),
  );
  await expect
    .poll(async () => (await cluster.admin.get(`/nodes/${machine.id}`)).body as object)
    .toMatchObject({ status: { fresh: true } });
  return node;
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'directorate-destination-'));
  await writeFile(join(directory, 'secret'), `\uFEFF${SECRET}\r\n`);
  cluster = await TestCluster.start({ redisTls: queueTls });
  await cluster.setUp();
  await cli('login');
});
afterAll(async () => {
  for (const end of endings) await end();
  await cluster.stop();
  await rm(directory, { recursive: true });
});

describe('the backup destination', () => {
  it('has no kit and no runs before it is set', async () => {
    expect(await cli(`backups kit ${directory}/none`, 5)).toContain('no backup destination is set');
    await expect(stat(`${directory}/none`)).rejects.toThrow('ENOENT');
    expect(await cli('backups run', 5)).toContain('Backups are disabled');
  });

  it('says that it is untested in a cluster without nodes', async () => {
    expect(await cli('backups test /mnt/backup', 1)).toContain('untested');
    expect(await cli('backups enable /mnt/backup --wait')).toContain('untested');
  });

  it('is not saved if one node fails the test', async () => {
    first = await playNode('storage-1', 'storage');
    second = await playNode('storage-2', 'storage');
    web = await playNode('web-1', 'app-server');
    expect(await cli('backups status')).toContain('storage-2 has not reached the destination');
    second.fault = 'It is full.';
    expect(await cli('backups enable /mnt/other', 5)).toContain('storage-2: It is full.');
    second.fault = null;
    expect((await view()).place).toBe('/mnt/backup');
  });

  it('pins the host key and the marker that the first node saw, and reaches only nodes with data', async () => {
    expect(await cli('backups ssh-key')).toMatch(/^ssh-ed25519 \S+ directorate-backups/);
    await cli('backups enable backup@nas.example:/srv/backups --wait');
    expect((await view()).warnings).toEqual([]);
    const pinned = { markerId: MARKER_ID, location: { knownHosts: HOST_KEY } };
    expect(second.tests.at(-1)).toMatchObject(pinned);
    expect(first.sections.backupDestination).toMatchObject(pinned);
    expect([web.tests, web.sections.backupDestination]).toEqual([[], undefined]);
    await cli('backups test');
    expect(first.tests.at(-1)).toMatchObject(pinned);
    await cli('backups test --accept-new-host-key');
    expect(first.tests.at(-1)?.location).not.toHaveProperty('knownHosts');
  });

  it('keeps its passwords, and asks for a new kit only if the location changes', async () => {
    const { password, managerPassword, location } = await saveKit();
    expect(first.sections.backupDestination).toMatchObject({ password, location });
    await cli('backups disable --wait');
    expect(first.sections.backupDestination).toBeUndefined();
    expect(await cli('backups enable --wait')).not.toContain('Save the recovery kit');
    const toS3 = `backups enable s3:s3.example/bucket --access-key-id ID --secret-access-key-file ${directory}/secret --wait`;
    expect(await cli(toS3)).toContain('Save the recovery kit');
    await cli(`backups kit ${directory}/secret`, 2);
    expect((await view()).kitDownloadedAt).toBeNull();
    expect(await saveKit()).toMatchObject({ password, managerPassword, location: { secretAccessKey: SECRET } });
    expect(await cli(toS3)).toContain('No change was needed');
    expect((await view()).kitDownloadedAt).not.toBeNull();
  });

  it('sends saved credentials to no other host', async () => {
    const answer = await cluster.admin.post('/backup-destination/test', { place: 's3:other.example/bucket' });
    expect(problemOf(answer).detail).toContain('/accessKeyId is required');
  });

  it('stores and shows no secret in clear text', async () => {
    const { password, managerPassword } = await saveKit();
    await cluster.admin.post('/backup-destination/kit', {}, { 'idempotency-key': 'kit' });
    const tables = await cluster.manager.query(
      `SELECT query_to_xml(format('SELECT * FROM %I', tablename), false, false, '') FROM pg_tables WHERE schemaname = 'public'`,
    );
    const text = JSON.stringify([tables, await view()]);
    expect(text).toContain('backup-destination.download-kit');
    for (const secret of [SECRET, password, managerPassword, 'OPENSSH PRIVATE'])
      expect(text.includes(secret)).toBe(false);
    expect(JSON.stringify(first)).not.toContain(managerPassword);
  });

  it('announces changes and downloads, even to those who want only errors', async () => {
    const server = new MailServer();
    endings.push(() => server.close());
    const spec = { enabled: true, leastSeverity: 'error', emails: ['admin@shop.example'], mail: await server.listen() };
    expect((await cluster.admin.patch('/alarms/notification', { spec })).status).toBe(200);
    await cli('backups enable /mnt/dry --dry-run');
    await cli('backups enable /mnt/new --wait');
    await saveKit();
    await expect.poll(() => server.mails.join()).toContain('admin downloaded the recovery kit');
    expect(server.mails.join()).toContain('admin set the backup destination to /mnt/new');
    expect(server.mails.join()).not.toContain('/mnt/dry');
  });

  it('counts no backup for a new place until the node reports from there', async () => {
    await cli('stores add main --node storage-1 --size 10G');
    await expect.poll(() => first.sections.stores).toHaveLength(1);
    const at = new Date().toISOString();
    const store = { detail: '', since: at, totalBytes: 2 ** 33, freeBytes: 2 ** 33, archives: [], folders: [] };
    const backup = { state: 'done', detail: 'Backed up.', at } as const;
    first.report.stores = [{ ...store, id: first.sections.stores![0]!.id, state: 'ready', backup }];
    first.report.backupDestination = { place: '/mnt/new', markerId: MARKER_ID };
    const readStore = async () => (await view()).coverage.find(({ kind }) => kind === 'store');
    await expect.poll(readStore).toMatchObject({ place: '/mnt/new', state: 'done' });

    await cli('backups enable /mnt/newer --wait');
    expect(await readStore()).toMatchObject({ place: '/mnt/newer', state: 'waiting', backedUpAt: null });
    first.report.backupDestination = { place: '/mnt/newer', markerId: MARKER_ID };
    await expect.poll(readStore).toMatchObject({ state: 'done' });
    // The disk at that place has been replaced since.
    first.report.backupDestination = { place: '/mnt/newer', markerId: 'cd'.repeat(32) };
    await expect.poll(readStore).toMatchObject({ state: 'waiting' });
  });

  it("shows the manager's backup at the destination in the cluster's status too", async () => {
    const { app, config } = cluster.manager;
    const { destinationHash } = (await app.get(ManagerBackups, { strict: false }).readFacts())!;
    const savedAt = new Date().toISOString();
    await mkdir(workDirectoryOf(config.stateDir), { recursive: true });
    const record = { destinationHash, state: 'done', detail: '', begunAt: savedAt, savedAt };
    await writeFile(recordFileOf(config.stateDir), JSON.stringify(record));
    expect((await view()).coverage.find(({ kind }) => kind === 'manager')).toMatchObject({ backedUpAt: savedAt });
    expect((await cluster.admin.get('/cluster')).body).toMatchObject({
      status: { backup: { lastAt: savedAt, copy: { at: savedAt, to: '/mnt/newer' } } },
    });
  });

  it('warns of nodes that the kit does not cover', async () => {
    second.report.ownBackupPlace = '/mnt/own';
    await expect.poll(() => cli('backups status')).toContain('does not cover storage-2, which backs up to /mnt/own');
    expect(await cli('backups test')).toContain('works from storage-1.');
  });

  describe('after a node is removed', () => {
    const PATIENT = { timeout: 150_000, interval: 500 };
    const listAlarms = async (): Promise<string> => (await cluster.admin.get('/alarms')).text;
    const readHolders = async (): Promise<string> =>
      JSON.stringify(await cluster.manager.query('SELECT holder_ids FROM backup_destination'));

    async function remove({ id }: { readonly id: string }): Promise<void> {
      expect((await cluster.admin.delete(`/nodes/${id}?force=true`, { 'if-match': '*' })).status).toBe(202);
      await expect.poll(async () => (await cluster.admin.get(`/nodes/${id}`)).status, PATIENT).toBe(404);
    }

    async function removeHolder(name: string): Promise<void> {
      const machine = await HandMachine.join(cluster.manager, cluster.stores, name, ['storage']);
      await expect.poll(readHolders, PATIENT).toContain(machine.id);
      await remove(machine);
    }

    it('replaces what that node knew, but only once the new credentials work', { timeout: 400_000 }, async () => {
      Object.assign(first.report, { agentVersion: '0.5.0' });
      await cli('backups enable backup@nas.example:/srv/backups --wait');
      const kit = await saveKit();
      const [old, next] = [{ location: kit.location, password: kit.password }, deriveNextCredentials(kit)];
      const oldKey = await cli('backups ssh-key');
      expect(await readHolders()).not.toContain(web.id);

      first.fault = 'Add this line to the authorized_keys.';
      await removeHolder('former-1');
      await expect.poll(listAlarms, PATIENT).toContain(first.fault);
      expect(first.sections.backupDestination).toMatchObject(old);
      first.fault = null;
      await expect.poll(() => first.changes.at(-1), PATIENT).toMatchObject({ step: 'remove', old, next });
      expect(first.changes[0]).toEqual({ step: 'add', old, next, repositories: ['main'] });
      expect(first.sections.backupDestination).toMatchObject(next);
      await expect.poll(listAlarms, PATIENT).not.toContain('backup-credentials');
      expect((await view()).kitDownloadedAt).toBeNull();
      const formerPasswords = [old.password];
      expect(await saveKit()).toMatchObject({ ...next, managerPassword: kit.managerPassword, formerPasswords });
      await cli('backups test');
      expect(first.tests.at(-1)).toMatchObject({ password: next.password, formerPasswords });
      expect(second.tests.at(-1)).not.toHaveProperty('formerPasswords');
      expect(await cli('backups ssh-key')).not.toBe(oldKey);
      const stored = JSON.stringify(await cluster.manager.query('SELECT payload FROM command'));
      for (const secret of [old.password, next.password, 'OPENSSH PRIVATE']) expect(stored).not.toContain(secret);
    });

    it('replaces the new credentials too if a removed node was asked to add them', { timeout: 400_000 }, async () => {
      Object.assign(first.report, { agentVersion: '0.4.0' });
      const asked = await playNode('former-asked', 'storage');
      Object.assign(asked, { fault: 'The repository is locked.' });
      Object.assign(asked.report, { agentVersion: '0.5.0' });
      const kit = await saveKit();
      const known = deriveNextCredentials(kit);
      await removeHolder('former-3');
      await expect.poll(() => asked.changes[0]?.next, PATIENT).toEqual(known);
      await remove(asked);
      Object.assign(first.report, { agentVersion: '0.5.0' });

      const next = deriveNextCredentials({ ...kit, ...known });
      await expect.poll(() => first.changes.at(-1), PATIENT).toMatchObject({ step: 'remove', old: known, next });
      await expect.poll(listAlarms, PATIENT).not.toContain('backup-credentials');
    });

    it('replaces them although the node was not yet recorded as knowing them', { timeout: 400_000 }, async () => {
      const next = deriveNextCredentials(await saveKit());
      const brief = await playNode('former-brief', 'app-server');
      await cli('nodes update former-brief --roles storage');
      await expect.poll(() => brief.sections.backupDestination, PATIENT).toBeDefined();
      await cli('nodes update former-brief --roles app-server');
      await cluster.manager.query(`UPDATE backup_destination SET holder_ids = array_remove(holder_ids, '${brief.id}')`);
      await remove(brief);
      await expect.poll(() => first.changes.at(-1), PATIENT).toMatchObject({ step: 'remove', next });
    });

    it('asks the admin to replace an S3 key', { timeout: 400_000 }, async () => {
      const enableWith = (id: string) =>
        cli(
          `backups enable s3:s3.example/bucket --access-key-id ${id} --secret-access-key-file ${directory}/secret --wait`,
        );
      await enableWith('KNOWN');
      await removeHolder('former-2');
      await expect.poll(listAlarms, PATIENT).toContain('It knows the S3 key KNOWN');
      await enableWith('NEW');
      await expect.poll(listAlarms, PATIENT).not.toContain('backup-credentials');
    });

    it('lets the admin give up a lost destination until backups are enabled again', { timeout: 400_000 }, async () => {
      Object.assign(first.report, { agentVersion: '0.5.0' });
      await cli('backups enable /mnt/lost --wait');
      await expect
        .poll(
          () => cluster.manager.query('SELECT 1 FROM backup_destination WHERE former_credentials IS NOT NULL'),
          PATIENT,
        )
        .toEqual([]);
      const next = deriveNextCredentials(await saveKit());
      await cli('backups disable --wait');
      // Without the alarm, a repeated command gives up nothing.
      expect(await cli('backups disable --wait')).toContain('No change was needed');
      first.fault = 'There is no directory /mnt/lost.';
      await removeHolder('former-4');
      await expect.poll(listAlarms, PATIENT).toContain(first.fault);

      expect(await cli('backups disable --wait')).not.toContain('No change was needed');
      await expect.poll(listAlarms, PATIENT).not.toContain('backup-credentials');
      expect((await saveKit()).location).toEqual(next.location);

      first.fault = null;
      await cli('backups enable /mnt/found --wait');
      const replaced = { step: 'remove', next: { password: next.password } };
      await expect.poll(() => first.changes.at(-1), PATIENT).toMatchObject(replaced);
    });
  });

  it('sends the nodes the weeks and months of the schedule', async () => {
    await cli('backups schedules add nightly --kept-days 7 --kept-weeks 4 --kept-months 6 --wait');
    expect(first.sections.backupSchedule).toMatchObject({ keptDays: 7, keptWeeks: 4, keptMonths: 6 });
  });

  it('does not blame the destination for a node that is down', async () => {
    const machine = await HandMachine.join(cluster.manager, cluster.stores, 'down-1', ['storage']);
    endings.push(() => machine.leave());
    expect((await view()).warnings.filter((warning) => warning.includes('down-1'))).toEqual([
      'down-1 sends no reports, so it is unknown whether it can make backups.',
    ]);
  });
});

import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, rename, rm, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { type MachineState, reportStream } from '#libs/contracts';
import { freePort } from '#libs/testing';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { DatabaseWatch } from '../../../apps/manager/src/monitoring/notification/database-watch.js';
import { AlarmNotifier } from '../../../apps/manager/src/monitoring/notification/notifier.js';
import { WriteProbe } from '../../../apps/manager/src/monitoring/probes/write-probe.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { RedisRuns } from '../../../apps/manager/src/platform/redis/redis-runs.js';
import { AlarmsService } from '../../../apps/manager/src/records/alarms/alarms.service.js';
import { keepAlarms } from '../../../apps/manager/src/records/alarms/keep-alarms.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { DatabaseProxy } from '../harness/database-proxy.js';
import { TestDatabase } from '../harness/database.js';
import { insertMachine } from '../harness/machine-rows.js';
import { TestManager } from '../harness/manager.js';
import { reportOf } from '../harness/reports.js';
import { Stores } from '../harness/stores.js';

const NODE = '01J9Z3N8Q4W7Y2T5R6V0X1B3CA';
const PATH = '/alarms/notification';
const OID = '.1.3.6.1.4.1.8072.9999.9999';
const [FIRST, FURTHER] = ['447700900123', '447700900124'];
const PATIENCE = { timeout: 30_000 };

let stores: Stores;
let proxy: DatabaseProxy;
let manager: TestManager;
let database: TestDatabase;
let admin: ApiClient;
let snmptrapd: ChildProcess;
let [traps, receiver, url] = ['', '', ''];
let isProviderDown = false;
const taken: string[] = [];

const provider = createServer((request, response) => {
  void textOf(request).then((body) => {
    const fields = request.method === 'GET' ? new URL(request.url ?? '', url).searchParams : new URLSearchParams(body);
    const status = isProviderDown ? 503 : request.headers.authorization === 'Bearer pa55word' ? 200 : 401;
    if (status === 200) taken.push(`${fields.get('to')} ${fields.get('text')}`);
    response.writeHead(status).end();
  });
});

async function startManager(): Promise<void> {
  manager = await TestManager.start(stores, { DATABASE_URL: proxy.url, DIRECTORATE_WEBHOOK_NETWORKS: '127.0.0.1/32' });
  // The tests run the notification rounds themselves.
  await manager.app.get(AlarmNotifier, { strict: false }).onApplicationShutdown();
  await manager.app.get(DatabaseWatch, { strict: false }).onApplicationShutdown();
  admin = await manager.logIn();
}

async function set(spec: object): Promise<void> {
  expect((await admin.patch(PATH, { spec })).body).toHaveProperty('spec');
}

/** Runs one round and returns the SMS that the provider accepted during it. */
async function round(): Promise<string[]> {
  await manager.app.get(AlarmNotifier, { strict: false }).work();
  return taken.splice(0).toSorted();
}

async function raise(message: string): Promise<void> {
  await database.rows('UPDATE alarm SET cleared_at = now() WHERE cleared_at IS NULL');
  // The earlier alarms must be long ago, or the new one would count as flapping.
  await database.rows(`UPDATE alarm SET created_at = created_at - interval '1 hour'`);
  const subject = { type: 'node', id: NODE, name: 'sms-1' } as const;
  const alarm = { code: 'drain-deadline', severity: 'error', subject, message, hint: 'Look.' } as const;
  const alarms = manager.app.get(AlarmsService, { strict: false });
  await manager.app.get(Transactor, { strict: false }).run((tx) => alarms.raise(tx, alarm));
}

async function toldAfter(minutes: number): Promise<string[]> {
  await database.rows('UPDATE alarm_told SET first_at = first_at - $1::interval, last_at = last_at - $1::interval', [
    `${minutes} minutes`,
  ]);
  return (await round()).map((sms) => sms.replace(/ Directorate: Not acknowledged for .*: again$/, ''));
}

const trial = async (way: string): Promise<unknown> => (await admin.post(`${PATH}/test?way=${way}`, {})).body;
const startProxy = (): Promise<DatabaseProxy> => DatabaseProxy.start(stores.postgres.url, join(stores.dir, 'proxy'));

beforeAll(async () => {
  stores = await Stores.start();
  await once(provider.listen(0, '127.0.0.1'), 'listening');
  url = `http://127.0.0.1:${(provider.address() as AddressInfo).port}/send`;
  receiver = `127.0.0.1:${await freePort()}`;
  const config = join(stores.dir, 'traps.conf');
  await writeFile(config, 'authCommunity log c0mmunity\n');
  snmptrapd = spawn('/usr/sbin/snmptrapd', ['-f', '-Lo', '-n', '-On', '-X', '-C', '-c', config, `udp:${receiver}`], {
    env: { MIBS: '', SNMP_PERSISTENT_DIR: join(stores.dir, 'snmp') },
  });
  snmptrapd.stdout?.on('data', (bytes: Buffer) => (traps += bytes.toString()));
  await once(snmptrapd, 'spawn');
  proxy = await startProxy();
  await startManager();
  database = await TestDatabase.connect(stores.postgres.url);
  // The node has no agent, so the manager raises its own alarms if the tests take long. Those alarms count as already
  // notified.
  await database.rows(`CREATE FUNCTION pass_over() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
    INSERT INTO alarm_told (alarm_id, severity, is_over) VALUES (NEW.id, NEW.severity, true); RETURN NULL; END $$`);
  await database.rows(`CREATE TRIGGER others AFTER INSERT ON alarm FOR EACH ROW
    WHEN (NEW.code <> 'drain-deadline') EXECUTE FUNCTION pass_over()`);
  await set({ enabled: true });
  await insertMachine(database, { id: NODE, name: 'sms-1', roles: ['sms'], addresses: [] });
});
afterAll(async () => {
  snmptrapd.kill();
  provider.close();
  await database.close();
  await manager.stop();
  await proxy.stop();
  await stores.stop();
});

describe('the notification channels of an alarm', () => {
  const [body, headers] = ['to={to}&text={text}', ['Authorization: Bearer {secret}']];

  it('are tested one by one, and never show their secrets', async () => {
    await expect.poll(() => traps, PATIENCE).toContain('NET-SNMP version');
    await set({ phones: [`+${FIRST}`], provider: { url: `${url}?${body}`, headers, secret: 'pa55word' } });
    await set({ snmp: { receivers: [receiver], community: 'c0mmunity' } });
    expect(await trial('provider')).toMatchObject({ items: [{ way: 'provider', ok: true }] });
    expect(taken.splice(0)).toEqual([expect.stringContaining('this is a test')]);
    expect(await trial('snmp')).toMatchObject({ items: [{ to: receiver, ok: true }] });
    await expect.poll(() => traps, PATIENCE).toContain(`OID: ${OID}.0.3`);
    await set({ snmp: { receivers: [receiver], inform: true, community: 'wrong' } });
    expect(await trial('snmp')).toMatchObject({ items: [{ ok: false }] });
    await set({ snmp: { receivers: [receiver], inform: true, community: 'c0mmunity' } });
    expect(await trial('snmp')).toMatchObject({ items: [{ detail: 'The receiver acknowledged the message.' }] });
    await set({ provider: { url, body, headers } });
    const kept = [(await admin.get(PATH)).body, await database.rows('SELECT * FROM alarm_notification')];
    expect(JSON.stringify(kept)).not.toMatch(/pa55word|c0mmunity/);
  });

  it('refuse invalid settings, and the reuse of a stored secret for another origin', async () => {
    for (const [spec, field] of [
      [{ provider: { url: 'no URL', body } }, 'provider/url'],
      [{ provider: { url } }, 'provider/body'],
      [{ provider: { url: url.replace('http', 'https'), body, headers } }, 'provider/secret'],
      [{ snmp: { receivers: [`${receiver}00`] } }, 'snmp/receivers/0'],
      [{ escalation: { afterMinutes: 5, emails: [], phones: [] } }, 'escalation/phones'],
      [{ muteMinutes: 1441 }, 'muteMinutes'],
    ] as const) {
      expect(problemOf(await admin.patch(PATH, { spec })).errors).toMatchObject([{ pointer: `/spec/${field}` }]);
    }
  });

  it('need neither a gateway nor the journal', async () => {
    await database.rows('ALTER TABLE sms.message ADD CONSTRAINT broken CHECK (false) NOT VALID');
    await raise('a&to=1 {secret} is down');
    expect(await round()).toEqual([`${FIRST} Directorate: a&to=1 {secret} is down`]);
    await expect.poll(() => traps, PATIENCE).toContain(`${OID}.1.6.0 = STRING: "a&to=1 {secret} is down"`);
    await database.rows('ALTER TABLE sms.message DROP CONSTRAINT broken');
  });

  it('are silent in maintenance and while muted, and then report the alarms that remain', async () => {
    await database.rows('UPDATE machine SET is_in_maintenance = true');
    await raise('passing');
    expect(await round()).toEqual([]);
    await expect.poll(() => traps, PATIENCE).toContain(`OID: ${OID}.0.2`);
    await set({ muteMinutes: 60 });
    await database.rows('UPDATE machine SET is_in_maintenance = false');
    await raise('again');
    expect(await round()).toEqual([]);
    await set({ muteMinutes: null });
    expect(await round()).toEqual([`${FIRST} Directorate: again`]);
  });

  it('repeat and escalate until somebody acknowledges', async () => {
    await set({ repeatMinutes: 20, escalation: { afterMinutes: 30, emails: [], phones: [`+${FURTHER}`] } });
    expect(await toldAfter(10)).toEqual([]);
    expect(await toldAfter(10)).toEqual([FIRST]);
    expect(await toldAfter(10)).toEqual([FIRST, FURTHER]);
    expect(await toldAfter(20)).toEqual([FIRST, FURTHER]);
    const [alarm] = await database.rows<{ id: string }>(`SELECT id FROM alarm WHERE message = 'again'`);
    await admin.post(`/alarms/${alarm?.id}/acknowledge`, {});
    expect(await toldAfter(60)).toEqual([]);
  });

  it('keep undelivered notifications for the next manager, without piling up reminders', async () => {
    isProviderDown = true;
    await raise('the uplink is down');
    await round();
    await toldAfter(20);
    const waiting = [
      { way: 'provider', to: `+${FIRST}`, count: 1, fault: 'The provider responded with HTTP status 503.' },
    ];
    expect((await admin.get(PATH)).body).toMatchObject({ status: { waiting } });
    await manager.stop();
    await startManager();
    isProviderDown = false;
    await database.rows('UPDATE alarm_notice SET due_at = now()');
    expect(await round()).toEqual([`${FIRST} Directorate: the uplink is down`]);
    expect((await admin.get(PATH)).body).toMatchObject({ status: { waiting: [] } });
  });

  it('report that the database is down, and that it is back', async () => {
    const watch = manager.app.get(DatabaseWatch, { strict: false });
    await watch.work();
    await proxy.stop();
    for (let look = 0; look < 3; look++) await watch.work();
    const early = [...taken];
    for (let look = 0; look < 2; look++) await watch.work();
    proxy = await startProxy();
    expect(early).toEqual([]);
    expect(taken).toEqual([expect.stringContaining('cannot reach its database')]);
    await expect.poll(() => watch.work().then(() => traps), PATIENCE).toMatch(/database-silent.*Resolved after/);
  });
});

describe.runIf(process.getuid?.() === 0)('a manager that cannot do its job', () => {
  const DISK_BYTES = 96 * 1024 * 1024;
  const readiness = async (): Promise<object> => {
    const answer = await manager.app.inject({ url: '/readyz' });
    return { code: answer.statusCode, ...answer.json<object>() };
  };
  /** Random text cannot be compressed, so storing it needs new disk blocks. */
  async function sendReport(appliedRevision: number): Promise<void> {
    const document = { name: 'sms-1', roles: ['sms'], revision: appliedRevision } as MachineState;
    const failures = Array.from({ length: 50 }, () => ({ subject: 'x', message: randomBytes(200).toString('hex') }));
    const text = JSON.stringify({ ...reportOf(document, {}), failures });
    await manager.app.get(RedisRuns, { strict: false }).redis.xadd(reportStream(NODE), '*', 'report', text);
  }
  const stored = (): Promise<unknown> => manager.query(`SELECT report->'appliedRevision' AS revision FROM observation`);

  it('on a full disk is not ready, says so from memory, and still hears its nodes', async () => {
    const disk = join(stores.dir, 'pg/data/base');
    await database.close();
    await stores.postgres.stop();
    await rename(disk, `${disk}-former`);
    await mkdir(disk);
    execFileSync('/usr/bin/mount', ['-t', 'tmpfs', '-o', `size=${DISK_BYTES}`, 'small', disk]);
    onTestFinished(async () => {
      await stores.postgres.stop();
      execFileSync('/usr/bin/cp', ['-a', `${disk}/.`, `${disk}-former`]);
      execFileSync('/usr/bin/umount', ['-l', disk]);
      await rename(`${disk}-former`, disk);
      await stores.postgres.start();
      database = await TestDatabase.connect(stores.postgres.url);
    });
    execFileSync('/usr/bin/cp', ['-a', `${disk}-former/.`, disk]);
    await stores.postgres.start();
    await sendReport(1);
    await expect.poll(stored, PATIENCE).toEqual([{ revision: 1 }]);
    const watch = manager.app.get(DatabaseWatch, { strict: false });
    const probeWrites = (): Promise<void> =>
      manager.app
        .get(WriteProbe, { strict: false })
        .work()
        .catch(() => undefined);
    await watch.work();
    taken.length = 0;

    await expect(writeFile(join(disk, 'filler'), Buffer.alloc(DISK_BYTES))).rejects.toThrow('ENOSPC');
    await sendReport(2);
    await expect
      .poll(() => probeWrites().then(readiness), PATIENCE)
      .toMatchObject({
        code: 503,
        status: 'not-ready',
        role: 'active',
        database: 'ok',
        writes: 'failing',
        queue: 'ok',
      });
    for (let check = 0; check < 3; check++) await watch.work();
    expect(taken).toEqual([expect.stringContaining('accepts no writes. Check the free space on the disk of')]);
    const store = manager.app.get(ObservationStore, { strict: false });
    await expect.poll(() => store.getLatest(NODE)?.report.appliedRevision, PATIENCE).toBe(2);
    expect(await stored()).toEqual([{ revision: 1 }]);

    await rm(join(disk, 'filler'));
    await expect.poll(() => probeWrites().then(readiness), PATIENCE).toMatchObject({ code: 200, writes: 'ok' });
    await expect.poll(stored, PATIENCE).toEqual([{ revision: 2 }]);
    await expect.poll(() => watch.work().then(() => traps), PATIENCE).toMatch(/database-unwritable.*Resolved after/);
  });

  it('without Redis is not ready', async () => {
    await stores.redis.kill({ stayDown: true });
    await expect
      .poll(readiness, PATIENCE)
      .toMatchObject({ code: 503, status: 'not-ready', database: 'ok', queue: 'unreachable' });
  });
});

it('an alarm gets a changed hint without being raised again', async () => {
  await raise('late');
  const alarms = manager.app.get(AlarmsService, { strict: false });
  const parts = { alarms, transactor: manager.app.get(Transactor, { strict: false }) };
  const known = (await alarms.raised('drain-deadline')).get(NODE)!;
  const subject = { type: 'node', id: NODE, name: 'sms-1' } as const;
  await keepAlarms(parts, 'drain-deadline', [
    { code: 'drain-deadline', severity: 'error', subject, message: 'late', hint: 'Wait.' },
  ]);
  expect((await alarms.raised('drain-deadline')).get(NODE)).toMatchObject({
    id: known.id,
    hint: 'Wait.',
    occurrences: known.occurrences,
  });
});

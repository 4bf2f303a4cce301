import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import type { Schemas } from '#libs/api-client';
import type { MachineReport, MachineState, ServedSite } from '#libs/contracts';
import { run } from '../../../../apps/cli/src/run.js';
import { MailRelayWatch } from '../../../../apps/manager/src/mail/relays/relay-watch.js';
import { LimitWatch } from '../../../../apps/manager/src/sites/php/limit-watch.js';
import { PhpVersionWatch } from '../../../../apps/manager/src/sites/php/version-watch.js';
import { type ApiClient, problemOf } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import type { TestManager } from '../../harness/manager.js';
import { queueTls } from '../../harness/queue-tls.js';
import type { Stores } from '../../harness/stores.js';

const ONE_TIME = 'good for one login';
const SECTIONS = ['mounts', 'sites'];
const PHP = { versions: ['7.4', '8.2'], unenforcedBecause: null, hits: [] };
const NOTE = {
  file: 'admin/.htaccess',
  line: 3,
  text: 'Require valid-user',
  effect: 'closed',
  explanation: 'Use Apache.',
};
const HTACCESS = { fileCount: 2, isComplete: true, noteCount: 1, notes: [NOTE] };

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
/** A viewer with a grant on the site. */
let customer: ApiClient;
let node: HandMachine;
let report: (fields: Partial<MachineReport>) => Promise<void>;
/** The newest document that the app server has received. */
let received: MachineState | null = null;
let siteId: string;

const readSite = async (): Promise<Schemas['SiteView']> =>
  (await customer.get(`/sites/${siteId}`)).body as Schemas['SiteView'];
const patch = (spec: object, client = admin): ReturnType<ApiClient['patch']> =>
  client.patch(`/sites/${siteId}`, { spec });
const served = (): ServedSite | undefined => received?.sections?.sites?.served[0];
const setAgentVersion = (agentVersion: string): Promise<unknown> =>
  manager.query(`UPDATE machine SET facts = '${JSON.stringify({ agentVersion, sections: SECTIONS })}'`);

async function directorate(...args: string[]): Promise<string> {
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
    sleep: (ms) => sleep(ms),
  });
  if (status !== 0) throw new Error(`${args.join(' ')} exited with ${status}: ${out}${err}`);
  return out;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  node = await HandMachine.join(manager, stores, 'node-1');
  await setAgentVersion('0.4.0');
  const redis = await node.connect();
  await node.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') received = (payload as { state: MachineState }).state;
    const result = type === 'addresses.ask' ? { answers: [] } : type === 'htaccess.examine' ? HTACCESS : null;
    await node.answer(redis, commandId, result === null ? {} : { result });
  });
  report = (fields) => node.report(redis, node.machineReport({ agentVersion: '0.4.0', sections: SECTIONS, ...fields }));
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const created = await admin.post('/sites', { name: 'shop', spec: { domains: ['shop.example'] } });
  siteId = (created.body as { object: { id: string } }).object.id;
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: siteId, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
  await directorate('login');
});
afterAll(async () => {
  await node.leave();
  await cluster.stop();
});

describe('the PHP settings and limits of a site', () => {
  it('add nothing to the document while they have their defaults', async () => {
    await expect.poll(served).toMatchObject({ user: 'shop', hasShortTags: true });
    expect(Object.keys(served() ?? {}).filter((field) => /^(documentRoot|phpSettings|limits)$/.test(field))).toEqual(
      [],
    );
    expect((await readSite()).spec).toMatchObject({
      documentRoot: '',
      limits: { memoryMegabytes: 2048, phpWorkers: 16 },
    });
  });

  it('are changed one by one, reach the app server, and survive an export and an undo', async () => {
    await directorate('sites', 'update', 'shop', '--php-memory', '256M', '--php-time', '2m', '--max-memory', '1G');
    await directorate(
      'sites',
      'update',
      'shop',
      '--php-time',
      'default',
      '--document-root',
      'public/',
      '--max-cpu',
      '50',
    );
    await expect
      .poll(served)
      .toMatchObject({ documentRoot: 'public', limits: { memoryMegabytes: 1024, cpuPercent: 50 } });
    expect(served()?.phpSettings).toEqual({ memoryLimitMegabytes: 256 });
    const file = join(stores.dir, 'site.yaml');
    await writeFile(file, await directorate('export', '--kinds', 'site'));
    const { revision } = (await patch({ phpSettings: { memoryLimitMegabytes: null } })).body as { revision: number };
    await expect(directorate('apply', '-f', file, '--dry-run', '--exit-code')).rejects.toThrow('memoryLimitMegabytes');
    expect((await admin.post(`/revisions/${revision}/undo`, {})).status).toBe(202);
    await directorate('apply', '-f', file, '--dry-run', '--exit-code');
  });

  it.each([
    [{ documentRoot: '../tmp' }, '/spec/documentRoot'],
    [{ documentRoot: '/public' }, '/spec/documentRoot'],
    [{ documentRoot: 'a;\nb' }, '/spec/documentRoot'],
    [{ phpSettings: { version: 8.2 } }, '/spec/phpSettings/version'],
    [{ phpSettings: { timeLimitSeconds: 301 } }, '/spec/phpSettings/timeLimitSeconds'],
    [{ phpSettings: { open_basedir: '/' } }, '/spec/phpSettings/open_basedir'],
    [{ limits: { processes: null } }, '/spec/limits/processes'],
  ])('refuse %j', async (spec, pointer) => {
    const answer = await patch(spec);
    expect([answer.status, answer.text]).toEqual([400, expect.stringContaining(pointer)]);
  });

  it('refuse a version that an app server cannot serve', async () => {
    await report({ php: PHP });
    await expect.poll(async () => (await readSite()).status.php.versions).toEqual(PHP.versions);
    expect((await patch({ phpSettings: { version: '8.4' } })).text).toContain('PHP 8.4 is not installed on node-1');
    expect((await patch({ phpSettings: { version: '7.4' } })).status).toBe(202);
  });

  it('let a grant change the settings, but not the limits', async () => {
    const { limits } = (await readSite()).spec;
    expect((await patch({ limits, phpSettings: { displayErrors: true } }, customer)).status).toBe(202);
    expect(problemOf(await patch({ limits: { cpuPercent: 0 } }, customer)).detail).toContain(
      'Only an operator can change the limits',
    );
  });

  it('show the owner which limit was reached, and raise an alarm for an hour if work was lost', async () => {
    const alarmsAfter = async (limit: 'memoryMegabytes' | 'cpuPercent', minutesAgo: number): Promise<string[]> => {
      const at = new Date(Date.now() - minutesAgo * 60_000).toISOString();
      await report({ php: { ...PHP, hits: [{ siteId, limit, at }] } });
      await expect.poll(async () => (await readSite()).status.php.limitHits).toEqual([{ limit, node: 'node-1', at }]);
      await manager.app.get(LimitWatch, { strict: false }).work();
      const { items } = (await admin.get('/alarms')).body as { items: Schemas['AlarmView'][] };
      return items
        .filter(({ code, clearedAt }) => code === 'site-limit' && clearedAt === null)
        .map(({ message }) => message);
    };
    expect(await alarmsAfter('cpuPercent', 1)).toEqual([]);
    expect(await alarmsAfter('memoryMegabytes', 1)).toEqual([
      expect.stringMatching(/shop reached its memory limit.*node-1/),
    ]);
    expect(await alarmsAfter('memoryMegabytes', 61)).toEqual([]);
  });

  it('name the nodes that do not enforce them', async () => {
    await report({ php: { ...PHP, unenforcedBecause: 'no controllers' } });
    await expect
      .poll(async () => (await readSite()).status.php.unenforcedOn)
      .toEqual([{ node: 'node-1', reason: 'no controllers' }]);
  });

  it('name the nodes that run sites without a sandbox', async () => {
    const readNodes = async () => (await readSite()).status.php.unsandboxedOn;
    await report({ php: { ...PHP, unsandboxedBecause: 'no namespaces' } });
    await expect.poll(readNodes).toEqual([{ node: 'node-1', reason: 'no namespaces' }]);
    await report({ php: { ...PHP, unsandboxedBecause: null } });
    await expect.poll(readNodes).toEqual([]);
  });
});

describe('the .htaccess files of a site', () => {
  it('are read by an app server that has the store, also for the holder of a grant', async () => {
    const examine = (): ReturnType<ApiClient['post']> => customer.post(`/sites/${siteId}/htaccess/examine`, {});
    expect(problemOf(await examine()).detail).toContain('No app server can read the files of shop');
    const since = new Date().toISOString();
    await report({
      mounts: (received?.sections?.mounts ?? []).map(({ id }) => ({ id, state: 'mounted', detail: '', since })),
    });
    await expect.poll(async () => (await examine()).body as unknown).toEqual({ node: 'node-1', ...HTACCESS });
    expect(await directorate('sites', 'htaccess', 'shop')).toMatch(
      /admin\/\.htaccess:3 +closed to everybody +Require valid-user/,
    );
  });

  it('are not quoted in operations and commands, which every viewer can read', async () => {
    const [command] = await manager.query<{ id: string; operation_id: string }>(
      `SELECT id, operation_id FROM command WHERE type = 'htaccess.examine' AND outcome IS NOT NULL`,
    );
    for (const path of ['/operations', `/operations/${command?.operation_id}`, `/commands/${command?.id}`]) {
      const { text } = await customer.get(path);
      expect([text.includes('htaccess'), text.includes(NOTE.text)], path).toEqual([true, false]);
    }
  });
});

describe('the mail relay', () => {
  const relay = (): unknown => received?.sections?.sites?.mailRelay;
  const change = async (spec: object, client = admin): ReturnType<ApiClient['patch']> => {
    const { items } = (await admin.get('/mail-relays')).body as { items: { id: string }[] };
    return client.patch(`/mail-relays/${items[0]?.id ?? ''}`, { spec });
  };

  it('can be bypassed on port 25 only if an operator allows that', async () => {
    expect(problemOf(await patch({ allowsDirectSmtp: true }, customer)).detail).toContain('Only an operator');
    await directorate('sites', 'update', siteId, '--direct-smtp');
    await expect.poll(() => served()?.allowsDirectSmtp).toBe(true);
    await directorate('sites', 'update', siteId, '--no-direct-smtp');
    await expect.poll(() => served()?.allowsDirectSmtp).toBeUndefined();
  });

  it('needs no password, and there is only one', async () => {
    await directorate('mail', 'relays', 'add', 'provider', '--host', 'smtp.example.net');
    await expect
      .poll(relay)
      .toEqual({ host: 'smtp.example.net', port: 587, encryption: 'starttls', login: null, sender: '' });
    const second = await admin.post('/mail-relays', { name: 'other', spec: { host: 'smtp.example.org' } });
    expect(problemOf(second).detail).toContain('already has the mail relay provider');
    expect((await change({ port: 25 }, customer)).status).toBe(403);
  });

  it('shows its password only to the app servers', async () => {
    expect((await change({ login: 'ada' })).text).toContain('/spec/password');
    expect((await change({ login: 'ada', password: 'a secret' })).status).toBe(202);
    await expect.poll(relay).toMatchObject({ login: { user: 'ada', password: 'a secret' } });
    const file = join(stores.dir, 'relay.yaml');
    const exported = await directorate('export', '--kinds', 'mail-relay');
    await writeFile(file, exported);
    await directorate('apply', '-f', file, '--dry-run', '--exit-code');
    const stored = await manager.query('SELECT * FROM mail_relay, machine_state');
    expect([exported, (await admin.get('/mail-relays')).text, JSON.stringify(stored)].join()).not.toContain('a secret');
  });

  it.each([
    [{ host: 'other.example' }, '/spec/password'],
    [{ host: 'a\nproxy_host b' }, '/spec/host'],
    [{ password: 'a\npasswordeval id' }, '/spec/password'],
    [{ encryption: 'none' }, '/spec/encryption'],
    [{ sender: 'nobody' }, '/spec/sender'],
  ])('refuses %j', async (spec, pointer) => {
    const answer = await change(spec);
    expect([answer.status, answer.text]).toEqual([400, expect.stringContaining(pointer)]);
  });

  it('raises an alarm while a node cannot use it', async () => {
    const readAlarms = async (): Promise<string[]> => {
      await manager.app.get(MailRelayWatch, { strict: false }).work();
      const { items } = (await admin.get('/alarms')).body as { items: Schemas['AlarmView'][] };
      return items
        .filter(({ code, clearedAt }) => code === 'mail-relay' && clearedAt === null)
        .map(({ message }) => message);
    };
    await report({ php: { ...PHP, mailProblem: 'authentication failed' } });
    await expect.poll(readAlarms).toEqual(['Sites cannot send mail on node-1: authentication failed']);
    await report({ php: { ...PHP, mailProblem: 'timed out', waitingMails: 3 } });
    await expect.poll(readAlarms).toEqual(['Sites cannot send mail on node-1 (waiting messages: 3): timed out']);
    await report({ php: { ...PHP, undeliveredMails: { count: 2, users: ['shop'] } } });
    await expect
      .poll(readAlarms)
      .toEqual(['Waiting mail of shop could not be delivered, and is kept on node-1 (messages: 2).']);
    await directorate('mail', 'relays', 'remove', 'provider');
    expect(await readAlarms()).toEqual([]);
    await expect.poll(relay).toBeUndefined();
  });
});

describe('an app server with waiting mail', () => {
  it('needs a confirmation before it is removed or loses its role', async () => {
    const path = `/nodes/${node.id}?dryRun=true`;
    const changeRoles = (roles: string[], query = '') => admin.patch(path + query, { spec: { roles } });
    const loss = 'mail that waits on node-1 is never delivered (messages: 3)';
    await report({ php: { ...PHP, waitingMails: 3 } });
    await expect.poll(async () => (await changeRoles(['standby'])).text).toContain(loss);
    expect(problemOf(await admin.delete(path))).toMatchObject({
      code: 'confirmation-required',
      detail: expect.stringContaining(loss) as string,
    });
    expect((await changeRoles(['standby'], '&confirm=node-1')).status).toBe(200);
    expect((await changeRoles(['app-server', 'storage'])).status).toBe(200);
    await report({ php: PHP });
    await expect.poll(async () => (await changeRoles(['standby'])).status).toBe(200);
  });
});

describe('app servers with different versions of PHP', () => {
  it('raise an alarm only while a site follows the newest version', async () => {
    const second = await HandMachine.join(manager, stores, 'node-2');
    onTestFinished(() => second.leave());
    const redis = await second.connect();
    await setAgentVersion('0.4.0');
    const alarmsWith = async (...versions: string[]): Promise<string[]> => {
      await report({ php: PHP });
      await second.report(
        redis,
        second.machineReport({ agentVersion: '0.4.0', sections: SECTIONS, php: { ...PHP, versions } }),
      );
      await manager.app.get(PhpVersionWatch, { strict: false }).work();
      const { items } = (await admin.get('/alarms')).body as { items: Schemas['AlarmView'][] };
      return items.flatMap(({ code, clearedAt, message }) =>
        code === 'site-php-version' && !clearedAt ? message : [],
      );
    };
    const raised = ['These sites run with PHP 8.4 on node-2, but with 8.2 on node-1: shop.'];
    await patch({ phpSettings: { version: null } });
    await expect.poll(() => alarmsWith('8.2', '8.4')).toEqual(raised);
    await expect.poll(() => alarmsWith('8.2')).toEqual([]);
    await expect.poll(() => alarmsWith('8.2', '8.4')).toEqual(raised);
    await patch({ phpSettings: { version: '8.2' } });
    await expect.poll(() => alarmsWith('8.2', '8.4')).toEqual([]);
  });
});

import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import type { Schemas } from '#libs/api-client';
import {
  KNOWN_SECTIONS,
  type MachineReport,
  type MachineState,
  machineState,
  type ServedUploadAccount,
} from '#libs/contracts';
import { keyBlobOf, matchesPasswordHash } from '#libs/uploads';
import { run } from '../../../../apps/cli/src/run.js';
import { KindServices } from '../../../../apps/manager/src/changes/kinds/kind-services.js';
import { UploadWatch } from '../../../../apps/manager/src/sites/uploads/upload-watch.js';
import { type ApiClient, problemOf } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import type { TestManager } from '../../harness/manager.js';
import { queueTls } from '../../harness/queue-tls.js';
import type { Stores } from '../../harness/stores.js';

type Account = Schemas['UploadAccountView'];
interface Changed<T> {
  readonly object: T;
  readonly revision: number;
}

const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHePfsLQ0nLhZcmyhs+ixoT1bCvYynQOpufkkRw6KCc7';
const PUTTY_KEY = `---- BEGIN SSH2 PUBLIC KEY ----\r\nComment: "ada"\r\n${keyBlobOf(KEY)}\r\n---- END SSH2 PUBLIC KEY ----\r\n`;
const PASSWORD = 'for the tests only';
const ONE_TIME = 'good for one login';

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
/** A viewer with a grant on the site `shop`. */
let customer: ApiClient;
let node: HandMachine;
let report: (change: Partial<MachineReport>) => Promise<void>;
let shopId: string;
let ada: Account;
/** The newest document that the app server has received. */
let received: MachineState | null = null;

async function accepted<T>(request: PromiseLike<{ status: number; text: string; body: unknown }>): Promise<Changed<T>> {
  const { status, text, body } = await request;
  if (status !== 202) throw new Error(text);
  return body as Changed<T>;
}

const change = (spec: object, client = admin) => client.patch(`/upload-accounts/${ada.id}`, { spec });
const readStatus = async (): Promise<Account['status']> =>
  ((await admin.get(`/upload-accounts/${ada.id}`)).body as Account).status;
const served = (name = 'ada'): ServedUploadAccount | undefined =>
  received?.sections?.sites?.served
    .flatMap(({ uploadAccounts = [] }) => uploadAccounts)
    .find((one) => one.name === name);
const listServices = async (): Promise<string[]> =>
  ((await admin.get('/virtual-services')).body as { items: { name: string }[] }).items
    .map(({ name }) => name)
    .filter((name) => name.includes('ftp'));

async function directorate(...args: string[]): Promise<{ status: number; out: string; err: string }> {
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
    sleep: () => new Promise((resolve) => setTimeout(resolve, 200)),
  });
  return { status, out, err };
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  node = await HandMachine.join(manager, stores, 'node-1');
  const facts = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
  const addresses = JSON.stringify([{ address: '192.0.2.11', prefixLength: 24 }]);
  await manager.query(`UPDATE machine SET facts = '${JSON.stringify(facts)}', addresses = '${addresses}'`);
  const redis = await node.connect();
  await node.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') received = (payload as { state: MachineState }).state;
    await node.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
  });
  report = (fields) => node.report(redis, node.machineReport({ ...facts, ...fields }));
  await cluster.setUp();
  for (const address of ['192.0.2.80', '192.0.2.81']) await admin.post('/addresses', { spec: { address } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const spec = { domains: ['shop.example'], php: false, virtualIp: '192.0.2.80' };
  shopId = (await accepted<{ id: string }>(admin.post('/sites', { name: 'shop', spec }))).object.id;
  const user = await admin.post('/users', { name: 'customer', password: ONE_TIME, spec: { role: 'viewer' } });
  const items = [{ resource: 'site', id: shopId, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  customer = await manager.firstLogIn('customer', ONE_TIME, 'a password of their own');
  await directorate('login');
});
afterAll(async () => {
  await node.leave();
  await cluster.stop();
});

describe('an upload account', () => {
  it.each([
    [{}, '/spec/password', 'no public key'],
    [{ password: 'short' }, '/spec/password', 'at least 12'],
    [{ publicKeys: [KEY], ftps: true }, '/spec/password', 'FTPS'],
    [{ publicKeys: ['-----BEGIN OPENSSH PRIVATE KEY-----'] }, '/spec/publicKeys', 'private key'],
  ])('is refused as %j', async (spec, pointer, message) => {
    const refused = problemOf(await admin.post('/upload-accounts', { site: 'shop', name: 'bad', spec }));
    expect(refused.errors).toMatchObject([{ pointer, message: expect.stringContaining(message) as string }]);
  });

  it('has its first host keys generated outside of the transaction, which a slow host would time out', async () => {
    const services = manager.app.get(KindServices, { strict: false });
    const encrypt = services.encryptSecret.bind(services);
    const openWrites: number[] = [];
    const locks = `SELECT 1 FROM pg_locks WHERE relation = 'site_object'::regclass AND mode = 'RowExclusiveLock'
      AND database = (SELECT oid FROM pg_database WHERE datname = current_database())`;
    const spy = vi.spyOn(services, 'encryptSecret').mockImplementation(async (secret) => {
      if (secret.includes('RSA PRIVATE KEY')) openWrites.push((await manager.query(locks)).length);
      return encrypt(secret);
    });
    onTestFinished(() => spy.mockRestore());
    const body = { site: 'shop', name: 'first', spec: { publicKeys: [KEY] } };
    expect((await admin.post('/upload-accounts?dryRun=true', body)).status).toBe(200);
    expect(openWrites).toEqual([0]);
  });

  it('brings the host keys and a virtual service, which a cluster without accounts does not have', async () => {
    await expect.poll(() => received?.sections?.sites).toBeDefined();
    expect([received?.sections?.uploads, await listServices()]).toEqual([undefined, []]);
    const spec = { publicKeys: [PUTTY_KEY], password: PASSWORD };
    ({ object: ada } = await accepted<Account>(customer.post('/upload-accounts', { site: 'shop', name: 'ada', spec })));
    expect(ada.spec).toEqual({ publicKeys: [`${KEY} ada`], password: null, ftps: false });
    expect(ada.status).toMatchObject({ login: 'shop.ada', address: '192.0.2.80', port: 2222, hasPassword: true });
    expect(ada.status.hostKeys.map(({ fingerprint }) => fingerprint).join()).toMatch(/^SHA256:.{43},SHA256:.{43}$/);
    await expect.poll(() => served()?.publicKeys).toEqual([keyBlobOf(KEY)]);
    expect(await matchesPasswordHash(PASSWORD, served()?.passwordHash ?? '')).toBe(true);
    expect(machineState.parse(received).sections?.uploads).toEqual({
      hostKeys: ['OPENSSH', 'RSA'].map((type) => ({
        keyPem: expect.stringContaining(`END ${type} PRIVATE KEY`) as string,
      })),
      ftps: null,
    });
    const balanced = await manager.query(
      `SELECT v.name, r.port FROM virtual_service v JOIN real_server r ON r.virtual_service_id = v.id WHERE v.port = 2222`,
    );
    expect(balanced).toEqual([{ name: 'sftp-192-0-2-80', port: 2222 }]);
  });

  it('has its password and the private keys in no response, and only encrypted in the database', async () => {
    const tables = ['site_object', 'upload_identity', 'machine_state', 'shared_object'];
    const stored = await Promise.all(tables.map((table) => manager.query(`SELECT t::text FROM ${table} t`)));
    const shown = await Promise.all(
      ['/upload-accounts', '/revisions', '/audit', '/commands'].map((path) => admin.get(path)),
    );
    expect(shown.map(({ status }) => status)).toEqual([200, 200, 200, 200]);
    const texts = JSON.stringify([stored, shown.map(({ text }) => text)]);
    expect([PASSWORD, '$7$', 'PRIVATE KEY'].filter((secret) => texts.includes(secret))).toEqual([]);
  });

  it('says why a node does not serve it, with an alarm until the node does', async () => {
    const alarmsAfter = async (fields: Partial<MachineReport>, reason: string): Promise<string> => {
      await expect.poll(() => report(fields).then(async () => (await readStatus()).reason)).toContain(reason);
      await manager.app.get(UploadWatch, { strict: false }).work();
      return JSON.stringify(
        await manager.query(`SELECT message FROM alarm WHERE code = 'upload-server' AND cleared_at IS NULL`),
      );
    };
    const fault = 'ProFTPD is not installed';
    expect(await alarmsAfter({ uploadServers: [{ protocol: 'sftp', fault }] }, fault)).toContain(`on node-1: ${fault}`);
    expect(await alarmsAfter({ uploadServers: [{ protocol: 'sftp', fault: null }] }, 'accepts logins')).toBe('[]');
  });

  it('warns the user who saves it while an app server has no ProFTPD', async () => {
    const readHint = async (fault: string | null) => {
      await report({ uploadServers: [{ protocol: 'sftp', fault }] });
      const account = { site: 'shop', name: 'second', spec: { password: PASSWORD } };
      return ((await admin.post('/upload-accounts?dryRun=true', account)).body as { hint?: string }).hint;
    };
    await expect.poll(() => readHint('ProFTPD is not installed')).toMatch(/proftpd-core.*node-1: ProFTPD is not/);
    await expect.poll(() => readHint(null)).toBeUndefined();
  });

  it("counts in the cluster's health", async () => {
    const readPart = async (fault: string | null) => {
      await report({ uploadServers: [{ protocol: 'sftp', fault }] });
      const { parts } = (await admin.get('/health')).body as Schemas['HealthView'];
      return parts.find(({ name }) => name === 'uploads');
    };
    await expect
      .poll(() => readPart('It crashed.'))
      .toMatchObject({ state: 'down', reason: 'No SFTP on node-1: It crashed.' });
    await expect.poll(() => readPart(null)).toMatchObject({ state: 'up' });
  });

  it('gets FTPS only from an operator, and keeps its hash when the same password is sent again', async () => {
    const hash = served()?.passwordHash;
    expect(problemOf(await change({ ftps: true }, customer)).code).toBe('forbidden');
    const { object } = await accepted<Account>(change({ ftps: true, password: PASSWORD }));
    expect(object.status.certificateFingerprint).toMatch(/^([\dA-F]{2}:){31}[\dA-F]{2}$/);
    await expect.poll(() => served()).toMatchObject({ ftps: true, passwordHash: hash });
    expect(received?.sections?.uploads?.ftps?.keyPem).toContain('END PRIVATE KEY');
    expect(await listServices()).toEqual(['ftps-192-0-2-80', 'sftp-192-0-2-80']);
    await accepted(change({ ftps: false, password: '' }, customer));
    await expect.poll(() => served()).toMatchObject({ ftps: false, passwordHash: null });
    expect([received?.sections?.uploads?.ftps, await listServices()]).toEqual([null, ['sftp-192-0-2-80']]);
  });

  it('follows its site to another virtual IP, and through a suspension, a deletion and a restore', async () => {
    const hostKeys = received?.sections?.uploads?.hostKeys;
    await accepted(admin.patch(`/sites/${shopId}`, { spec: { virtualIp: '192.0.2.81', state: 'suspended' } }));
    await expect.poll(() => served()).toBeUndefined();
    expect(await readStatus()).toMatchObject({
      address: '192.0.2.81',
      state: 'down',
      reason: 'The site shop is suspended.',
    });
    expect(await listServices()).toEqual(['sftp-192-0-2-81']);
    await accepted(admin.delete(`/sites/${shopId}`));
    await expect.poll(() => received?.sections?.uploads).toBeUndefined();
    expect(await listServices()).toEqual([]);
    await accepted(admin.post(`/sites/${shopId}/restore`, {}));
    await expect.poll(() => served()).toBeDefined();
    expect([received?.sections?.uploads?.hostKeys, await listServices()]).toEqual([hostKeys, ['sftp-192-0-2-81']]);
  });

  it('takes the server and the virtual service with it if it is the last one, until that is undone', async () => {
    const { revision } = await accepted(customer.delete(`/upload-accounts/${ada.id}`));
    await expect.poll(() => received?.sections?.uploads).toBeUndefined();
    expect(await listServices()).toEqual([]);
    await accepted(admin.post(`/revisions/${revision}/undo`, {}));
    await expect.poll(() => served()).toBeDefined();
    expect(await listServices()).toEqual(['sftp-192-0-2-81']);
  });
});

describe('the command line', () => {
  const accounts = (...args: string[]) => directorate('sites', 'upload-accounts', ...args);

  it('generates a password, and replaces it with a key file from Windows', async () => {
    const password = /not shown again: (\S+)/.exec((await accounts('add', 'shop', 'bob')).err)?.[1] ?? '';
    await expect.poll(() => served('bob')).toBeDefined();
    expect(await matchesPasswordHash(password, served('bob')?.passwordHash ?? '')).toBe(true);
    const file = join(stores.dir, 'key.pub');
    await writeFile(file, 'PuTTY-User-Key-File-3: ssh-ed25519\n');
    expect((await accounts('update', 'shop', 'bob', '--key-file', file)).err).toContain('has a private key');
    await writeFile(file, `\uFEFF${KEY}\r\n`, 'utf16le');
    expect(await accounts('update', 'shop', 'bob', '--key-file', file, '--remove-password')).toMatchObject({
      status: 0,
    });
    await expect.poll(() => served('bob')).toMatchObject({ passwordHash: null, publicKeys: [keyBlobOf(KEY)] });
    expect((await accounts('list', 'shop')).out).toMatch(/^shop +bob +shop\.bob +192\.0\.2\.81 +2222 +1 /m);
  });

  it('applies and exports accounts, and sees no change in the format of a key', async () => {
    const file = join(stores.dir, 'accounts.yaml');
    await writeFile(
      file,
      JSON.stringify({ kind: 'upload-account', site: 'shop', name: 'ci', spec: { publicKeys: [PUTTY_KEY] } }),
    );
    expect(await directorate('apply', '-f', file, '--yes')).toMatchObject({ status: 0 });
    await expect.poll(() => served('ci')).toBeDefined();
    expect(await directorate('apply', '-f', file, '--dry-run', '--exit-code')).toMatchObject({ status: 0 });
    const { out } = await directorate('export', '--kinds', 'upload-account');
    expect(out).toContain('kind: upload-account\nname: ci\nsite: shop\n');
    await writeFile(file, out);
    expect(await directorate('apply', '-f', file, '--dry-run', '--exit-code')).toMatchObject({ status: 0 });
  });
});

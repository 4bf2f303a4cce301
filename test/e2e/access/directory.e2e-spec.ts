import { type AddressInfo, createServer, type Server } from 'node:net';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { createCa } from '#libs/pki';
import { SourceChecks } from '../../../apps/manager/src/access/sources/source-checks.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { BASE_DN, GROUPS, PEOPLE, SERVICE, TEAMS, TestDirectory } from '../harness/directory.js';
import type { TestManager } from '../harness/manager.js';

interface Step {
  readonly step: string;
  readonly isGood: boolean;
  readonly detail: string;
  readonly hint: string | null;
}
interface Trial {
  readonly isGood: boolean;
  readonly steps: readonly Step[];
  readonly role: string | null;
}

const ADA = { username: 'ada', password: 'ada knows it' };

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let directory: TestDirectory;
/** Accepts connections and closes them at once, as a broken server does. */
let broken: Server;
let settings: Record<string, unknown>;

beforeAll(async () => {
  broken = createServer((socket) => socket.destroy()).listen(0, '127.0.0.1');
  directory = await TestDirectory.start();
  cluster = await TestCluster.start();
  ({ manager, admin } = cluster);
  await directory.addPerson({ name: 'ada', password: ADA.password, displayName: 'Ada Lovelace' });
  await directory.addPerson({ name: 'eve', password: 'eve knows it' });
  await directory.addPerson({ name: 'admin', password: 'another admin' });
  await directory.setGroup('masters', ['ada', 'admin']);
  settings = {
    enabled: true,
    servers: [directory.url],
    ca: directory.ca,
    baseDn: PEOPLE,
    bindDn: SERVICE.dn,
    bindPassword: SERVICE.password,
    timeoutSeconds: 2,
    roles: { admin: [`cn=masters,${GROUPS}`], operator: ['night'], viewer: [] },
  };
});
afterAll(async () => {
  broken.close();
  await directory.stop();
  await cluster.stop();
});
const brokenUrl = (): string => `ldaps://127.0.0.1:${(broken.address() as AddressInfo).port}`;
const patch = (ldap: object) => admin.call('patch', '/user-sources', { 'if-match': '*' }).send({ spec: { ldap } });
const logIn = (body: object) => manager.stranger().post('/sessions', body);
const test = async (ldap: object, who: object = {}): Promise<Trial> =>
  (await admin.post('/user-sources/test', { spec: { ldap: { ...settings, ...ldap } }, ...who })).body as Trial;

describe('the settings', () => {
  it('are disabled by default, and cannot be enabled while they are incomplete', async () => {
    expect((await admin.get('/user-sources')).body).toMatchObject({
      spec: { ldap: { enabled: false, servers: [] } },
      status: { hasBindPassword: false },
    });
    const problem = problemOf(await patch({ enabled: true, userFilter: '(uid={name}' }));
    expect(problem.errors?.map(({ pointer }) => pointer)).toEqual(
      ['servers', 'baseDn', 'userFilter', 'roles'].map((field) => `/spec/ldap/${field}`),
    );
    expect((await logIn(ADA)).status).toBe(401);
  });

  it('store the password encrypted, never show it, and let nobody send it to another server', async () => {
    const saved = await patch(settings);
    expect(saved.status).toBe(200);
    expect(saved.body).toMatchObject({ status: { hasBindPassword: true } });
    const everything = [
      saved.body,
      (await admin.get('/audit')).body,
      await manager.query('SELECT * FROM user_sources'),
    ];
    expect(JSON.stringify(everything)).not.toContain(SERVICE.password);
    const pointer = '/spec/ldap/bindPassword';
    for (const elsewhere of [{ servers: [brokenUrl()] }, { ca: null }]) {
      expect(problemOf(await patch(elsewhere)).errors).toMatchObject([{ pointer }]);
      const tried = await admin.post('/user-sources/test', { spec: { ldap: elsewhere } });
      expect(problemOf(tried).errors).toMatchObject([{ pointer }]);
    }
    expect((await patch({ timeoutSeconds: 3 })).status).toBe(200);
  });

  it.each([
    ['http://127.0.0.1'],
    ['ldaps://me:secret@127.0.0.1'],
    ['ldap://127.0.0.1/dc=x'],
    ['127.0.0.1'],
    ['ldaps://'],
  ])('refuse the server %s', async (server) => {
    expect(problemOf(await patch({ servers: [server] })).errors).toMatchObject([{ pointer: '/spec/ldap/servers' }]);
  });
});

describe('a test of the settings', () => {
  it('reports each step and the resulting role', async () => {
    const { isGood, steps, role } = await test({}, { userName: 'ada', password: ADA.password });
    expect(steps.map(({ step }) => step)).toEqual([
      'connect',
      'certificate',
      'bind',
      'user',
      'password',
      'groups',
      'role',
    ]);
    expect({ isGood, role }).toEqual({ isGood: true, role: 'admin' });
    expect((await test({})).steps.map(({ step }) => step)).toEqual(['connect', 'certificate', 'bind', 'base']);
    expect(await admin.get('/users?name=ada').then(({ body }) => body as object)).toMatchObject({ items: [] });
  });

  it('names the step that fails, and how to fix it', async () => {
    const { caPem } = await createCa({ clusterId: 'other', now: new Date(), years: 1 });
    const cases: [step: string, words: RegExp, ldap: object, who?: object][] = [
      ['connect', /No LDAP server is reachable/, { servers: [brokenUrl()] }],
      ['certificate', /unknown CA|self-signed/, { ca: caPem }],
      ['certificate', /unknown CA|self-signed/, { ca: caPem, servers: [directory.startTlsUrl] }],
      ['bind', /refuses cn=directorate/, { bindPassword: 'another one' }],
      ['base', /ou=nowhere,.* does not exist/, { baseDn: `ou=nowhere,${BASE_DN}` }],
      ['user', /No user under/, {}, { userName: 'nobody' }],
      ['user', /No user under/, {}, { userName: '*' }],
      ['user', /Several users match/, { userFilter: '(|(uid={name})(uid=ada)(uid=eve))' }, { userName: 'ada' }],
      ['password', /rejected the password/, {}, { userName: 'ada', password: 'wrong' }],
      ['password', /rejected the password/, {}, { userName: 'ada', password: '' }],
      ['groups', /ou=lost,.* does not exist/, { groupBaseDn: `ou=lost,${BASE_DN}` }, { userName: 'ada' }],
      ['role', /in none of the groups/, {}, { userName: 'eve' }],
    ];
    for (const [step, words, ldap, who] of cases) {
      const { isGood, steps } = await test(ldap, who);
      const last = steps.at(-1);
      expect(last, `${step} ${String(words)}`).toMatchObject({ step, isGood: false });
      expect(last?.detail).toMatch(words);
      expect(last?.hint).toMatch(/\w+/);
      expect(isGood).toBe(false);
    }
  });

  it('works with StartTLS, past a broken server, with a user bind, and with a group search', async () => {
    const who = { userName: 'ada', password: ADA.password };
    for (const ldap of [
      { servers: [directory.startTlsUrl] },
      { servers: [brokenUrl(), directory.url] },
      { userDn: `uid={name},${PEOPLE}`, bindDn: '' },
      { groupAttribute: 'description', groupBaseDn: GROUPS, roles: { admin: ['masters'] } },
    ]) {
      expect(await test(ldap, who), JSON.stringify(ldap)).toMatchObject({ isGood: true, role: 'admin' });
    }
  });
});

describe('the group that gives a role', () => {
  const roleOf = async (userName: string, group: string, ldap: object = {}): Promise<string | null> =>
    (await test({ ...ldap, roles: { admin: [group], operator: [], viewer: [] } }, { userName })).role;

  beforeAll(async () => {
    for (const name of ['member', 'outsider', 'both']) await directory.addPerson({ name, password: 'not used' });
    await directory.setGroup('wheel', ['member', 'both']);
    await directory.setGroup('wheel', ['outsider', 'both'], TEAMS);
    await directory.setGroup('support', ['member'], TEAMS);
    await directory.setGroup('Sales\\, EMEA (Büro #1)', ['member']);
    await directory.setGroup('cn\\=wheel\\,ou\\=groups\\,dc\\=example\\,dc\\=org', ['outsider'], TEAMS);
  });

  it('is the one with the configured DN, not one that is named like it', async () => {
    expect(await roleOf('member', `CN=Wheel, ${GROUPS}`)).toBe('admin');
    expect(await roleOf('outsider', `cn=wheel,${GROUPS}`)).toBeNull();
  });

  it('is not guessed when two groups have the short name', async () => {
    const { role, steps } = await test({ roles: { admin: ['wheel'] } }, { userName: 'outsider' });
    expect(role).toBeNull();
    expect(steps.find(({ step }) => step === 'groups')?.detail).toContain(`cn=wheel,${GROUPS}`);
    expect(steps.at(-1)?.hint).toContain('full DN');
    expect(await roleOf('both', 'wheel')).toBe('admin');
  });

  it('is the one below the base DN of groups, if there is one', async () => {
    expect(await roleOf('member', 'wheel', { groupBaseDn: GROUPS })).toBe('admin');
    expect(await roleOf('outsider', 'wheel', { groupBaseDn: GROUPS })).toBeNull();
  });

  it('is found anywhere by a unique short name, as in release 0.2', async () => {
    expect(await roleOf('member', 'Support')).toBe('admin');
    expect(await roleOf('member', 'support', { groupBaseDn: GROUPS })).toBe('admin');
    expect(await roleOf('member', 'member', { groupAttribute: 'sn' })).toBe('admin');
  });

  it.each([
    ['Sales, EMEA (Büro #1)', 'admin'],
    ['Sales\\2C EMEA (Büro #1)', 'admin'],
    [`cn=Sales\\, EMEA (Büro #1),${GROUPS}`, 'admin'],
    ['Sales', null],
  ])('may have special characters: %s gives %s', async (group, role) => {
    expect(await roleOf('member', group)).toBe(role);
  });
});

describe('an LDAP user', () => {
  beforeEach(async () => {
    await patch(settings);
  });

  it('is created at the first login, and gets the role from the groups at each login', async () => {
    const first = await logIn(ADA);
    expect(first.status).toBe(201);
    const { user, token } = first.body as { user: { id: string }; token: string };
    expect(user).toMatchObject({
      name: 'ada',
      spec: { role: 'admin', displayName: 'Ada Lovelace', enabled: true },
      status: { origin: 'ldap', mustChangePassword: false },
    });
    await directory.setGroup('masters', ['admin']);
    await directory.setGroup('night', ['ada']);
    const again = await logIn({ ...ADA, username: 'Ada' });
    expect(again.body).toMatchObject({ user: { id: user.id, name: 'ada', spec: { role: 'operator' } } });
    // The role is the user's, not the session's.
    expect((await admin.with(token).get('/users')).status).toBe(403);
    const audit = (await admin.get('/audit?limit=20')).body as { items: { action: string }[] };
    expect(audit.items.map(({ action }) => action)).toEqual(expect.arrayContaining(['user.create', 'user.update']));
  });

  it('is rejected with a reason when none of the groups maps to a role', async () => {
    const problem = problemOf(await logIn({ username: 'eve', password: 'eve knows it' }));
    expect(problem).toMatchObject({ status: 403, code: 'forbidden' });
    expect(problem.detail).toContain('in none of the groups');
    expect(problemOf(await logIn({ username: 'eve', password: 'wrong' })).status).toBe(401);
  });

  it('can never log in without a password, or as a local user', async () => {
    expect((await logIn({ ...ADA, password: '' })).status).toBe(401);
    for (const username of ['admin', 'Admin', 'ADMIN']) {
      expect((await logIn({ username, password: 'another admin' })).status, username).toBe(401);
    }
  });

  it('cannot change name, role, password or second factor here, and the error says why', async () => {
    const { token, user } = (await logIn(ADA)).body as { token: string; user: { id: string } };
    const ada = admin.with(token);
    const path = `/users/${user.id}`;
    for (const answer of [
      await ada.post('/users/me/password', { currentPassword: ADA.password, newPassword: 'a password of her own' }),
      await ada.post('/users/me/second-factor', { password: ADA.password }),
      await admin.call('patch', path, { 'if-match': '*' }).send({ password: 'good for one log-in' }),
      await admin.call('patch', path, { 'if-match': '*' }).send({ spec: { role: 'viewer' } }),
    ]) {
      expect(problemOf(answer)).toMatchObject({ status: 409, code: 'conflict' });
      expect(problemOf(answer).detail).toContain('managed by the LDAP directory');
    }
  });

  it('can be disabled here, whatever the directory says', async () => {
    const { token, user } = (await logIn(ADA)).body as { token: string; user: { id: string } };
    const path = `/users/${user.id}`;
    await admin.call('patch', path, { 'if-match': '*' }).send({ spec: { enabled: false } });
    expect((await admin.with(token).get('/users/me')).status).toBe(401);
    expect((await logIn(ADA)).status).toBe(401);
    await admin.call('patch', path, { 'if-match': '*' }).send({ spec: { enabled: true } });
    expect((await logIn(ADA)).status).toBe(201);
  });

  it('is locked after wrong passwords, also before the first login', async () => {
    for (let tries = 0; tries < 5; tries += 1) await logIn({ ...ADA, password: 'a guess' });
    expect((await logIn(ADA)).status).toBe(401);
    const { items } = (await admin.get('/users?name=ada')).body as { items: { id: string; status: object }[] };
    expect(items[0]?.status).toMatchObject({ lockedUntil: expect.any(String) as string });
    await admin.call('patch', `/users/${items[0]?.id ?? ''}`, { 'if-match': '*' }).send({ spec: { enabled: true } });
    expect((await logIn(ADA)).status).toBe(201);
    await directory.addPerson({ name: 'new', password: 'new knows it' });
    await directory.setGroup('night', ['ada', 'new']);
    for (let tries = 0; tries < 5; tries += 1) await logIn({ username: 'new', password: 'a guess' });
    expect((await logIn({ username: 'new', password: 'new knows it' })).status).toBe(401);
  });

  it('cannot leave the cluster without a local admin', async () => {
    await directory.setGroup('masters', ['ada']);
    await logIn(ADA);
    const { id } = (await admin.get('/users/me')).body as { id: string };
    const answer = await admin.call('patch', `/users/${id}`, { 'if-match': '*' }).send({ spec: { role: 'viewer' } });
    expect(problemOf(answer)).toMatchObject({ status: 409, code: 'conflict' });
  });
});

describe('an LDAP user with a session and a token', () => {
  const check = () => manager.app.get(SourceChecks, { strict: false }).work();

  async function addAdmin(name: string) {
    await patch({ ...settings, userDn: '', userFilter: '(uid={name})' });
    await directory.addPerson({ name, password: 'a password' });
    await directory.setGroup('masters', [name]);
    const session = admin.with(
      ((await logIn({ username: name, password: 'a password' })).body as { token: string }).token,
    );
    const spec = { allScopes: true, expiresAt: new Date(Date.now() + 30 * 86_400_000).toISOString() };
    const token = admin.with(((await session.post('/tokens', { name, spec })).body as { secret: string }).secret);
    return () => Promise.all([session, token].map(async (client) => (await client.get('/users')).status));
  }

  it('loses both when the entry is deleted, also if a new entry gets the name', async () => {
    const readStatuses = await addAdmin('gone');
    await check();
    expect(await readStatuses()).toEqual([200, 200]);
    await directory.removePerson('gone');
    await check();
    expect(await readStatuses()).toEqual([401, 401]);
    await directory.addPerson({ name: 'gone', password: 'of another person' });
    await directory.setGroup('masters', ['gone']);
    await check();
    expect(await readStatuses()).toEqual([401, 401]);
    expect((await admin.get('/audit?action=user.end-access')).text).toContain('(uid=gone)');
  });

  it('follows the groups, and gets the token back when a mistake in the directory is undone', async () => {
    const readStatuses = await addAdmin('moved');
    await directory.setGroup('masters', []);
    await directory.setGroup('night', ['moved']);
    await check();
    expect(await readStatuses()).toEqual([403, 403]);
    await directory.setGroup('night', []);
    await check();
    expect(await readStatuses()).toEqual([401, 401]);
    await directory.setGroup('masters', ['moved']);
    await check();
    expect(await readStatuses()).toEqual([401, 200]);
  });

  it('keeps both for a day while the directory cannot be asked', async () => {
    const readStatuses = await addAdmin('patient');
    for (const fault of [{ servers: [brokenUrl()] }, { bindPassword: 'expired' }, { baseDn: `ou=lost,${BASE_DN}` }]) {
      await patch({ ...settings, ...fault });
      await expect(check()).rejects.toThrow();
      expect(await readStatuses()).toEqual([200, 200]);
    }
    await manager.query(`UPDATE app_user SET confirmed_until = confirmed_until - interval '1 day'`);
    expect(await readStatuses()).toEqual([401, 401]);
    await patch(settings);
    await check();
    expect(await readStatuses()).toEqual([200, 200]);
  });

  it('loses both when LDAP is turned off', async () => {
    const readStatuses = await addAdmin('last');
    await patch({ enabled: false });
    await check();
    expect(await readStatuses()).toEqual([401, 401]);
  });
});

describe('while the LDAP server is down', () => {
  it('local users can log in, and LDAP users get an error that says why they cannot', async () => {
    await patch({ ...settings, servers: [brokenUrl()] });
    expect(await manager.logIn()).toBeDefined();
    const problem = problemOf(await logIn(ADA));
    expect(problem).toMatchObject({ status: 503, code: 'unavailable' });
    expect(JSON.stringify(problem)).not.toContain('127.0.0.1');
  });
});

import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { createCa, hashDatabasePassword, issueServerCertificate } from '#libs/pki';
import { FORMER_PASSWORD } from '../../shared/former-account.js';
import { ApiClient, problemOf } from '../harness/api-client.js';
import { readServedSite } from '../harness/documents.js';
import { runCli } from '../redundancy/command-line.js';
import { ImportingCluster } from './importing-cluster.js';

const PATIENT = { timeout: 120_000 };
let node: ImportingCluster;

const cli = (line: string, expected = 0) => runCli(node.cluster.manager, node.cluster.stores, line, expected);
const list = async <View>(path: string) => ((await node.cluster.admin.get(path)).body as { items: View[] }).items;
const findImport = async (name: string) =>
  (await list<Schemas['AccountImportSummaryView']>('/account-imports')).find((one) => one.name === name);
const countOf = (type: string) => node.received.filter((command) => command.type === type).length;
const homeOf = (site: string, path = '') => join(node.directory, 'www', site, path);

beforeAll(async () => {
  node = await ImportingCluster.start();
  await cli('login');
  await cli('plans add roomy --disk 1000M');
  await cli('plans add tiny --sites 2');
});
afterEach(() => {
  node.before = () => undefined;
  node.received.length = 0;
});
afterAll(() => node.stop());

describe('the import of an account', { timeout: 400_000 }, () => {
  it('shows a plan that changes nothing, and refuses an account that is larger than its plan', async () => {
    const now = new Date();
    const { keyPem, certificatePem } = await issueServerCertificate({
      ...(await createCa({ clusterId: 'former', now, years: 1 })),
      dnsNames: ['acme.example'],
      now,
      days: 30,
    });
    const backup = await node.pack('acme', { 'apache_tls/acme.example': `${keyPem}\n${certificatePem}` });
    expect(await cli('accounts import')).toContain(backup);
    expect(await cli(`accounts import ${backup} --dry-run`)).toMatch(
      /acme-shop +acme-shop\.example +public_html\/shop\.example .* 7\.4 → 8\.2 +acme_wp226/,
    );
    expect(await cli(`accounts import ${backup} --plan tiny`, 1)).toContain(
      'The plan tiny allows 2 sites, but the account would have 4.',
    );
    expect([await list('/sites'), await list('/accounts')]).toEqual([[], []]);
  });

  it('publishes no page while a database is missing, is not called done, and resumes after the failure', async () => {
    node.before = (type) => (type === 'cpanel.import' ? Promise.reject(new Error('The dump is damaged.')) : undefined);
    expect(
      await cli(
        `accounts import ${node.directory}/imports/cpmove-acme.tar.gz --plan roomy --name Staff.Acme.example=team`,
        6,
      ),
    ).toContain('Load the databases of acme.example: web-a: The dump is damaged.');
    expect([(await findImport('cpmove-acme.tar.gz'))?.state, readdirSync(homeOf('acme', 'html'))]).toEqual([
      'failed',
      [],
    ]);
    node.before = () => undefined;
    node.received.length = 0;
    const outcome = await cli('accounts import cpmove-acme.tar.gz');
    expect([countOf('account.copy-files'), countOf('cpanel.import'), countOf('account.publish')]).toEqual([0, 2, 4]);
    for (const part of [
      'Still to do',
      'accounts save-login acme acme',
      'to 192.0.2.80',
      'cron jobs of acme-shop, acme-news',
      'no mail service',
    ])
      expect(outcome).toContain(part);
    await expect.poll(() => readdirSync(join(node.directory, 'imports')), PATIENT).toEqual(['cpmove-acme.tar.gz']);
  });

  it('gives the sites their paths, passwords, certificate and quotas', async () => {
    const { manager, admin } = node.cluster;
    const [main, news] = [await readServedSite(manager, 'acme'), await readServedSite(manager, 'acme-news')];
    expect(main).toMatchObject({
      documentRoot: 'public_html',
      formerHomes: ['/home2/acme'],
      tls: { uncoveredDomains: ['www.acme.example'] },
    });
    expect([news.databaseServiceId, main.databaseServiceId]).toEqual([
      node.document?.sections?.databaseServers?.[0]?.id,
      news.databaseServiceId,
    ]);
    expect(await readServedSite(manager, 'team')).toMatchObject({ usesApache: true });
    const sent = node.document?.sections;
    expect(sent?.databaseServers?.[0]?.users).toContainEqual(
      expect.objectContaining({ name: 'acme_main', passwordHash: hashDatabasePassword(FORMER_PASSWORD) }),
    );
    expect(sent?.sites?.served[0]?.uploadAccounts).toMatchObject([
      { name: 'acme', passwordHash: expect.stringMatching(/^\$6\$/) as string },
    ]);
    expect(existsSync(homeOf('acme', 'html/public_html/shop.example'))).toBe(false);
    const [account] = await list<Schemas['AccountView']>('/accounts');
    expect(account).toMatchObject({
      spec: { plan: 'roomy', email: 'owner@acme.example' },
      status: { excess: [], logins: ['acme'] },
    });
    const [site] = await list<Schemas['SiteView']>('/sites?domain=acme.example');
    expect(site?.spec.certificate).toBeNull();
    const history = (
      await Promise.all(
        ['/operations', '/commands', '/audit', '/account-imports'].map((path) => admin.get(`${path}?limit=500`)),
      )
    )
      .map(({ text }) => text)
      .join();
    expect(history).not.toMatch(/PRIVATE KEY|\$6\$|former 'password/);
  });

  it('replaces live data only with a changed backup and a confirmation', async () => {
    expect(await cli('accounts import cpmove-acme.tar.gz')).toContain('has been imported already');
    const jobs = ['0 4 * * * echo new', '0 3 * * * wget -qO- https://www.acme-news.example/wp-cron.php'];
    await node.pack('acme', { 'homedir/news/late.txt': 'late', 'cron/acme': `${jobs.join('\n')}\n` });
    expect(await cli('accounts import cpmove-acme.tar.gz', 1)).toContain('will be replaced');
    const { id = '' } = (await findImport('cpmove-acme.tar.gz')) ?? {};
    expect(problemOf(await node.cluster.admin.post(`/account-imports/${id}/start`, {})).code).toBe(
      'confirmation-required',
    );
    expect(existsSync(homeOf('acme-news', 'html/news/late.txt'))).toBe(false);
    expect(await cli('accounts import cpmove-acme.tar.gz --yes')).toContain(
      'The previous files were kept in html-before-',
    );
    expect(readFileSync(homeOf('acme-news', 'html/news/late.txt'), 'utf8')).toBe('late');
    expect([(await list('/sites')).length, (await list('/cron-jobs')).length]).toEqual([4, 3]);
  });

  it('keeps the bytes of a name that is not UTF-8, and says so', async () => {
    const name = Buffer.from('Men\xfc.txt', 'latin1');
    const inside = (directory: string): Buffer => Buffer.concat([Buffer.from(`${directory}/`), name]);
    const news = join(node.directory, 'cpmove-acme/homedir/news');
    mkdirSync(news, { recursive: true });
    writeFileSync(inside(news), 'menu');
    await node.pack('acme');
    expect(await cli('accounts import cpmove-acme.tar.gz --yes')).toMatch(/not UTF-8.*news\/Men\\xfc\.txt/);
    expect(readFileSync(inside(homeOf('acme-news', 'html/news')), 'utf8')).toBe('menu');
  });

  it('keeps the import of single sites from replacing a former home directory', async () => {
    expect(await cli('sites import acme cpmove-acme.tar.gz', 5)).toContain('has its former home directory in html');
    expect(await cli('sites import acme cpmove-acme.tar.gz --cpanel', 5)).toContain('former home directory in html');
    expect(countOf('cpanel.import')).toBe(0);
  });

  it('asks again before an old, failed import overwrites what a later one has brought', async () => {
    const first = await node.pack('half');
    renameSync(join(node.directory, 'imports', first), join(node.directory, 'imports/half-monday.tar.gz'));
    node.before = (type) => (type === 'cpanel.import' ? Promise.reject(new Error('The dump is damaged.')) : undefined);
    await cli('accounts import half-monday.tar.gz', 6);
    node.before = () => undefined;
    await cli(`accounts import ${await node.pack('half', { 'homedir/news/late.txt': 'late' })} --yes`);
    expect(await cli('accounts import half-monday.tar.gz', 1)).toContain('will be replaced');
    expect(existsSync(homeOf('half-news', 'html/news/late.txt'))).toBe(true);
    await cli('accounts imports remove half-monday.tar.gz');
    rmSync(join(node.directory, 'imports/half-monday.tar.gz'));
  });

  it('goes through a directory of backups, past a truncated one and one whose name is taken', async () => {
    await cli('accounts add taken');
    const cut = await node.pack('cut');
    truncateSync(join(node.directory, 'imports', cut), 500);
    await node.pack('taken');
    await node.pack('last');
    const printed = await cli('accounts import --all', 6);
    for (const part of [
      'cpmove-acme.tar.gz has been imported already',
      `${cut} is truncated or damaged`,
      'Another account has the name taken',
      'was imported into the account last',
    ])
      expect(printed).toContain(part);
    expect(await list('/sites?account=taken')).toEqual([]);
  });

  it('continues after a restart of the manager, and stops when it is cancelled', async () => {
    const { id } = (await node.cluster.admin.post('/account-imports', { backup: await node.pack('slow') })).body as {
      id: string;
    };
    const readState = async () => (await findImport('cpmove-slow.tar.gz'))?.state;
    await expect.poll(readState, PATIENT).toBe('planned');
    let release = (): void => undefined;
    const released = new Promise<void>((resolve) => (release = resolve));
    node.before = (type) => (type === 'account.copy-files' ? released : undefined);
    await node.cluster.admin.post(`/account-imports/${id}/start`, {});
    await expect.poll(() => countOf('account.copy-files'), PATIENT).toBe(1);
    expect(problemOf(await node.cluster.admin.delete(`/account-imports/${id}`)).detail).toContain('is running');
    await node.cluster.admin.post(`/account-imports/${id}/cancel`, {});
    expect(await readState()).toBe('cancelled');
    expect(problemOf(await node.cluster.admin.delete(`/account-imports/${id}`)).code).toBe('node-busy');
    await node.cluster.admin.post(`/account-imports/${id}/start`, {});
    await node.cluster.restart(() => Promise.resolve().then(release));
    await expect.poll(readState, PATIENT).toBe('succeeded');
    expect(
      new Set(node.received.filter(({ type }) => type === 'account.copy-files').map(({ commandId }) => commandId)).size,
    ).toBe(4);
  });

  it("shows nobody a server's password, and needs more than the scope of a billing system", async () => {
    const { admin, manager } = node.cluster;
    node.before = (type) =>
      type === 'account.fetch' ? Promise.reject(new Error('No route to the server.')) : undefined;
    expect(await cli('accounts import --ssh root@old.example:2200 --user live', 6)).toContain(
      'No route to the server.',
    );
    const fetch = node.received.find(({ type }) => type === 'account.fetch');
    expect(fetch?.payload).toMatchObject({
      host: 'old.example',
      port: 2200,
      login: 'root',
      user: 'live',
      credential: 'a password for tests only',
    });
    const { id = '' } = (await findImport('live@old.example:2200')) ?? {};
    const shown = await Promise.all(
      [`/account-imports/${id}`, `/commands/${fetch?.commandId}`, '/audit'].map((path) => admin.get(path)),
    );
    const stored = await manager.query(
      'SELECT (SELECT json_agg(c) FROM command c), (SELECT json_agg(i) AS imports FROM account_import i)',
    );
    expect(JSON.stringify([shown.map(({ text }) => text), stored])).not.toContain('a password for tests only');
    for (const scopes of [['accounts:write'], ['sites:write']]) {
      const spec = { scopes, expiresAt: new Date(Date.now() + 3_600_000).toISOString() };
      const { secret } = (await admin.post('/tokens', { name: scopes.join().replace(':', '-'), spec })).body as {
        secret: string;
      };
      expect((await new ApiClient(manager.server, secret).post(`/account-imports/${id}/start`, {})).status).toBe(403);
    }
  });
});

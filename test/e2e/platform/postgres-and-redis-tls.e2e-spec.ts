import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { type CaFiles, createCa } from '#libs/pki';
import { CertificateWatch } from '../../../apps/manager/src/fleet/certificates/certificate-watch.js';
import { init } from '../../../apps/manager/src/init/init.js';
import { RedisRuns } from '../../../apps/manager/src/platform/redis/redis-runs.js';
import type { ApiClient } from '../harness/api-client.js';
import { eventually } from '../harness/eventually.js';
import { TestManager } from '../harness/manager.js';
import { startTlsRedis, STORE_PASSWORD, STORE_USER, TlsPostgres, writePapers } from '../harness/tls-stores.js';

type Redis = Awaited<ReturnType<typeof startTlsRedis>>;

const DAY_MS = 86_400_000;
const access = `${STORE_USER}:${STORE_PASSWORD}`;

let dir: string;
let ca: CaFiles;
let strangerFile: string;
let primary: TlsPostgres;
let standby: TlsPostgres;
const redises: Redis[] = [];
let manager: TestManager;
let admin: ApiClient;

const databaseUrl = (change: Record<string, string> = {}, hosts = ['localhost', 'localhost']): string => {
  const places = hosts.map((host, at) => `${host}:${[standby, primary][at]?.port ?? 0}`).join(',');
  const query = { sslmode: 'verify-full', sslrootcert: join(dir, 'ca.pem'), target_session_attrs: 'read-write' };
  return `postgres://${access}@${places}/${STORE_USER}?${new URLSearchParams({ ...query, ...change }).toString()}`;
};
const redisUrl = (scheme: string, port: number, path = '', caFile = join(dir, 'ca.pem')): string =>
  `${scheme}://${access}@localhost:${port}${path}?cacert=${caFile}`;
const environment = (change: Record<string, string> = {}): Record<string, string> => ({
  DIRECTORATE_STATE_DIR: join(dir, 'state'),
  DIRECTORATE_API_PORT: '0',
  DIRECTORATE_LOG_LEVEL: 'error',
  DIRECTORATE_MANAGER_ADDRESSES: '127.0.0.1',
  DIRECTORATE_REQUESTS_PER_MINUTE: '1000000',
  DATABASE_URL: databaseUrl(),
  REDIS_URL: redisUrl('rediss', redises[0]?.port ?? 0),
  ...change,
});
const hasQueue = (): Promise<boolean> => Promise.resolve(manager.app.get(RedisRuns, { strict: false }).isReady);
const start = async (change: Record<string, string> = {}): Promise<void> => {
  manager = await TestManager.start({ environment: () => environment(change) });
  admin = await manager.logIn();
  await eventually('Redis to be reached', 20_000, hasQueue);
};

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'dtest-tls-'));
  await chmod(dir, 0o711);
  await mkdir(join(dir, 'state'));
  const now = new Date(Date.now() - 900 * DAY_MS);
  ca = await createCa({ clusterId: 'the stores', now, years: 20 });
  await writeFile(join(dir, 'ca.pem'), ca.caPem);
  strangerFile = join(dir, 'stranger.pem');
  await writeFile(strangerFile, (await createCa({ clusterId: 'a stranger', now, years: 20 })).caPem);
  // Its certificate expires in 25 days.
  primary = await TlsPostgres.start(join(dir, 'pg-1'), ca, new Date(Date.now() - 800 * DAY_MS));
  standby = await primary.standby(join(dir, 'pg-2'), ca);
  redises.push(await startTlsRedis(join(dir, 'redis-1'), ca));
  await start();
});
afterAll(async () => {
  await manager.stop();
  await Promise.all([primary.stop(), standby.stop(), ...redises.map(({ process }) => process.stop())]);
  await rm(dir, { recursive: true, force: true });
});

describe('PostgreSQL', () => {
  it('is reached only over TLS, on whichever of two hosts accepts writes', async () => {
    expect(await manager.query('SELECT ssl, pg_is_in_recovery() AS standby FROM pg_stat_ssl WHERE pid = pg_backend_pid()')).toEqual([{ ssl: true, standby: false }]); // prettier-ignore
    expect(await standby.sql(STORE_USER, 'SELECT count(*) FROM cluster')).toBe('1');
  });

  it.each([
    ['an authority that is not the server’s', () => databaseUrl({ sslrootcert: strangerFile }), /certificate|issuer/i],
    [
      'a name that the certificate has not',
      () => databaseUrl({}, ['127.0.0.1', '127.0.0.1']),
      /IP.*127.0.0.1|altnames/,
    ],
    ['plain text', () => databaseUrl({ sslmode: 'disable' }), /no encryption/],
  ])('is refused with %s', async (_what, url, message) => {
    const config = readManagerConfig(environment({ DATABASE_URL: url() }));
    await expect(init(config, new Date())).rejects.toThrow(message);
  });

  it('raises an alarm when its certificate is about to expire, until the certificate is renewed', async () => {
    const watch = manager.app.get(CertificateWatch, { strict: false });
    const raised = async (): Promise<string[]> =>
      ((await admin.get('/alarms')).body as { items: { code: string; message: string }[] }).items
        .filter(({ code }) => code === 'certificate-expiry')
        .map(({ message }) => message.replace(/\d{4}-.*/, 'DATE'));
    await watch.work();
    expect(await raised()).toEqual(['The certificate of PostgreSQL at localhost expires on DATE']);
    await writePapers(primary.dir, ca, { user: primary.user });
    await primary.sql('postgres', 'SELECT pg_reload_conf()');
    await eventually('the end of the alarm', 10_000, async () => {
      await watch.work();
      return (await raised()).length === 0;
    });
  });

  it('may fail over to the other host while the manager runs', async () => {
    await primary.stop();
    await standby.sql('postgres', 'SELECT pg_promote()');
    await eventually('changes to be taken again', 30_000, async () => {
      const answer = await admin.post('/addresses', { spec: { address: '10.77.0.80' } });
      return answer.status === 202 || answer.status === 409;
    });
    expect((await admin.get('/addresses')).body).toMatchObject({ items: [{ spec: { address: '10.77.0.80' } }] });
  });
});

describe('Redis', () => {
  it('is not used under an unknown CA, and is used as soon as the CA file is correct', async () => {
    await manager.stop();
    const url = redisUrl('rediss', redises[0]?.port ?? 0, '', strangerFile);
    manager = await TestManager.start({ environment: () => environment({ REDIS_URL: url }) });
    await new Promise((resolve) => setTimeout(resolve, 1500));
    expect(await hasQueue()).toBe(false);
    await writeFile(strangerFile, ca.caPem);
    await eventually('Redis to be reached', 5000, hasQueue);
  });

  it('is found through its sentinel, also after a failover', async () => {
    await manager.stop();
    const [master] = redises;
    if (master === undefined) throw new Error('There is no Redis');
    redises.push(await startTlsRedis(join(dir, 'redis-2'), ca, { follows: master.port }));
    const sentinel = await startTlsRedis(join(dir, 'sentinel'), ca, { watches: master.port });
    redises.push(sentinel);
    await start({ REDIS_URL: redisUrl('rediss+sentinel', sentinel.port, '/main') });
    await master.process.stop();
    await eventually('the manager to miss it', 10_000, async () => !(await hasQueue()));
    await eventually('the other one to be found', 40_000, hasQueue);
  });
});

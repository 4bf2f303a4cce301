import { readFile, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connect, type ConnectionOptions, type TLSSocket } from 'node:tls';
import { fileURLToPath } from 'node:url';
import { brotliDecompressSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createTransport, parseEndpoint } from '#libs/api-client';
import { OLDEST_PEER_RELEASE } from '#libs/contracts';
import { certificateFacts, createCa, issueServerCertificate, managerServerName } from '#libs/pki';
import { CertificateWatch } from '../../../apps/manager/src/fleet/certificates/certificate-watch.js';
import { AgentProcess } from '../harness/agent-process.js';
import { problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import { RELEASES } from '../releases/release.js';

const NAME = 'panel.example';
const DAY_MS = 86_400_000;

let cluster: TestCluster;
let agent: AgentProcess;
/** Certificates issued by another CA, with 80 of their 90 days left. */
let papers: { certificate: string; key: string };
let caPem: string;

interface ManagerBody {
  readonly revision: number;
  readonly spec: { readonly minTlsVersion: string };
  readonly status: {
    readonly certificate: { readonly source: string; readonly names: string[]; readonly missingIssuer: string | null };
  };
}
const settings = async (): Promise<ManagerBody> => (await cluster.admin.get('/manager')).body as ManagerBody;

/** Opens a TLS connection as an arbitrary client does. With an empty `servername`, the client sends no SNI. */
function reach(servername: string, options: ConnectionOptions = {}): Promise<TLSSocket> {
  const { apiPort: port } = cluster.manager.config;
  return new Promise((resolve, reject) => {
    const socket = connect({ host: '127.0.0.1', port, servername, rejectUnauthorized: false, ...options });
    socket.once('secureConnect', () => resolve(socket)).once('error', reject);
  });
}

/** The names in the certificate that the manager presents to such a client. */
async function shownTo(servername: string): Promise<readonly string[]> {
  const socket = await reach(servername);
  const pem = socket.getPeerX509Certificate()?.toString() ?? '';
  socket.destroy();
  return certificateFacts(pem).dnsNames;
}

async function papersOf(ageDays: number, days: number): Promise<{ certificate: string; key: string }> {
  const now = new Date(Date.now() - ageDays * DAY_MS);
  const ca = await createCa({ clusterId: 'somebody else', now, years: 1 });
  const { certificatePem, keyPem } = await issueServerCertificate({
    ...ca,
    dnsNames: [NAME, '*.directorate'],
    now,
    days,
  });
  return { certificate: certificatePem, key: keyPem };
}

/** The program of the last release, which finds the packages that it does not contain. */
async function unpackReleasedAgent(): Promise<string> {
  const file = join(cluster.stores.dir, 'released-agent.mjs');
  await writeFile(file, brotliDecompressSync(await readFile(join(RELEASES, OLDEST_PEER_RELEASE, 'agent.mjs.br'))));
  await symlink(
    fileURLToPath(new URL('../../../node_modules', import.meta.url)),
    join(cluster.stores.dir, 'node_modules'),
  );
  return file;
}

beforeAll(async () => {
  cluster = await TestCluster.startJoinable();
  papers = await papersOf(10, 90);
  caPem = await readFile(join(cluster.manager.config.stateDir, 'pki', 'ca.pem'), 'utf8');
  agent = await AgentProcess.start(cluster.stores.dir, 'agent-1');
  const joined = await cluster.ended(
    await cluster.admin.post('/nodes', { joinKey: await agent.setup(), roles: ['app-server'] }),
  );
  expect(joined.state, JSON.stringify(joined)).toBe('succeeded');
});
afterAll(async () => {
  await agent.kill();
  await cluster.stop();
});

describe('a certificate for the panel', () => {
  const internal = (): string => managerServerName(cluster.manager.clusterId);

  it('is validated before it is accepted', async () => {
    const rehearsed = await cluster.admin.put('/manager/certificate?dryRun=true', papers);
    expect(rehearsed.status).toBe(200);
    expect((rehearsed.body as ManagerBody).status.certificate).toMatchObject({
      source: 'uploaded',
      names: [NAME, '*.directorate'],
      missingIssuer: 'Directorate cluster somebody else',
    });
    expect((await settings()).status.certificate.source).toBe('cluster');
    const other = await papersOf(0, 90);
    const unfit = await cluster.admin.put('/manager/certificate', { ...papers, key: other.key });
    expect(problemOf(unfit)).toMatchObject({ status: 400, errors: [{ pointer: '/key' }] });
  });

  it('is presented at once to clients that request its name, and to no others', async () => {
    const open = await reach(NAME);
    expect(await shownTo(NAME)).toContain(internal());
    expect((await cluster.admin.put('/manager/certificate', papers)).status).toBe(200);
    await eventually('the uploaded certificate', 3000, async () => (await shownTo(NAME)).includes(NAME));
    // These clients connect by address, by the internal name (which the uploaded certificate also covers), and by a
    // name that it does not cover.
    for (const other of ['', internal(), 'other.example']) expect(await shownTo(other), other).toContain(internal());
    const answer = new Promise<string>((resolve) => open.once('data', (data: Buffer) => resolve(data.toString())));
    open.write('GET /readyz HTTP/1.1\r\nhost: manager\r\n\r\n');
    expect(await answer).toMatch(/^HTTP\/1.1 200/);
    open.destroy();
  });

  it('does not affect programs that trust the cluster CA, whatever name they use', async () => {
    const endpoint = parseEndpoint(`https://127.0.0.1:${cluster.manager.config.apiPort}`);
    const answer = await createTransport({ endpoint, caPem })(new Request(`${endpoint.baseUrl}/readyz`));
    expect(answer.status).toBe(200);
    const pinned = await reach(internal(), { ca: caPem, rejectUnauthorized: true });
    expect(pinned.authorized).toBe(true);
    pinned.destroy();
  });

  it('never reveals its key', async () => {
    const secret = papers.key.split('\n')[2] ?? '';
    expect(JSON.stringify(await settings())).not.toContain('PRIVATE');
    const rows = JSON.stringify(await cluster.manager.query('SELECT * FROM manager_settings'));
    expect(rows + JSON.stringify((await cluster.admin.get('/audit')).body)).not.toContain(secret);
  });

  it('is still used after a restart', async () => {
    await cluster.restart();
    expect(await shownTo(NAME)).toContain(NAME);
  });

  it('raises an alarm before it expires, which clears when it is replaced or removed', async () => {
    const alarms = async (): Promise<string[]> =>
      ((await cluster.admin.get('/alarms')).body as { items: { code: string; message: string }[] }).items
        .filter(({ code }) => code === 'certificate-expiry')
        .map(({ message }) => message);
    await cluster.admin.put('/manager/certificate', await papersOf(85, 90));
    await cluster.manager.app.get(CertificateWatch, { strict: false }).work();
    expect(await alarms()).toEqual([expect.stringContaining(`The uploaded certificate of the panel (${NAME}`)]);
    expect((await cluster.admin.delete('/manager/certificate', { 'if-match': '*' })).status).toBe(200);
    await eventually('the alarm to be over', 10_000, async () => (await alarms()).length === 0);
    await eventually("the cluster's certificate", 3000, async () => (await shownTo(NAME)).includes(internal()));
  });
});

describe('TLS 1.3 only', () => {
  const withOld = (): Promise<boolean> =>
    reach('', { maxVersion: 'TLSv1.2' }).then(
      (socket) => {
        socket.destroy();
        return true;
      },
      () => false,
    );

  it('rejects older clients at once, but accepts every agent, including that of the last release', async () => {
    expect(await withOld()).toBe(true);
    expect((await cluster.admin.patch('/manager', { spec: {} })).status).toBe(200);
    expect((await cluster.admin.patch('/manager', { spec: { minTlsVersion: '1.3' } })).status).toBe(200);
    await eventually('TLS 1.2 to be refused', 3000, async () => !(await withOld()));
    (await reach('')).destroy();
    const seen = async (): Promise<string> =>
      ((await cluster.admin.get('/nodes')).body as { items: { status: { at: string } }[] }).items[0]?.status.at ?? '';
    const before = await seen();
    await eventually('the agent to report again', 15_000, async () => (await seen()) > before);
    const old = await AgentProcess.start(cluster.stores.dir, 'agent-old', await unpackReleasedAgent());
    try {
      const test = { joinKey: await old.setup(), roles: ['app-server'] };
      const { result } = await cluster.ended(await cluster.admin.post('/node-tests', test));
      const { checks } = result as { checks: { check: string; result: string }[] };
      expect(checks.find(({ check }) => check === 'reach-manager')).toMatchObject({ result: 'pass' });
    } finally {
      await old.kill();
    }
  });
});

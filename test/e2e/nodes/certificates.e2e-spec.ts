import { chmod, chown, readFile, writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { connect, type TLSSocket } from 'node:tls';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { freePort, type RedisTls } from '#libs/testing';
import { findUser } from '#libs/host';
import { certificateFacts, issueServerCertificate, managerServerName } from '#libs/pki';
import { CertificateWatch } from '../../../apps/manager/src/fleet/certificates/certificate-watch.js';
import { ClusterCertificates } from '../../../apps/manager/src/fleet/certificates/cluster-certificates.js';
import { ensureClusterPki } from '../../../apps/manager/src/fleet/certificates/cluster-pki.js';
import { AgentProcess } from '../harness/agent-process.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import { HandMachine } from '../harness/hand-machine.js';

const DAY_MS = 86_400_000;
const daysFromNow = (days: number): Date => new Date(Date.now() + days * DAY_MS);

let cluster: TestCluster;
let agent: AgentProcess;
let pki: string;
const sockets: TLSSocket[] = [];

/** Certificates that were issued 800 days ago. Redis reads them from the place where the manager renews them. */
async function oldPapers(dir: string): Promise<RedisTls> {
  pki = join(dir, 'state', 'pki');
  await ensureClusterPki(join(dir, 'state'), daysFromNow(-800));
  await chmod(join(dir, 'state'), 0o711);
  await chmod(pki, 0o711);
  const [certificateFile, keyFile, caFile] = ['redis.pem', 'redis.key', 'ca.pem'].map((name) => join(pki, name));
  if (certificateFile === undefined || keyFile === undefined || caFile === undefined) throw new Error('Three files');
  if (userInfo().uid === 0) {
    const { uid, gid } = await findUser('redis');
    await chown(keyFile, uid, gid);
  }
  return { port: await freePort(), certificateFile, keyFile, caFile };
}

/** Connects as a node does, and returns the days for which the server's certificate is still valid. */
async function look(port: number): Promise<{ socket: TLSSocket; days: number }> {
  const ca = await readFile(join(pki, 'ca.pem'), 'utf8');
  const servername = managerServerName(cluster.manager.clusterId);
  const socket = connect({ host: '127.0.0.1', port, ca, servername });
  sockets.push(socket);
  await new Promise((resolve, reject) => socket.once('secureConnect', resolve).once('error', reject));
  const end = Date.parse(socket.getPeerCertificate().valid_to);
  return { socket, days: Math.round((end - Date.now()) / DAY_MS) };
}

const raised = async (): Promise<{ message: string; hint: string; severity: string; subject: { name: string } }[]> => {
  const { items } = (await cluster.admin.get('/alarms')).body as {
    items: { code: string; message: string; hint: string; severity: string; subject: { name: string } }[];
  };
  return items.filter(({ code }) => code === 'certificate-expiry');
};
const watch = (): CertificateWatch => cluster.manager.app.get(CertificateWatch, { strict: false });
/** Replaces the clock of one component of the manager. */
const setClock = (part: object, now: () => Date): boolean => Reflect.set(part, 'clock', { now });

beforeAll(async () => {
  cluster = await TestCluster.startJoinable(oldPapers);
  agent = await AgentProcess.start(cluster.stores.dir, 'agent-1');
});
afterAll(async () => {
  for (const socket of sockets) socket.destroy();
  await agent.kill();
  await cluster.stop();
});

describe('the certificates of the manager and of Redis', () => {
  it('are renewed before they expire, and Redis presents the new one without a restart', async () => {
    const { port } = cluster.stores.redisTls ?? { port: 0 };
    const { pid } = cluster.stores.redis;
    await eventually('Redis to load its certificate', 10_000, async () => (await look(port)).days === 820);
    expect(cluster.stores.redis.pid).toBe(pid);
  });

  it('are renewed while the manager runs, without breaking open connections', async () => {
    const { apiPort } = cluster.manager.config;
    const old = await issueServerCertificate({
      caPem: await readFile(join(pki, 'ca.pem'), 'utf8'),
      caKeyPem: await readFile(join(pki, 'ca.key'), 'utf8'),
      dnsNames: [managerServerName(cluster.manager.clusterId)],
      keyPem: await readFile(join(pki, 'manager.key'), 'utf8'),
      now: daysFromNow(-800),
      days: 825,
    });
    await writeFile(join(pki, 'manager.pem'), old.certificatePem);
    await eventually('the old certificate', 10_000, async () => (await look(apiPort)).days === 25);
    const { socket } = await look(apiPort);
    await watch().work();
    await eventually('the renewed one', 10_000, async () => (await look(apiPort)).days === 820);
    const answer = new Promise<string>((resolve) => socket.once('data', (data: Buffer) => resolve(data.toString())));
    socket.write('GET /readyz HTTP/1.1\r\nhost: manager\r\n\r\n');
    expect(await answer).toMatch(/^HTTP\/1.1 200/);
  });
});

describe('the certificate of a node', () => {
  const nodes = async (): Promise<{ status: { certificateExpiresAt: string; state: string } }[]> =>
    (
      (await cluster.admin.get('/nodes')).body as {
        items: { status: { certificateExpiresAt: string; state: string } }[];
      }
    ).items;
  const daysLeft = async (): Promise<number> =>
    Math.round((Date.parse((await nodes())[0]?.status.certificateExpiresAt ?? '') - Date.now()) / DAY_MS);

  it('is renewed automatically when the node reports, in a visible operation', async () => {
    const certificates = cluster.manager.app.get(ClusterCertificates, { strict: false });
    const dates = [daysFromNow(-800)];
    setClock(certificates, () => dates.pop() ?? new Date());
    const joined = await cluster.ended(
      await cluster.admin.post('/nodes', { joinKey: await agent.setup(), roles: ['app-server'] }),
    );
    expect(joined.state, JSON.stringify(joined)).toBe('succeeded');
    await eventually('a new certificate', 30_000, async () => (await daysLeft()) === 825);
    const stored = JSON.parse(await readFile(join(agent.stateDir, 'identity.json'), 'utf8')) as {
      pendingKey: unknown;
      member: { certificatePem: string };
    };
    expect(stored.pendingKey).toBeNull();
    expect(Date.parse(certificateFacts(stored.member.certificatePem).notAfter)).toBeGreaterThan(
      daysFromNow(824).getTime(),
    );
    // The node has its certificate before the manager has its answer.
    await eventually('the operation to end', 10_000, async () => {
      const { items } = (await cluster.admin.get('/operations')).body as { items: { kind: string; state: string }[] };
      const renewals = items.filter(({ kind }) => kind === 'node.renew-certificate').map(({ state }) => state);
      return renewals.length === 1 && renewals[0] === 'succeeded';
    });
    // The renewal did not close the node's connection to the queue.
    await eventually('the node to be up', 10_000, async () => (await nodes())[0]?.status.state === 'up');
    expect(agent.log).not.toContain('the session to the queue ended');
  });
});

describe('a certificate that a node reports', () => {
  it('does not change the node’s revision, which a client may be using for an edit', async () => {
    const machine = await HandMachine.join(cluster.manager, cluster.stores, 'renewed');
    const node = async () =>
      (await cluster.admin.get(`/nodes/${machine.id}`)).body as {
        readonly revision: number;
        readonly status: { readonly certificateExpiresAt: string };
      };
    const { revision } = await node();
    const expiresAt = new Date(Math.floor(daysFromNow(700).getTime() / 1000) * 1000).toISOString();
    const certificate = { expiresAt, csrPem: null };
    await machine.report(await machine.connect(), machine.machineReport({ certificate }));
    await eventually('the date', 10_000, async () => (await node()).status.certificateExpiresAt === expiresAt);
    expect(await node()).toMatchObject({ revision });
    await machine.leave();
  });
});

describe('an alarm', () => {
  it('warns months ahead that an agent has not renewed its certificate, and clears after the renewal', async () => {
    expect(await raised()).toEqual([]);
    const machine = await HandMachine.join(cluster.manager, cluster.stores, 'behind');
    const end = daysFromNow(90);
    const set = (date: Date): Promise<unknown> =>
      cluster.manager.query(
        `UPDATE machine SET certificate_expires_at = '${date.toISOString()}' WHERE id = '${machine.id}'`,
      );
    await set(end);
    await machine.report(await machine.connect(), machine.machineReport());
    await watch().work();
    expect(await raised()).toMatchObject([
      {
        severity: 'warning',
        subject: { name: 'behind' },
        message: `The certificate of behind expires on ${end.toISOString().slice(0, 10)}.`,
        hint: expect.stringContaining('"directorate-agent status" on behind') as string,
      },
    ]);
    await set(daysFromNow(5));
    await watch().work();
    expect(await raised()).toMatchObject([{ severity: 'error' }]);
    await set(daysFromNow(825));
    await watch().work();
    expect(await raised()).toEqual([]);
    await machine.leave();
  });

  it('reports a certificate that the manager itself could not renew', async () => {
    const present = watch();
    const real = Reflect.get(present, 'clock') as { now: () => Date };
    const { config } = cluster.manager;
    // A directory that cannot be created stands in for a directory that is not writable.
    Reflect.set(present, 'config', { ...config, stateDir: join(pki, 'ca.pem') });
    setClock(present, () => daysFromNow(800));
    await present.work();
    const messages = (await raised()).map(({ message }) => message.replace(/ expires on .*/, ''));
    expect(messages).toEqual(
      expect.arrayContaining(["The certificate of Redis' TLS port", 'The certificate of the panel and the API']),
    );
    Reflect.set(present, 'config', config);
    Reflect.set(present, 'clock', real);
    await present.work();
    expect(await raised()).toEqual([]);
  });
});

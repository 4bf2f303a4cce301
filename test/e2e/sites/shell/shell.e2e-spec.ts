import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { json } from 'node:stream/consumers';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import {
  KNOWN_SECTIONS,
  type MachineReport,
  type MachineState,
  type ServedSite,
  SITE_RUN_LIMITS,
  siteRunRequest,
} from '#libs/contracts';
import { createKeyAndCsr } from '#libs/pki';
import { run } from '../../../../apps/cli/src/run.js';
import { ClusterCertificates } from '../../../../apps/manager/src/fleet/certificates/cluster-certificates.js';
import { systemClock } from '../../../../apps/node-agent/src/shared/clock.js';
import { SiteRuns } from '../../../../apps/node-agent/src/sites/shell/site-runs.js';
import { canOfferShells } from '../../../../apps/node-agent/src/testing/shell-rig.js';
import { WebRig } from '../../../../apps/node-agent/src/testing/web-rig.js';
import { type ApiClient, problemOf } from '../../harness/api-client.js';
import { TestCluster } from '../../harness/cluster.js';
import { HandMachine } from '../../harness/hand-machine.js';
import { queueTls } from '../../harness/queue-tls.js';

const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHePfsLQ0nLhZcmyhs+ixoT1bCvYynQOpufkkRw6KCc7';
const ONE_TIME = 'good for one login';
const PATIENTLY = { timeout: 30_000 };

let cluster: TestCluster;
let admin: ApiClient;
let owner: ApiClient;
let node: HandMachine;
let reporter: NodeJS.Timeout;
let shop: string;
let received: MachineState | null = null;
/** What the node reports in addition to serving the site. */
let reported: Partial<MachineReport> = {};

const served = (): ServedSite[] => received?.sections?.sites?.served ?? [];
const readShell = async (): Promise<Schemas['SiteShellView']> =>
  (await owner.get(`${shop}/shell`)).body as Schemas['SiteShellView'];
const listPorts = (): Promise<unknown> => cluster.manager.query('SELECT name FROM virtual_service WHERE port = 2223');

/** Returns the output in Latin-1, which keeps every byte. */
async function directorate(
  client: ApiClient,
  ...args: string[]
): Promise<{ status: number; stdout: string; stderr: string }> {
  const texts = { stdout: '', stderr: '' };
  const { port } = cluster.manager.server.address() as AddressInfo;
  const status = await run(args, {
    environment: {
      DIRECTORATE_URL: `http://127.0.0.1:${port}`,
      DIRECTORATE_TOKEN: client.token ?? '',
      DIRECTORATE_CLI_CONFIG: join(cluster.stores.dir, 'cli.yaml'),
    },
    streams: {
      out: (text) => void (texts.stdout += text),
      err: (text) => void (texts.stderr += text),
      bytes: (stream, data) => Promise.resolve(void (texts[stream] += data.toString('latin1'))),
    },
    prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
    sleep: () => systemClock.sleep(200),
  });
  return { status, ...texts };
}

async function allowShell(isAllowed: boolean): Promise<void> {
  expect((await directorate(admin, 'sites', 'update', 'shop', isAllowed ? '--shell' : '--no-shell')).status).toBe(0);
  await expect.poll(() => served()[0]?.allowsShell ?? false, PATIENTLY).toBe(isAllowed);
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  const { manager, stores } = cluster;
  ({ admin } = cluster);
  node = await HandMachine.join(manager, stores, 'node-1');
  const facts = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
  const addresses = JSON.stringify([{ address: '192.0.2.11', prefixLength: 24 }]);
  await manager.query(`UPDATE machine SET facts = '${JSON.stringify(facts)}', addresses = '${addresses}'`);
  const redis = await node.connect();
  await node.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') received = (payload as { state: MachineState }).state;
    await node.answer(redis, commandId, type === 'addresses.ask' ? { result: { answers: [] } } : {});
  });
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'main', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  const spec = { domains: ['shop.example'], php: false, virtualIp: '192.0.2.80' };
  const { id } = ((await admin.post('/sites', { name: 'shop', spec })).body as { object: { id: string } }).object;
  shop = `/sites/${id}`;
  const user = await admin.post('/users', { name: 'owner', password: ONE_TIME, spec: { role: 'customer' } });
  const items = [{ resource: 'site', id, scopes: ['sites:write'] }];
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, { items });
  owner = await manager.firstLogIn('owner', ONE_TIME, 'a password of their own');
  await owner.post('/upload-accounts', { site: 'shop', name: 'ada', spec: { publicKeys: [KEY] } });
  const sites = [{ id, state: 'serving' as const, detail: '', since: new Date().toISOString() }];
  const report = (): Promise<void> => node.report(redis, node.machineReport({ ...facts, sites, ...reported }));
  reporter = setInterval(() => void report().catch(() => undefined), 500);
});
afterAll(async () => {
  clearInterval(reporter);
  await node.leave();
  await cluster.stop();
});

describe('the shell of a site', () => {
  it('is off at first, and its owner can neither switch it on nor run a command', async () => {
    expect(await readShell()).toMatchObject({ isAllowed: false, state: 'down', port: 2223, logins: ['shop.ada'] });
    const refused = await owner.patch(shop, { spec: { allowsShell: true } });
    expect(problemOf(refused).detail).toBe('Only an operator can change the shell access of shop.');
    const file = join(cluster.stores.dir, 'site.yaml');
    const exported = (await directorate(admin, 'export', '--kinds', 'site')).stdout;
    expect(exported).toContain('allowsShell: false');
    await writeFile(file, exported.replace('allowsShell: false', 'allowsShell: true'));
    expect((await directorate(owner, 'apply', '-f', file)).status).not.toBe(0);
    expect((await owner.post(`${shop}/runs`, { command: ['true'] })).status).toBe(403);
    expect([(await readShell()).isAllowed, await listPorts()]).toEqual([false, []]);
  });

  it('brings its server and its virtual service, and is up only if the nodes say so', async () => {
    await allowShell(true);
    expect([received?.sections?.uploads?.hasShell, await listPorts()]).toEqual([true, [{ name: 'ssh-192-0-2-80' }]]);
    for (const [report, expected] of [
      [{ uploadServers: [{ protocol: 'ssh', fault: 'no sandbox' }] }, 'down: No SSH on node-1: no sandbox'],
      [{ uploadServers: [{ protocol: 'ssh', fault: null }] }, 'up: Every app server accepts logins.'],
    ] satisfies [Partial<MachineReport>, string][]) {
      reported = report;
      await expect.poll(() => readShell().then(({ state, reason }) => `${state}: ${reason}`), PATIENTLY).toBe(expected);
    }
    expect((await directorate(owner, 'sites', 'shell', 'shop')).stdout).toMatch(/shop\.ada[^]*SHA256:/);
  });

  it('takes both away when it is switched off, which its owner cannot undo', async () => {
    await allowShell(false);
    expect([received?.sections?.uploads?.hasShell, await listPorts()]).toEqual([undefined, []]);
    const [last] = ((await admin.get('/revisions')).body as { items: { number: number }[] }).items;
    const undo = `/revisions/${last?.number ?? 0}/undo`;
    expect((await owner.post(undo, {})).status).toBe(403);
    expect((await admin.post(undo, {})).status).toBe(202);
    expect([(await readShell()).isAllowed, await listPorts()]).toEqual([true, [{ name: 'ssh-192-0-2-80' }]]);
    await allowShell(false);
  });
});

describe.runIf(canOfferShells)("sites run, with the agent's runner and a real sandbox", () => {
  let rig: WebRig;
  let server: Server;
  let runs: SiteRuns;

  beforeAll(async () => {
    rig = await WebRig.create();
    await rig.serve(await rig.createSite('shop', served()[0]?.uid ?? 0, { 'index.html': 'page' }));
    runs = new SiteRuns({
      sites: served,
      inSandbox: (user, command) => rig.part.sandboxes.wrap(user, command),
      findSandboxObstacle: () => rig.part.sandboxes.report().unsandboxedBecause,
      outputBytes: SITE_RUN_LIMITS.outputBytes,
      clock: systemClock,
    });
    const certificates = cluster.manager.app.get(ClusterCertificates, { strict: false });
    const { keyPem: key, csrPem } = await createKeyAndCsr({ machineId: node.id });
    const { certificatePem: cert } = await certificates.signNode(node.id, csrPem);
    const { ca } = await certificates.ofManager();
    server = createServer({ key, cert, ca, requestCert: true }, (request, response) => {
      void json(request).then(async (body) => {
        const parsed = siteRunRequest.safeParse(body);
        response.end(JSON.stringify(parsed.success ? await runs.answer(parsed.data) : {}));
      });
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const addresses = JSON.stringify([{ address: '127.0.0.1', prefixLength: 8 }]);
    await cluster.manager.query(`UPDATE machine SET addresses = '${addresses}', agent_port = ${port}`);
  }, 120_000);
  afterAll(async () => {
    runs.killAll();
    server.close();
    await rig.close();
  }, 120_000);

  it("prints an operator's command as if it were local, and stores none of its secrets", async () => {
    const file = join(cluster.stores.dir, 'input');
    await writeFile(file, Buffer.from('\0\xff\r\x1b secret-input', 'latin1'));
    const script = 'cat - index.html; echo "$@" >&2; exit 9';
    const words = ['--directory', 'html', '--stdin', file, '--', 'sh', '-c', script, 'sh', '--url', 'secret-argument'];
    expect(await directorate(admin, 'sites', 'run', 'shop', ...words)).toEqual({
      status: 9,
      stdout: '\0\xff\r\x1b secret-inputpage',
      stderr: '--url secret-argument\n',
    });
    const entries = await cluster.manager.query(
      `SELECT action, after FROM audit_entry WHERE action LIKE 'site.run%' AND result = 'succeeded' ORDER BY position`,
    );
    expect(entries).toMatchObject([
      { action: 'site.run', after: { program: 'sh', arguments: 5 } },
      { action: 'site.run-end', after: { node: 'node-1', exitStatus: 9 } },
    ]);
    expect(JSON.stringify(entries)).not.toContain('secret');
  });

  it('relays more output than one response holds, and ends at the time limit', async () => {
    const { stdout } = await directorate(admin, 'sites', 'run', 'shop', '--', 'head', '-c', '5000000', '/dev/zero');
    expect(stdout.length).toBe(5_000_000);
    const late = await directorate(admin, 'sites', 'run', 'shop', '--timeout', '1s', '--', 'sleep', '900');
    expect(late).toMatchObject({ status: 124, stderr: expect.stringContaining('time limit') as string });
  });

  it('shows a command only to the user who has started it, and starts it once', async () => {
    await allowShell(true);
    const start = async (): Promise<unknown> =>
      (await owner.post(`${shop}/runs`, { command: ['sleep', '900'] }, { 'idempotency-key': 'once' })).body;
    const started = (await start()) as Schemas['SiteRunView'];
    expect([started.node, await start()]).toEqual(['node-1', started]);
    const path = `${shop}/runs/${started.id}`;
    expect([(await admin.get(path)).status, (await admin.delete(path)).status]).toEqual([404, 404]);
    expect((await owner.delete(path)).status).toBe(204);
    expect((await owner.get(path)).body).toMatchObject({ ending: { reason: 'cancelled' } });
  });

  it("kills the command of a token that is revoked, and not its user's others", { timeout: 120_000 }, async () => {
    const spec = { allScopes: true, expiresAt: new Date(Date.now() + 3_600_000).toISOString() };
    const token = (await owner.post('/tokens', { name: 'deploy', spec })).body as Schemas['NewTokenView'];
    const start = async (client: ApiClient): Promise<string> =>
      ((await client.post(`${shop}/runs`, { command: ['sleep', '900'] })).body as Schemas['SiteRunView']).id;
    const readEnding = async (runId: string) =>
      (await runs.answer({ action: 'read', runId, after: 0 })).progress?.ending;
    const [kept, doomed] = [await start(owner), await start(owner.with(token.secret))];
    await owner.delete(`/tokens/${token.id}`);
    await expect.poll(() => readEnding(doomed), { timeout: 60_000 }).toMatchObject({ reason: 'cancelled' });
    expect(await readEnding(kept)).toBeNull();
    await owner.delete(`${shop}/runs/${kept}`);
  });

  it.each([[[]], [['']], [['echo', 'a\0b']], ['ls -l']])('refuses the command %j', async (command) => {
    expect(problemOf(await admin.post(`${shop}/runs`, { command })).errors?.[0]?.pointer).toMatch(/^\/command/);
  });

  it('refuses a paused or suspended site, even for an operator', async () => {
    const refusal = async (): Promise<string> => (await directorate(admin, 'sites', 'run', 'shop', 'true')).stderr;
    reported = { sites: [{ id: served()[0]?.id ?? '', state: 'paused', detail: '', since: new Date().toISOString() }] };
    await expect.poll(refusal, PATIENTLY).toContain('is paused');
    await admin.patch(shop, { spec: { state: 'suspended' } });
    expect(await refusal()).toContain('is suspended');
  });
});

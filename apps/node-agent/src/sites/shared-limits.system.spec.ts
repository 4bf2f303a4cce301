import { once } from 'node:events';
import { readlink, rename, rm, writeFile } from 'node:fs/promises';
import { type ClientRequest, type IncomingMessage, request } from 'node:http';
import { connect } from 'node:http2';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { HEALTH_PATH, storeDetoursOf, storeSocketOf } from '#libs/sites';
import { listChildren } from '../testing/hangs.js';
import { canServe, WebRig } from '../testing/web-rig.js';

const MB = 2 ** 20;
const FILES = {
  'index.php': '<?php echo "done";',
  'hang.php': '<?php while (is_file("hold")) { usleep(50000); clearstatcache(); }',
  'stream.php': `<?php header('X-Accel-Buffering: no'); while (ob_get_level()) ob_end_flush(); echo 'first'; flush();
    require 'hang.php';`,
  'server.php': '<?php echo json_encode($_SERVER);',
};

describe.skipIf(!canServe)('what the sites of a node share', { timeout: 120_000 }, () => {
  let rig: WebRig;
  let big: ServedSite;
  let small: ServedSite;
  let far: ServedSite;
  const open: ClientRequest[] = [];

  /** Sends only the head of a request. Its status is added to `statuses`. */
  const begin = ({ user }: ServedSite, path: string, statuses: number[], bodyBytes?: number) => {
    const body = bodyBytes === undefined ? {} : { 'content-length': bodyBytes };
    const [method, headers] = [bodyBytes === undefined ? 'GET' : 'PUT', { host: `${user}.example`, ...body }];
    const begun = request({ host: '127.0.0.1', port: rig.httpPort, path, method, headers, agent: false });
    begun.on('error', () => undefined).on('response', ({ statusCode = 0 }) => statuses.push(statusCode));
    begun.flushHeaders();
    open.push(begun);
    return begun;
  };

  beforeAll(async () => {
    rig = await WebRig.create();
    big = { ...(await rig.createSite('big', 58_611, FILES)), phpSettings: { uploadLimitMegabytes: 1024 } };
    small = { ...(await rig.createSite('small', 58_612, FILES)), limits: { phpWorkers: 2 } };
    await rig.serve(big, small);
  });
  afterEach(async () => {
    for (const begun of open.splice(0)) begun.destroy();
    for (const site of [big, small]) await rm(join(rig.homeOf(site), 'html/hold'), { force: true });
  });
  afterAll(() => rig.close());

  it('accepts large bodies only for the site that has raised its limit, and only a few at once', async () => {
    const [ofSmall, ofBig]: [number[], number[]] = [[], []];
    begin(small, '/', ofSmall, 129 * MB);
    for (let count = 0; count < 6; count += 1) begin(big, '/', ofBig, 1000 * MB);
    await expect.poll(() => [ofSmall, ofBig]).toEqual([[413], [503, 503]]);
    expect(await rig.get(big, '/', 'POST')).toMatchObject({ status: 200, body: 'done' });
  });

  it('does not count requests without a body as uploads', async () => {
    await rig.write(small, { hold: '' });
    const session = connect(`https://127.0.0.1:${rig.httpsPort}`, { rejectUnauthorized: false });
    const answers = Array.from({ length: 40 }, async () => {
      const stream = session.request({ ':method': 'DELETE', ':authority': 'small.example', ':path': '/hang.php' });
      const [headers] = (await once(stream.resume(), 'response')) as [{ ':status': number }];
      return headers[':status'];
    });
    // nginx handles the streams of a connection in order.
    await once(session.request({ ':authority': 'big.example', ':path': '/' }).resume(), 'response');
    await rm(join(rig.homeOf(small), 'html/hold'));
    expect(new Set(await Promise.all(answers).finally(() => session.destroy()))).toEqual(new Set([200]));
  });

  it('refuses further requests for a site that hangs, and serves the others', async () => {
    await rig.write(small, { hold: '' });
    const statuses: number[] = [];
    for (let count = 0; count < 610; count += 1) begin(small, '/hang.php', statuses).end();
    await expect.poll(() => statuses).toEqual(Array.from({ length: 10 }, () => 503));
    expect(await rig.get(big)).toMatchObject({ status: 200, body: 'done' });
  });

  it('passes on what an application streams', async () => {
    await rig.write(big, { hold: '' });
    const [response] = (await once(begin(big, '/stream.php', []).end(), 'response')) as [IncomingMessage];
    expect(String(await once(response, 'data'))).toBe('first');
  });

  it("believes no visitor who sends the front nginx's own headers", async () => {
    const headers = {
      'x-directorate-client': '192.0.2.7',
      'x-directorate-visit': 'small https 1 192.0.2.1 443 HTTP/2.0 -',
    };
    const { body } = await rig.get(big, '/server.php', 'GET', headers);
    const root = join(rig.places.www, 'big/html');
    expect(JSON.parse(body)).toMatchObject({ REMOTE_ADDR: '127.0.0.1', REQUEST_SCHEME: 'http', DOCUMENT_ROOT: root });
    expect(body).not.toContain('X_DIRECTORATE');
  });

  it('serves the sites of other stores and the health page while one store hangs', async () => {
    await rig.addStore('s2');
    far = { ...(await rig.createSite('far', 58_613, { 'index.html': 'not moved' })), store: 's2', php: false };
    await rig.write(far, { 'index.html': 'far' });
    await rig.serve(big, small, far);
    await expect.poll(() => rig.get(far)).toMatchObject({ body: 'far' });
    const workers = await listChildren(await rig.readPid('nginx-store-s1'));
    for (const pid of workers) process.kill(pid, 'SIGSTOP');
    try {
      const statuses: number[] = [];
      for (let count = 0; count < 20; count += 1) begin(big, '/', statuses).end();
      expect([await rig.get(far), await rig.get(far, HEALTH_PATH)]).toMatchObject([{ body: 'far' }, { status: 200 }]);
      expect(statuses).toEqual([]);
    } finally {
      for (const pid of workers) process.kill(pid, 'SIGCONT');
    }
  });

  it("replaces a store's nginx that was killed, and one whose store was mounted again", async () => {
    const pid = await rig.readPid('nginx-store-s1');
    process.kill(pid, 'SIGKILL');
    await expect.poll(() => rig.reconcile().then(() => rig.readPid('nginx-store-s1'))).not.toBe(pid);
    expect(await rig.get(big)).toMatchObject({ status: 200 });

    await rename(join(rig.root, 'stores/s2'), join(rig.root, 'stores/former'));
    await rig.write(far, { 'index.html': 'on the new mount' });
    expect((await rig.get(far)).body).toBe('far');
    await rig.part.storeServers.afterMount('s2');
    await expect.poll(() => rig.get(far)).toMatchObject({ body: 'on the new mount' });
  });

  it("fails no request while a store's nginx is replaced", async () => {
    const [replaced, statuses] = [new AbortController(), new Set<number>()];
    const visit = async (method: string) => {
      while (!replaced.signal.aborted) statuses.add((await rig.get(big, '/', method)).status);
    };
    const visits = Promise.all(['GET', 'POST', 'POST'].map(visit));
    const readMasterPid = async () => (await rig.part.storeServers.serversOf('s1')[0].listPids())[0];
    const pids = new Set([await readMasterPid()]);
    for (let round = 0; round < 3; round += 1) {
      await rig.part.storeServers.afterMount('s1');
      pids.add(await readMasterPid());
    }
    replaced.abort();
    await visits;
    expect([pids.size, ...statuses]).toEqual([4, 200]);
  });

  it('forwards a request that missed the socket during the replacement, and reaches the detour only after it', async () => {
    await rig.part.storeServers.afterMount('s1');
    const socketPath = `${storeDetoursOf(rig.places)}/s1.sock`;
    const late = request({ socketPath, agent: false });
    // The front sends no such header, so it expects to keep the connection.
    late.removeHeader('connection');
    late.end();
    const [response] = (await once(late, 'response')) as [IncomingMessage];
    // A connection that the front kept would lead to this nginx during the next replacement.
    expect(response.resume().headers).toMatchObject({ server: 'nginx', connection: 'close' });
  });

  it('finishes the replacement of an nginx after a restart of the agent, and confines the new one', async () => {
    const socket = storeSocketOf(rig.places, 's1');
    await rm(socket);
    await writeFile(socket, '');
    await rig.restartAgent();
    await rig.reconcile();
    expect(await rig.get(big)).toMatchObject({ status: 200 });
    const [master] = await rig.part.storeServers.serversOf('s1')[0].listPids();
    expect(await readlink(`/proc/${master}/ns/mnt`)).not.toBe(await readlink('/proc/self/ns/mnt'));
  });

  it('lets go of a store that was unmounted, even if the new mount fails', async () => {
    await rig.part.storeServers.beforeUnmount('s2', true);
    await rename(join(rig.root, 'stores/s2'), join(rig.root, 'stores/unmounted'));
    await rig.addStore('s2');
    await expect.poll(() => rig.get(far), { timeout: 90_000 }).toMatchObject({ status: 503 });
  });
});

import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { promisify } from 'node:util';
import { ulid } from 'ulid';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { DNS_TTL_MAX_SECONDS, type ServedZone } from '#libs/contracts';
import { createSigningKey, listAllRecords, readZoneFile } from '#libs/dns';
import { freePort } from '#libs/testing';
import { SpawnRunner } from '#libs/host';
import { NameServerRig } from '../testing/name-server-rig.js';
import { SecondaryRig } from '../testing/secondary-rig.js';
import { KnotTools } from './knot-tools.js';

const run = promisify(execFile);
const SOON = { timeout: 60_000, interval: 200 };
const DOMAIN = 'shop.example';
const DAY_SECONDS = 86_400;
const { privateKeyPem } = createSigningKey();
const nowSeconds = (): number => Math.floor(Date.now() / 1000);
const weekAgo = nowSeconds() - 7 * DAY_SECONDS;

function zoneOf(serial: number, siteAddress = '192.0.2.1', domain = DOMAIN): ServedZone {
  const context = {
    zone: domain,
    siteNames: [domain],
    siteAddresses: [siteAddress],
    nameServers: ['ns.example.net'],
    nameServerAddresses: [],
  };
  const own = readZoneFile(`slow ${DNS_TTL_MAX_SECONDS} TXT a`, domain);
  const records = listAllRecords(context, own, { serial, contact: 'dns@example.net' });
  return { id: ulid(), domain, serial, records, signingKeyPem: privateKeyPem };
}

/** Spreads the connections to one port over the nodes in turn, as the DNS service's virtual IP does. */
async function startBalancer(nodes: readonly NameServerRig[]): Promise<number> {
  const port = await freePort();
  let turn = 0;
  const balancer = createServer((client) => {
    const server = connect(nodes[turn++ % nodes.length]?.port ?? 0, '127.0.0.1');
    client.on('error', () => server.destroy()).pipe(server);
    server.on('error', () => client.destroy()).pipe(client);
  });
  await once(balancer.listen(port, '127.0.0.1'), 'listening');
  onTestFinished(() => void balancer.close());
  return port;
}

/** Two nodes with a zone that was last changed a week ago, and a secondary that knows only their shared address. */
async function startCluster() {
  const nodes = [await NameServerRig.create(), await NameServerRig.create()] as const;
  const secondary = await SecondaryRig.create();
  onTestFinished(async () => {
    await Promise.all([...nodes, secondary].map((one) => one.close()));
  });
  const waitUntilServing = async (node: NameServerRig): Promise<void> => {
    const served = { isServing: true, failedZones: [] };
    await expect.poll(async () => (await node.reconcile()).nameServer, SOON).toMatchObject(served);
  };
  const serve = async (node: NameServerRig, ...zones: ServedZone[]): Promise<void> => {
    await node.apply({ sections: { dns: { zones, transfers: secondary.transfers } } });
    await waitUntilServing(node);
  };
  const ask = ({ port }: { port: number }, ...question: string[]): Promise<string> =>
    nodes[0].dig(DOMAIN, ...question, '-p', String(port));
  const readSoa = async (server: { port: number }) => {
    const [, , serialText, , , expiry] = (await ask(server, 'SOA')).split(' ');
    return { serial: Number(serialText), expirySeconds: Number(expiry) };
  };
  /** Returns when the signature of the zone's address expires, in Unix time. */
  const readSignatureEnd = async (server: { port: number }): Promise<number> => {
    const [, ...time] = /^A 13 \d+ \d+ (\d{4})(..)(..)(..)(..)(..)/m.exec(await ask(server, 'A', '+dnssec')) ?? [];
    return Date.parse(`${time.slice(0, 3).join('-')}T${time.slice(3).join(':')}Z`) / 1000;
  };
  /** Serials and signatures count whole seconds. */
  const waitForNextSecond = async (): Promise<void> => {
    const serials = await Promise.all(nodes.map(async (node) => (await readSoa(node)).serial));
    await expect.poll(nowSeconds, SOON).toBeGreaterThan(Math.max(nowSeconds(), ...serials));
  };
  const passOneMinute = async (node: NameServerRig): Promise<void> => {
    await waitForNextSecond();
    node.clock.skip(60_000);
    await waitUntilServing(node);
  };
  const reboot = async (node: NameServerRig): Promise<void> => {
    await waitForNextSecond();
    process.kill(await node.findPid(), 'SIGKILL');
    await expect.poll(() => node.part.programs(), SOON).toEqual([]);
    await node.restartAgent();
    await waitUntilServing(node);
  };
  for (const node of nodes) await serve(node, zoneOf(weekAgo));
  for (const node of nodes) await passOneMinute(node);
  const startSecondary = async (): Promise<void> => {
    await secondary.start(DOMAIN, await startBalancer(nodes));
    await expect.poll(() => ask(secondary), SOON).toBe('192.0.2.1');
  };
  return {
    nodes,
    secondary,
    startSecondary,
    serve,
    ask,
    readSoa,
    readSignatureEnd,
    waitForNextSecond,
    passOneMinute,
    reboot,
  };
}

const control = async (node: NameServerRig, ...args: string[]): Promise<string> =>
  (await run('/usr/sbin/knotc', ['--socket', `${node.directory}/data/knot.sock`, '--blocking', ...args])).stdout;

describe.runIf(process.getuid?.() === 0)('the signatures of a zone', { timeout: 240_000 }, () => {
  it('reach a secondary after a rolling reboot without the manager', async () => {
    const { nodes, secondary, startSecondary, readSoa, readSignatureEnd, passOneMinute, reboot } = await startCluster();
    await startSecondary();
    const formerEnd = Math.max(...(await Promise.all(nodes.map(readSignatureEnd))));
    for (const node of nodes) {
      const { serial } = await readSoa(secondary);
      await reboot(node);
      await passOneMinute(node);
      expect((await readSoa(node)).serial).toBeGreaterThan(serial);
    }
    await expect.poll(() => readSignatureEnd(secondary), SOON).toBeGreaterThan(formerEnd);
  });

  it('get their higher serial later if knotc cannot reach Knot to sign', async () => {
    const { nodes, readSoa, passOneMinute, reboot } = await startCluster();
    const [node] = nodes;
    const { serial } = await readSoa(node);
    await reboot(node);
    const sign = vi.spyOn(KnotTools.prototype, 'signZones').mockImplementationOnce((domains) => {
      sign.mockRestore();
      return new KnotTools(new SpawnRunner(), `${node.root}/missing`).signZones(domains);
    });
    await passOneMinute(node);
    expect((await readSoa(node)).serial).toBeLessThanOrEqual(serial);
    await passOneMinute(node);
    const raised = await readSoa(node);
    expect(raised.serial).toBeGreaterThan(serial);
    await passOneMinute(node);
    expect(await readSoa(node)).toEqual(raised);
  });

  it('outlast the time for which a secondary and then a resolver keep the zone', async () => {
    const { nodes, readSoa, readSignatureEnd } = await startCluster();
    const [node] = nodes;
    const [, days = '0', hours = '0'] =
      /re-sign: \+(?:(\d+)D)?(?:(\d+)h)?/.exec(await control(node, 'zone-status', DOMAIN, '+events')) ?? [];
    const renewal = nowSeconds() + Number(days) * DAY_SECONDS + (Number(hours) + 1) * 3600;
    expect(renewal).toBeGreaterThan(nowSeconds() + DAY_SECONDS);
    expect((await readSignatureEnd(node)) - renewal).toBeGreaterThan(
      (await readSoa(node)).expirySeconds + DNS_TTL_MAX_SECONDS,
    );
  });

  it('do not hide changes with a serial from before the last signing from a secondary', async () => {
    const { nodes, secondary, startSecondary, serve, ask, passOneMinute } = await startCluster();
    await startSecondary();
    for (const change of [2, 3, 4]) {
      const added = zoneOf(weekAgo, '192.0.2.1', `added-${change}.example`);
      for (const node of nodes) await serve(node, added, zoneOf(weekAgo + change, `192.0.2.${change}`));
    }
    for (const node of nodes) await passOneMinute(node);
    await expect.poll(() => ask(secondary), SOON).toBe('192.0.2.4');
  });

  it('do not give a secondary the former records of a node that was down during a change', async () => {
    const { nodes, serve, readSoa, waitForNextSecond, passOneMinute, reboot } = await startCluster();
    const [current, late] = nodes;
    await waitForNextSecond();
    const changed = zoneOf(nowSeconds(), '192.0.2.2');
    await serve(current, changed);
    await reboot(late);
    expect((await readSoa(late)).serial).toBeLessThan(changed.serial);
    await serve(late, changed);
    await passOneMinute(late);
    expect((await readSoa(late)).serial).toBeGreaterThan(changed.serial);
  });

  it('leave the serial of a new change alone, also when another zone is added', async () => {
    const { nodes, serve, readSoa, waitForNextSecond, passOneMinute } = await startCluster();
    await waitForNextSecond();
    const zone = zoneOf(nowSeconds(), '192.0.2.2');
    for (const node of nodes) {
      await serve(node, zone);
      await serve(node, zone, zoneOf(weekAgo, '192.0.2.3', 'blog.example'));
      await passOneMinute(node);
      expect((await readSoa(node)).serial).toBe(zone.serial);
    }
  });

  it('replace those of release 0.3 on a secondary when the agents are upgraded', async () => {
    const { nodes, secondary, startSecondary, serve, readSoa, readSignatureEnd, passOneMinute } = await startCluster();
    for (const node of nodes) {
      const path = `${node.directory}/knot.conf`;
      await writeFile(path, (await readFile(path, 'utf8')).replaceAll(/^ +rrsig-.*\n/gm, ''));
      await control(node, 'reload');
      await control(node, 'zone-reload', DOMAIN);
    }
    await startSecondary();
    expect((await readSoa(secondary)).serial).toBe(weekAgo);
    expect(await readSignatureEnd(secondary)).toBeLessThanOrEqual(nowSeconds() + 14 * DAY_SECONDS);
    for (const node of nodes) {
      await node.restartAgent();
      await serve(node, zoneOf(weekAgo));
      await passOneMinute(node);
    }
    await expect.poll(() => readSignatureEnd(secondary), SOON).toBeGreaterThan(nowSeconds() + 21 * DAY_SECONDS);
  });
});

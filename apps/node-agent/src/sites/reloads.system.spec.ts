import { execFileSync } from 'node:child_process';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { suspend } from '#libs/testing';
import { listChildren } from '../testing/hangs.js';
import { canServe, WebRig } from '../testing/web-rig.js';

describe.skipIf(!canServe)('the web servers', { timeout: 120_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;

  beforeAll(async () => {
    rig = await WebRig.create();
    shop = await rig.createSite('shop', 58_921, { 'index.php': '<?php echo 6 * 7;' });
    await rig.serve(shop);
    await rig.effects.waitForAll();
  });
  afterAll(() => rig.close());

  it.each(['workers', 'master'])("confirm a new domain only when nginx's slow %s can serve it", async (slow) => {
    const master = await rig.readPid('nginx');
    const pids = slow === 'master' ? [master] : await listChildren(master);
    const host = `${slow}.example`;
    for (const pid of pids) await suspend(pid);
    await rig.serve({ ...shop, domains: [...shop.domains, host] });
    const confirmed = rig.effects.waitForAll();
    const early = await Promise.race([confirmed, sleep(1000, 'still waiting')]);
    for (const pid of pids) process.kill(pid, 'SIGCONT');
    expect([early, await confirmed]).toEqual(['still waiting', []]);
    expect(await rig.get(shop, '/', 'GET', { host })).toMatchObject({ status: 200, body: '42' });
  });

  it('report a reload that nginx refuses in spite of its test, and repeat it, also after a restart', async () => {
    const master = String(await rig.readPid('nginx'));
    const soft = execFileSync('prlimit', ['--pid', master, '--nofile', '--raw', '--noheadings', '--output=SOFT']);
    const limitOpenFiles = (count: string) => execFileSync('prlimit', ['--pid', master, `--nofile=${count.trim()}:`]);
    const news = await rig.createSite('gazette', 58_922, { 'index.html': 'news' });
    const readMessages = async () => (await rig.reconcile()).failures.map(({ message }) => message);
    await rig.serve(shop);
    await rig.effects.waitForAll();

    limitOpenFiles('3');
    await rig.serve(shop, news);
    await rig.effects.waitForAll();
    expect(await readMessages()).toEqual([expect.stringMatching(/^nginx could not load .*error\.log/)]);
    expect(rig.part.report().sites).toMatchObject([{ state: 'serving' }, { state: 'failed' }]);
    expect([(await rig.get(shop)).status, (await rig.get(news)).status]).toEqual([200, 404]);

    await rig.restartAgent();
    await expect.poll(readMessages).toHaveLength(1);
    limitOpenFiles(soft.toString());
    await expect.poll(readMessages, { timeout: 60_000 }).toEqual([]);
    expect(await rig.get(news)).toMatchObject({ status: 200, body: 'news' });
  });

  it('can reload nginx after the first trusted proxy was added beside a web tool', async () => {
    rig.webTools = { adminer: { domains: ['db.hosting.example'], tls: null, key: 'key' } };
    await rig.serve(shop);
    expect(await rig.effects.waitForAll()).toEqual([]);
    const headers = { address: 'X-Forwarded-For', scheme: null };
    rig.trustedProxies = [{ networks: ['127.0.1.0/24'], excludedAddresses: [], users: ['shop'], headers }];
    await rig.serve({ ...shop, domains: [...shop.domains, 'later.example'] });
    expect(await rig.effects.waitForAll()).toEqual([]);
    expect(await rig.get(shop, '/', 'GET', { host: 'later.example' })).toMatchObject({ status: 200 });
  });
});

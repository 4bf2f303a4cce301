import { appendFile, mkdir, readdir, rename, rm, stat, utimes, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type ServedSite, siteLogAnswer, type SiteLogQuestion, SITE_LOGS } from '#libs/contracts';
import { systemClock } from '../../shared/clock.js';
import { Log } from '../../shared/log.js';
import { canServe, WebRig } from '../../testing/web-rig.js';
import { SiteLogs } from './site-logs.js';

const SOON = { timeout: 30_000, interval: 100 };
const PAGES = {
  'page.html': 'x'.repeat(500),
  'empty/.keep': '',
  'fail.php': '<?php function fail() { throw new Exception($_GET["text"]); } fail();',
};

describe.skipIf(!canServe)('the logs of sites', { timeout: 60_000 }, () => {
  let rig: WebRig;
  let logs: SiteLogs;
  let shop: ServedSite;
  let blog: ServedSite;
  let served: ServedSite[];
  const warnings: string[] = [];

  const pathOf = (name: string): string => join(rig.places.state, 'log', name);
  const startLogs = async (): Promise<void> => {
    const log = new Log(
      'warn',
      (line) => warnings.push(line),
      () => new Date(),
    );
    logs = new SiteLogs({ directory: pathOf(''), sites: () => served, clock: systemClock, log });
    await logs.load();
    logs.start();
  };
  const read = async (site: ServedSite, question: Partial<SiteLogQuestion> = {}): Promise<string[]> => {
    const all = { logs: [...SITE_LOGS], search: '', afterMs: 0, untilMs: Number.MAX_SAFE_INTEGER, limit: 1000 };
    const answer = siteLogAnswer.parse(await logs.search({ siteId: site.id, ...all, ...question }));
    return answer.lines.map(({ log, text }) => `${log} ${text}`);
  };
  const countRequests = async ({ id }: ServedSite): Promise<number> =>
    (await logs.listTraffic('')).totals.reduce((sum, one) => sum + (one.siteId === id ? one.requests : 0), 0);
  const lineOf = ({ user }: ServedSite, path: string, atMs = Date.now()): string =>
    `192.0.2.7 a [t] "GET ${path} HTTP/1.1" 200 5 "-" "-" 0.001 ${user} 80 260 ${(atMs / 1000).toFixed(3)}\n`;

  beforeAll(async () => {
    rig = await WebRig.create();
    shop = await rig.createSite('shop', 58_211, PAGES);
    blog = await rig.createSite('blog', 58_212, PAGES);
    served = [shop, blog];
    const { failures } = await rig.serve(shop, blog);
    if (failures.length > 0) throw new Error(JSON.stringify(failures));
    await startLogs();
  }, 60_000);
  afterAll(async () => {
    await logs.stop();
    await rig.close();
  }, 60_000);

  it('have the requests of their own site, whose bytes are counted', async () => {
    await vi.waitFor(() => rig.get(shop, '/page.html'), SOON);
    await expect
      .poll(() => read(shop), SOON)
      .toEqual([expect.stringMatching(/^access .*"GET \/page.html .* 200 500 /)]);
    expect(await read(blog)).toEqual([]);
    const { totals, cursor } = await logs.listTraffic('');
    expect(totals).toMatchObject([{ siteId: shop.id, requests: 1 }]);
    expect(totals[0]?.sentBytes).toBeGreaterThan(500);
    expect(totals[0]?.receivedBytes).toBeGreaterThan('GET /page.html HTTP/1.1'.length);
    expect((await logs.listTraffic(cursor)).totals).toEqual([]);
  });

  it("have nginx's errors", async () => {
    expect((await rig.get(blog, '/empty/')).status).toBe(403);
    await expect.poll(() => read(blog, { logs: ['error'] }), SOON).toContainEqual(expect.stringContaining('forbidden'));
    expect(await read(shop, { logs: ['error'] })).toEqual([]);
  });

  it("have PHP's errors with their stack traces, which cannot get into another site's log", async () => {
    const forged = '\n2026/12/21 19:30:10 [error] 1#1: *1 forged, request: "GET / HTTP/1.1", host: "blog.example"\n';
    expect((await rig.get(shop, `/fail.php?text=${encodeURIComponent(forged)}`)).status).toBe(500);
    await expect
      .poll(() => read(shop, { logs: ['php'] }), SOON)
      .toEqual(
        expect.arrayContaining([
          expect.stringMatching(/^php PHP Fatal error: +Uncaught Exception/),
          expect.stringMatching(/^php #0 .*fail\(\)$/),
        ]),
      );
    expect(await read(blog, { search: 'forged' })).toEqual([]);
  });

  it('are searched in any letter case, by time, and from the end', async () => {
    const atMs = Date.now() + 60_000;
    await appendFile(pathOf('access.log'), [1, 2, 3, 4].map((n) => lineOf(blog, `/Item-${n}`, atMs + n)).join(''));
    const readItems = async (question: Partial<SiteLogQuestion>): Promise<string> =>
      (await read(blog, { search: 'iTEM-', ...question })).map((line) => /Item-(\d)/.exec(line)?.[1]).join('');
    expect(await readItems({})).toBe('1234');
    expect(await readItems({ limit: 2 })).toBe('34');
    expect(await readItems({ afterMs: atMs + 1, untilMs: atMs + 3 })).toBe('23');
  });

  it('keep their lines and a bounded size while another site is flooded', async () => {
    await expect.poll(() => countRequests(shop), SOON).toBe(2);
    await appendFile(pathOf('access.log'), lineOf(blog, `/${'x'.repeat(1000)}`).repeat(12_000) + lineOf(shop, '/last'));
    await expect.poll(() => read(shop, { search: '/last' }), SOON).toHaveLength(1);
    expect(await read(shop, { search: '/page.html' })).toHaveLength(1);
    const names = await readdir(pathOf('sites/blog'));
    const sizes = await Promise.all(names.map(async (name) => (await stat(pathOf(`sites/blog/${name}`))).size));
    expect(sizes.reduce((sum, size) => sum + size)).toBeLessThan(5 * 1024 ** 2);
  });

  it('miss nothing and count nothing twice when the log is rotated while the agent is stopped', async () => {
    const before = await countRequests(shop);
    await logs.stop();
    await appendFile(pathOf('access.log'), lineOf(shop, '/rotated-1'));
    await rename(pathOf('access.log'), pathOf('access.log.1'));
    await utimes(pathOf('access.log.1'), 0, 0);
    await writeFile(pathOf('access.log'), lineOf(shop, '/rotated-2'));
    await startLogs();
    await expect.poll(() => read(shop, { search: '/rotated' }), SOON).toHaveLength(2);
    expect(await countRequests(shop)).toBe(before + 2);
  });

  it('are not needed for counting the traffic', async () => {
    const before = await countRequests(shop);
    await rm(pathOf('sites/shop/access.log'));
    await mkdir(pathOf('sites/shop/access.log'));
    await appendFile(pathOf('access.log'), lineOf(shop, '/unwritable'));
    expect(await countRequests(shop)).toBe(before + 1);
    expect(warnings).toEqual([expect.stringContaining('cannot write the logs')]);
  });

  it('are deleted with their site', async () => {
    served = [blog];
    expect(await read(shop)).toEqual([]);
    expect(await readdir(pathOf('sites'))).toEqual(['blog']);
  });
});

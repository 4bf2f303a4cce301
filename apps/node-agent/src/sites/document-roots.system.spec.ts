import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { systemClock } from '../shared/clock.js';
import { Log } from '../shared/log.js';
import { canServe, WebRig } from '../testing/web-rig.js';
import { SiteLogs } from './logs/site-logs.js';

const SOON = { timeout: 30_000, interval: 100 };

describe.skipIf(!canServe)('a document root that nginx cannot read', { timeout: 60_000 }, () => {
  let rig: WebRig;
  let logs: SiteLogs;
  let shop: ServedSite;
  let skippedMs = 0;

  /** Returns what a visitor of the home page gets, and what the node then reports. */
  async function visit(): Promise<string> {
    const { status } = await rig.get(shop);
    await logs.listTraffic('');
    skippedMs += 10_000;
    await rig.reconcile();
    return `${status} ${rig.part.report().sites?.[0]?.rootFault ?? 'no fault'}`;
  }

  beforeAll(async () => {
    rig = await WebRig.create();
    rig.clock.monotonicMs = () => systemClock.monotonicMs() + skippedMs;
    shop = await rig.createSite('shop', 58_291, { 'index.php': '<?php echo 1;', 'public/index.html': 'public' });
    await rig.serve(shop);
    logs = new SiteLogs({
      directory: join(rig.places.state, 'log'),
      sites: () => [shop],
      onRequests: (site, requests) => rig.part.roots.noteRequests(site, requests),
      clock: systemClock,
      log: new Log(
        'error',
        () => undefined,
        () => new Date(),
      ),
    });
    await logs.load();
    logs.start();
  }, 60_000);
  afterAll(async () => {
    await logs.stop();
    await rig.close();
  }, 60_000);

  it('is a warning of the change that sets it, and is reported until it exists', async () => {
    shop = { ...shop, documentRoot: 'nosuch/public' };
    expect((await rig.serve(shop)).warnings).toMatchObject([
      { message: 'The document root html/nosuch/public of shop does not exist, so its visitors get an error.' },
    ]);
    expect(rig.part.report().sites).toMatchObject([{ state: 'serving', rootFault: 'missing' }]);
    await expect.poll(visit, SOON).toBe('404 missing');
    await rig.write(shop, { 'nosuch/public/index.html': 'here' });
    await expect.poll(visit, SOON).toBe('200 no fault');
  });

  it.each([
    ['', 'index.php', 0o600, 0o644, '403 unreadable-index'],
    ['public', 'public/index.html', 0o600, 0o644, '403 unreadable-index'],
    ['public', 'public', 0o700, 0o755, '403 closed'],
  ])('is found by its first visitor: root "%s", with %s private', async (root, path, mode, usualMode, expected) => {
    const { documentRoot: _former, ...plain } = shop;
    shop = root === '' ? plain : { ...plain, documentRoot: root };
    expect((await rig.serve(shop)).warnings).toEqual([]);
    await chmod(join(rig.homeOf(shop), 'html', path), mode);
    await expect.poll(visit, SOON).toBe(expected);
    await chmod(join(rig.homeOf(shop), 'html', path), usualMode);
    await expect.poll(visit, SOON).toBe('200 no fault');
  });
});

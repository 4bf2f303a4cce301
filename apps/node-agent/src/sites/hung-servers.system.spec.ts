import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { freePort, whileHung } from '#libs/testing';
import { isKilledWhenHung, listChildren, survives } from '../testing/hangs.js';
import { canServe, WebRig } from '../testing/web-rig.js';

const SERVERS = ['nginx', 'php-launcher', 'mail-submitter'];

describe.skipIf(!canServe)('the probes of the web servers', { timeout: 120_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;
  const reconcile = () => rig.reconcile();
  const pidOf = async (name: string) => {
    const records = await readFile(`${rig.places.state}/services.json`, 'utf8');
    return (JSON.parse(records) as { processes: Record<string, { pid: number }> }).processes[name]?.pid ?? NaN;
  };
  const listPids = () => Promise.all(SERVERS.map(pidOf));
  const expectServing = async () => {
    await expect.poll(() => reconcile().then(listPids)).not.toContain(NaN);
    await expect.poll(() => reconcile().then(() => rig.get(shop))).toMatchObject({ status: 200, body: '42' });
  };

  beforeAll(async () => {
    rig = await WebRig.create();
    rig.mailRelay = { host: '127.0.0.1', port: await freePort(), encryption: 'none', login: null, sender: '' };
    shop = await rig.createSite('shop', 58_901, { 'index.php': '<?php echo 6 * 7;' });
    await rig.serve(shop);
  });
  afterAll(() => rig.close());

  it('leave idle servers alone, and do not count as visitors', async () => {
    const pids = await listPids();
    expect(await survives(await pidOf('nginx'), 200, rig.clock, reconcile)).toBe(true);
    expect(await listPids()).toEqual(pids);
    expect(await readFile(`${rig.places.state}/log/access.log`, 'utf8')).toBe('');
  });

  it('replace an nginx whose workers hang under a healthy master', async () => {
    const pid = await pidOf('nginx');
    expect(await whileHung(await listChildren(pid), () => survives(pid, 1200, rig.clock, reconcile))).toBe(false);
    await expectServing();
  });

  it.each(['php-launcher', 'mail-submitter'])('replace a hung %s, and nothing else', async (name) => {
    const [pid, pids] = [await pidOf(name), await listPids()];
    expect(await isKilledWhenHung(pid, rig.clock, reconcile)).toBe(true);
    await expectServing();
    expect(await listPids()).toEqual(expect.arrayContaining(pids.filter((other) => other !== pid)));
  });
});

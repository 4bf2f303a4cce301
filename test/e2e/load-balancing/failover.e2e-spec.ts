import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { DirectorDrills } from '../../../apps/manager/src/redundancy/roles/virtual-ips/director-drills.js';
import { WEEKDAYS } from '../../../apps/manager/src/redundancy/model/settings.dto.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import { SharingDirectors } from '../harness/sharing-directors.js';
import type { Stores } from '../harness/stores.js';
import { checkDatabase } from '../../../apps/manager/src/administration/checks/database-checks.js';
import { MANAGER_CONFIG } from '../../../apps/manager/src/platform/config/manager-config.js';
import { RoleAlarmWatch } from '../../../apps/manager/src/redundancy/roles/watch/alarm-watch.js';

const VIRTUAL_IP = '192.0.2.80';

interface FailoverBody {
  readonly isEnabled: boolean;
  readonly groups: readonly {
    readonly addresses: readonly string[];
    readonly isProtected: boolean;
    readonly reason: string | null;
    readonly directors: readonly {
      readonly name: string;
      readonly isCarrier: boolean;
      readonly isInSync: boolean | null;
      readonly reason: string | null;
    }[];
  }[];
  readonly unprotected: readonly string[];
}

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let pair: SharingDirectors;

const failover = async (): Promise<FailoverBody> => (await admin.get('/failover')).body as FailoverBody;
const until = (what: string, isTrue: (body: FailoverBody) => boolean): Promise<number> =>
  eventually(what, 20_000, async () => isTrue(await failover()));

/** Waits for this number of failover reports and returns them, newest first. */
async function switches(count: number): Promise<object[]> {
  const read = async () => ((await admin.get('/redundancy/switches')).body as { items: object[] }).items;
  await eventually(`${count} certificates`, 20_000, async () => (await read()).length >= count);
  return read();
}

async function newService(spec: object): Promise<unknown> {
  const body = { name: 'shop', spec: { protocol: 'tcp', address: VIRTUAL_IP, port: 80, ...spec } };
  return (await admin.post('/virtual-services?dryRun=true', body)).body;
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  pair = await SharingDirectors.join(manager, stores, VIRTUAL_IP);
  await cluster.setUp();
  await admin.post('/addresses', { spec: { address: VIRTUAL_IP } });
});
afterAll(async () => {
  await pair.leave();
  await cluster.stop();
});

describe('automatic failover', () => {
  it('is off until an admin enables it for all directors', async () => {
    expect(await failover()).toMatchObject({ isEnabled: false, groups: [], unprotected: [VIRTUAL_IP] });
    await eventually('the first director to carry the address', 20_000, () =>
      Promise.resolve(pair.first.state?.addresses.some(({ address }) => address === VIRTUAL_IP) === true),
    );
    expect(await newService({})).toMatchObject({ object: { spec: { scheduler: 'wlc' } } });
    const one = await admin.patch(`/nodes/${pair.first.machine.id}/director-settings`, {
      spec: { failover: { isEnabled: true } },
    });
    expect(problemOf(one)).toMatchObject({ errors: [{ pointer: '/spec/failover' }] });
  });

  it('configures each director with its peer, and assigns the address to neither alone', async () => {
    const changed = await admin.patch('/director-settings', { spec: { failover: { isEnabled: true } } });
    expect(changed.status).toBeLessThan(300);
    await eventually('both documents', 20_000, () =>
      Promise.resolve([pair.first, pair.second].every(({ state }) => state?.sections?.failover !== undefined)),
    );
    expect(pair.first.state?.addresses).toEqual([]);
    expect(pair.second.state?.sections?.failover?.groups).toMatchObject([
      { addresses: [{ address: VIRTUAL_IP }], others: [{ name: 'director-1', address: '10.77.0.11' }] },
    ]);
  });

  it('does not call an address outside the subnet protected, until the admin has seen it move', async () => {
    const doubt = 'it is in no network of director-1';
    const readDoctor = async (): Promise<string> => {
      await manager.app.get(RoleAlarmWatch, { strict: false }).work();
      return JSON.stringify(await checkDatabase(manager.app.get(MANAGER_CONFIG, { strict: false }), new Date()));
    };
    pair.first.carriesSince = new Date().toISOString();
    await until('the doubt', ({ groups }) => groups[0]?.reason?.includes(doubt) === true && !groups[0].isProtected);
    expect(pair.second.state?.sections?.failover?.doubtfulAddresses).toEqual([VIRTUAL_IP]);
    for (const path of ['/health', '/redundancy', `/redundancy/what-if?nodeId=${pair.first.machine.id}`])
      expect((await admin.get(path)).text).toContain(doubt);
    await expect.poll(readDoctor).toContain(doubt);
    const refused = await admin.patch('/redundancy', { spec: { movableAddresses: ['shop'] } });
    expect(problemOf(refused)).toMatchObject({ errors: [{ pointer: '/spec/movableAddresses' }] });
    await admin.patch('/redundancy', { spec: { movableAddresses: [VIRTUAL_IP] } });
    await expect.poll(readDoctor).not.toContain(doubt);
  });

  it('reports which director holds the address, and why no other would take it over', async () => {
    await until('protection', ({ groups }) => groups[0]?.isProtected === true);
    expect((await failover()).groups[0]?.directors).toMatchObject([
      { name: 'director-1', isCarrier: true },
      { name: 'director-2', isCarrier: false, reason: null },
    ]);
    pair.second.trouble = 'keepalived is not running';
    await until('the trouble', ({ groups }) => groups[0]?.isProtected === false);
    expect((await failover()).groups[0]?.reason).toContain('keepalived is not running');
    const refused = await admin.post(`/nodes/${pair.first.machine.id}/hand-over`, {});
    expect(problemOf(refused).detail).toContain('No director can take over');
    pair.second.trouble = null;
    await until('protection again', ({ groups }) => groups[0]?.isProtected === true);
  });

  it('is degraded while both directors hold the address', async () => {
    const readHealth = async () => (await admin.get('/health')).text;
    pair.second.carriesSince = new Date().toISOString();
    try {
      await expect.poll(readHealth).toContain('director-2 holds the same virtual IPs');
    } finally {
      pair.second.carriesSince = null;
    }
    await expect.poll(readHealth).not.toContain('holds the same virtual IPs');
  });

  it.each([
    [{}, 'mh', ['mh-fallback', 'mh-port']],
    [{ persistence: { timeoutSeconds: 300 } }, 'mh', ['mh-fallback']],
    [{ scheduler: 'rr' }, 'rr', []],
    [{ policy: 'default' }, 'wlc', []],
  ])('gives a new service with %j the scheduler %s', async (spec, scheduler, schedulerFlags) => {
    expect(await newService(spec)).toMatchObject({ object: { spec: { scheduler, schedulerFlags } } });
  });

  it('expects adverts only of the director that has the address', async () => {
    const heard = { from: { name: 'director-2' }, verdict: 'well', beats: [{ kind: 'vrrp', isHeard: true }] };
    expect((await admin.get('/redundancy')).body).toMatchObject({ status: { heartbeats: [heard] } });
  });

  it('moves nothing to a director that is still syncing connections', async () => {
    pair.second.isInSync = false;
    await until('its word', ({ groups }) => groups[0]?.directors[1]?.isInSync === false);
    for (const path of [`/nodes/${pair.first.machine.id}/hand-over`, '/redundancy/director-drill']) {
      expect(problemOf(await admin.post(path, {})).detail).toContain('still syncing');
    }
    pair.second.isInSync = true;
    await until('its word', ({ groups }) => groups[0]?.directors[1]?.isInSync === true);
  });

  it('keeps the other director from taking the address while failover is disabled', async () => {
    const order = { minutes: 5, reason: 'new switch' };
    expect((await admin.post('/redundancy/disable?dryRun=true', order)).body).not.toHaveProperty(
      'object.status.disabled.virtualIps',
    );
    await admin.post('/redundancy/disable', { ...order, includesVirtualIps: true });
    await until('the order', ({ groups }) => groups[0]?.reason?.includes('failover is disabled') === true);
    expect(pair.first.state?.sections?.failover?.groups[0]?.disabledUntil).toBeUndefined();
    expect((await admin.get(`/redundancy/what-if?nodeId=${pair.first.machine.id}`)).body).toMatchObject({
      consequences: [{ name: VIRTUAL_IP, outcome: 'lost' }],
    });
    await admin.post('/redundancy/enable', {});
    await until('protection again', ({ groups }) => groups[0]?.isProtected === true);
  });

  it('hands the address over, and follows the observed holder', async () => {
    expect((await admin.post(`/nodes/${pair.first.machine.id}/hand-over`, {})).status).toBe(200);
    await until('the other director', ({ groups }) => groups[0]?.directors[1]?.isCarrier === true);
    const again = await admin.post(`/nodes/${pair.first.machine.id}/hand-over`, {});
    expect(again.status).toBe(409);
  });

  it('puts the observed holder last in a rolling reboot', async () => {
    const plan = await admin.post('/rolling-run?dryRun=true', { kind: 'reboot' });
    const steps = [
      { name: 'director-1', moves: [] },
      { name: 'director-2', moves: [{ kind: 'virtual-ip', to: 'director-1', returns: false }] },
    ];
    expect(plan.body).toMatchObject({ object: { steps } });
  });

  it('writes one failover report for each move, with the user who ordered it', async () => {
    await switches(1);
    pair.move(pair.second, pair.first, 'failure');
    expect(await switches(2)).toMatchObject([
      { kind: 'virtual-ips', cause: 'failure', orderedBy: null, connectionsKept: 260, connectionsLost: null },
      { from: { name: 'director-1' }, to: { name: 'director-2' }, orderedBy: 'admin', isDrill: false, gapMs: 8 },
    ]);
  });

  it('hands over and back once during the hour of the weekly drill', async () => {
    const drills = manager.app.get(DirectorDrills, { strict: false });
    await until('one carrier', ({ groups }) => groups[0]?.directors[1]?.isCarrier === false);
    for (let look = 0; look < 2; look += 1) {
      const now = new Date();
      await admin.patch('/redundancy', {
        spec: { drill: { weekday: WEEKDAYS[now.getUTCDay()], hourUtc: now.getUTCHours() } },
      });
      await drills.work();
    }
    const drill = { isDrill: true, orderedBy: 'directorate' };
    expect(await switches(4)).toMatchObject([{ ...drill, to: { name: 'director-1' } }, drill, {}, {}]);
  });

  it('keeps a director in maintenance from taking the address', async () => {
    const started = await admin.post(`/nodes/${pair.second.machine.id}/maintenance`, { reason: 'new memory' });
    expect(started.status).toBeLessThan(300);
    await eventually('the document', 20_000, () =>
      Promise.resolve(pair.second.state?.sections?.failover?.isHeld === true),
    );
    expect(pair.first.state?.sections?.failover?.isHeld).toBe(false);
  });
});

import { createPrivateKey, X509Certificate } from 'node:crypto';
import { ulid } from 'ulid';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type ArbiterSection, KNOWN_SECTIONS, type MachineState } from '#libs/contracts';
import { certificateFacts, loadX509 } from '#libs/pki';
import { MachineStatePublisher } from '../../../apps/manager/src/fleet/machine-documents/machine-state-publisher.js';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';
import { SYSTEM } from '../../../apps/manager/src/platform/actor/system-actor.js';
import { Clock } from '../../../apps/manager/src/platform/config/clock.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { OperationsService } from '../../../apps/manager/src/records/operations/operations.service.js';
import { Voters } from '../../../apps/manager/src/redundancy/arbiter/voters.js';
import { type RoleDefinition, RoleSources } from '../../../apps/manager/src/redundancy/sources/role-sources.js';
import { TestCluster } from '../harness/cluster.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';

const AGENT = { agentVersion: '0.5.0', sections: [...KNOWN_SECTIONS] };

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let transactor: Transactor;
let roles: RoleDefinition[] = [];
const machines: HandMachine[] = [];
const reporters: ((hasEtcd?: boolean) => Promise<void>)[] = [];
const told = new Map<string, ArbiterSection | undefined>();
const removedNodes = new Map<string, string[] | undefined>();
/** The serial numbers of all certificates that each node was sent. */
const serials = new Map<string, Set<string>>();
const etcdVersions = new Map<string, string>();
let timer: NodeJS.Timeout | undefined;

/**
 * A fake node that has the same container bridge as all other nodes. It reports that it votes as soon as its document
 * makes it a voter.
 */
async function join(name: string): Promise<void> {
  const machine = await HandMachine.join(manager, stores, name);
  const own = [`10.77.0.${10 + machines.push(machine)}`, '172.17.0.1'].map((address) => ({
    address,
    prefixLength: 24,
  }));
  const values = [machine.id, JSON.stringify(own), JSON.stringify({ ...AGENT, links: [] })];
  await transactor.reader.query('UPDATE machine SET addresses = $2, facts = $3 WHERE id = $1', values);
  const redis = await machine.connect();
  await machine.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') {
      const { arbiter, removedNodes: removed } = (payload as { state: MachineState }).state.sections ?? {};
      told.set(name, arbiter);
      removedNodes.set(name, removed);
      const serial = arbiter && certificateFacts(arbiter.tls.certificatePem).serialNumber;
      if (serial !== undefined) serials.set(name, new Set(serials.get(name)).add(serial));
    }
    await machine.answer(redis, commandId);
  });
  const addresses = own.map((one, index) => ({ ...one, device: `eth${index}`, mac: null, managed: false }));
  reporters.push((hasEtcd = true) => {
    const id = told.get(name)?.id;
    const etcdVersion = etcdVersions.get(name) ?? '3.5.16';
    const arbiter = {
      id,
      clusterVersion: '3.5',
      hasQuorum: true,
      voter: 'follower' as const,
      trouble: null,
      heartbeats: [],
    };
    return machine.report(
      redis,
      machine.machineReport({ ...AGENT, addresses, hasEtcd, etcdVersion, ...(id === undefined ? {} : { arbiter }) }),
    );
  });
}

const publish = (): Promise<unknown[]> =>
  transactor.run(async (tx) => {
    const { id } = await manager.app
      .get(OperationsService)
      .create(tx, { kind: 'test', title: 'Test', actor: SYSTEM, steps: [] });
    return manager.app.get(MachineStatePublisher).publish(tx, id);
  });
const voterNames = (): string | undefined =>
  told
    .get('a')
    ?.voters.map(({ name }) => name)
    .sort()
    .join(' ');

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager } = cluster);
  transactor = manager.app.get(Transactor);
  manager.app.get(RoleSources).register(() => Promise.resolve(roles));
});
afterAll(async () => {
  clearInterval(timer);
  await Promise.all(machines.map((machine) => machine.leave()));
  await cluster.stop();
});

describe('voters', () => {
  it('must be at least two', async () => {
    const check = (): Promise<void> => transactor.run((tx) => manager.app.get(Voters).assertPossible(tx));
    await join('a');
    await expect(check()).rejects.toThrow('need at least two voters, and the cluster has 1');
    for (const name of ['b', 'c', 'd']) await join(name);
    await check();
  });

  it('must have etcd', async () => {
    const obstacle = () => manager.app.get(Voters).obstacle(transactor.reader);
    for (const report of reporters.slice(1)) await report(false);
    await expect.poll(obstacle).toContain('etcd is missing on b, c, d: apt install etcd-server');
    for (const report of reporters.slice(1, 3)) await report(true);
    await expect.poll(obstacle).toBeNull();
  });

  it('are chosen when the first role is published, not by a preview', async () => {
    const role: RoleDefinition = {
      id: ulid(),
      groupId: ulid(),
      name: 'mail',
      addresses: [],
      services: [],
      isPreloaded: false,
      priority: 1,
      minimumHoldSeconds: 0,
      stableSeconds: 0,
      kind: 'identity',
      fallback: 'manual',
      candidates: machines
        .slice(0, 2)
        .map(({ id }, index) => ({ machineId: id, rank: index === 0 ? 'regular' : 'standby' })),
    };
    roles = [role];
    await transactor.run((tx) => manager.app.get(MachineStatePublisher).preview(tx));
    expect(await manager.app.get(Voters).read(transactor.reader)).toEqual([]);
    await publish();
    await expect.poll(() => told.size).toBe(4);
    expect([voterNames(), told.get('d')]).toEqual(['a b c', undefined]);
    expect(told.get('c')?.founders.flatMap(({ addresses }) => addresses)).toEqual([
      '10.77.0.11',
      '10.77.0.12',
      '10.77.0.13',
    ]);
    expect(await publish()).toEqual([]);
  });

  it('get keys that the database stores only encrypted', async () => {
    const { certificatePem = '', keyPem = '' } = told.get('a')?.tls ?? {};
    expect(new X509Certificate(certificatePem).checkPrivateKey(createPrivateKey(keyPem))).toBe(true);
    for (const table of ['arbiter', 'machine_state', 'command']) {
      const rows = JSON.stringify(await manager.query(`SELECT * FROM ${table}`));
      expect(rows).not.toContain('PRIVATE KEY');
    }
  });

  it('may found the arbiter only until it has answered once', async () => {
    timer = setInterval(() => {
      for (const report of reporters) report().catch(() => undefined);
    }, 500);
    await expect.poll(() => told.get('c')?.founders).toEqual([]);
  });

  it('give no seat to a witness whose etcd is too old to join', async () => {
    const witnessId = machines[3]?.id ?? '';
    etcdVersions.set('d', '3.4.23');
    await expect.poll(() => manager.app.get(ObservationStore).getLatest(witnessId)?.report.etcdVersion).toBe('3.4.23');
    const admin = await manager.logIn();
    expect((await admin.patch(`/nodes/${witnessId}`, { spec: { roles: ['witness'] } })).status).toBeLessThan(300);
    await publish();
    const voters = await manager.app.get(Voters).read(transactor.reader);
    expect(voters.map(({ name }) => name).sort()).toEqual(['a', 'b', 'c']);
    expect((await admin.get('/redundancy')).body).toMatchObject({
      status: { etcdClusterVersion: '3.5', voters: voters.map(({ name }) => ({ name, etcdVersion: '3.5.16' })) },
    });
  });

  it('give up a seat to the witness once its etcd has been upgraded', async () => {
    etcdVersions.delete('d');
    await expect.poll(() => [voterNames(), told.get('c')]).toEqual(['a b d', undefined]);
    expect(told.get('a')?.generation).toBeGreaterThan(1);
  });

  it('get a new certificate when theirs is due', async () => {
    clearInterval(timer);
    const now = vi.spyOn(manager.app.get(Clock), 'now').mockReturnValue(new Date(Date.now() + 600 * 86_400_000));
    const changed = await transactor
      .run((tx) => manager.app.get(MachineStatePublisher).preview(tx))
      .finally(() => now.mockRestore());
    const tls = changed.find(({ name }) => name === 'a')?.after.sections?.arbiter?.tls;
    expect(tls?.caPem).toBe(told.get('a')?.tls.caPem);
    expect(tls?.certificatePem).not.toBe(told.get('a')?.tls.certificatePem);
  });

  it('refuse every certificate of a former voter once its node is removed, and no other', async () => {
    expect(told.get('a')?.revocations?.count).toBe(0);
    const [admin, id] = [await manager.logIn(), machines[2]?.id];
    const removal = await admin.delete(`/nodes/${id}?force=true&confirm=c`, { 'if-match': '*' });
    expect((await cluster.ended(removal)).state).toBe('succeeded');
    await expect.poll(() => removedNodes.get('a'), { timeout: 30_000 }).toEqual([id]);
    const list = new (await loadX509()).X509Crl(told.get('a')?.revocations?.listPem ?? '');
    expect(list.entries.map(({ serialNumber }) => serialNumber).sort()).toEqual([...(serials.get('c') ?? [])].sort());
    expect(list.entries).not.toEqual([]);
  });

  it('are removed with the last role', async () => {
    roles = [];
    await publish();
    await expect.poll(() => [...told.values()].filter(Boolean)).toEqual([]);
    expect(await manager.query('SELECT * FROM arbiter')).toEqual([]);
  });
});

import { writeFile } from 'node:fs/promises';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import supertest from 'supertest';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Schemas } from '#libs/api-client';
import { run } from '../../../apps/cli/src/run.js';
import { faultsIn } from '../../../apps/manager/src/monitoring/metrics/testing/read-exposition.js';
import { newId } from '../../../apps/manager/src/platform/common/new-id.js';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { CopyWatch } from '../../../apps/manager/src/redundancy/groups/copy-watch.js';
import { insertSwitch, virtualIpsRoleId } from '../../../apps/manager/src/redundancy/model/switches.js';
import { RoleSwitchView } from '../../../apps/manager/src/redundancy/model/role-records.dto.js';
import { RoleAlarmWatch } from '../../../apps/manager/src/redundancy/roles/watch/alarm-watch.js';
import { type ApiClient, problemOf } from '../harness/api-client.js';
import { TestCluster } from '../harness/cluster.js';
import { eventually } from '../harness/eventually.js';
import type { TestManager } from '../harness/manager.js';
import { queueTls } from '../harness/queue-tls.js';
import type { Stores } from '../harness/stores.js';
import { KeepingNode, PatientArbiter } from './keeping-node.js';

type Role = Schemas['WriterRoleView'];
type Operation = Schemas['OperationView'];

const LONG_AGO = `'"2020-01-01T00:00:00.000Z"'`;

let cluster: TestCluster;
let stores: Stores;
let manager: TestManager;
let admin: ApiClient;
let regular: KeepingNode;
let standby: KeepingNode;
let witness: KeepingNode;
let path: string;
const arbiter = new PatientArbiter();

const redundancy = (line: string, isGood = true): Promise<string> => cli(`redundancy ${line}`, isGood);

/** Runs a command and returns its output. */
async function cli(line: string, isGood = true): Promise<string> {
  let printed = '';
  const print = (text: string): void => void (printed += text);
  const status = await run(line.split(' '), {
    environment: {
      DIRECTORATE_URL: `http://127.0.0.1:${(manager.server.address() as AddressInfo).port}`,
      DIRECTORATE_TOKEN: admin.token ?? '',
      DIRECTORATE_CLI_CONFIG: join(stores.dir, 'cli.yaml'),
    },
    streams: { out: print, err: print },
    prompt: {
      isInteractive: false,
      secret: () => Promise.resolve('board secret'),
      confirm: () => Promise.resolve(false),
    },
    sleep: async (ms) => sleep(ms),
  });
  expect(status === 0, `${line}: ${printed}`).toBe(isGood);
  return printed;
}

const itemsOf = async <T>(list: string): Promise<T[]> => ((await admin.get(list)).body as { items: T[] }).items;
const role = async (): Promise<Role> => (await admin.get(path)).body as Role;
const until = (what: string, isTrue: () => boolean | Promise<boolean>): Promise<number> =>
  eventually(what, 45_000, async () => (await isTrue()) || sleep(150, false));
const settledOn = (name: string): Promise<number> =>
  until(`the role on ${name}`, async () => {
    const { holder, state, move, candidates } = await role();
    return holder?.name === name && state === 'active' && move === null && candidates.every(({ isReady }) => isReady);
  });
const told = () => standby.state?.sections?.writerRoles;

async function order(verb: string): Promise<string> {
  const answer = await admin.post(`${path}/${verb}`, {});
  expect(answer.status, JSON.stringify(answer.body)).toBe(202);
  await until('the order to arrive', () => told()?.roles[0]?.handover?.toMachineId === standby.machine.id);
  return (answer.body as { operation: Operation }).operation.id;
}

async function endOf(id: string): Promise<Operation> {
  const read = async (): Promise<Operation> => (await admin.get(`/operations/${id}`)).body as Operation;
  await until('the end of the operation', async () => (await read()).state !== 'running');
  return read();
}

/** An alarm is raised only when its cause is seen for the second time. */
async function alarms(): Promise<string[]> {
  const watch = manager.app.get(RoleAlarmWatch, { strict: false });
  // Stop the timer, whose runs would overlap with these.
  await watch.onApplicationShutdown();
  await watch.work();
  await watch.work();
  const sql = `SELECT code FROM alarm WHERE cleared_at IS NULL AND code ~ '^(role|standby|virtual-ip)-' ORDER BY code`;
  return (await manager.query<{ code: string }>(sql)).map(({ code }) => code);
}

/** Stores failovers of virtual IPs that happened so many minutes ago. The gap of each repeats its age. */
async function reportMoves(routerId: number, ages: readonly number[]): Promise<void> {
  for (const age of ages) {
    const report = Object.assign(new RoleSwitchView(), {
      id: newId(new Date()),
      roleId: virtualIpsRoleId(routerId),
      roleName: '192.0.2.80',
      kind: 'virtual-ips',
      cause: 'failure',
      orderedBy: null,
      epoch: 0,
      at: new Date(Date.now() - age * 60_000).toISOString(),
      gapMs: age,
    });
    await manager.app.get(Transactor, { strict: false }).run((tx) => insertSwitch(tx, report));
  }
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  ({ stores, manager, admin } = cluster);
  regular = await KeepingNode.join(manager, stores, arbiter, 1);
  standby = await KeepingNode.join(manager, stores, arbiter, 2);
  await cluster.setUp();
});
afterAll(async () => {
  await Promise.all([regular, standby, witness].map((node) => node.leave()));
  await cluster.stop();
});

describe('writer roles', () => {
  it('are not available before the first role exists', async () => {
    expect(await redundancy('status')).toMatch(/Not available:\n.*No role/);
    expect(told()).toBeUndefined();
    witness = await KeepingNode.join(manager, stores, arbiter, 3);
  });

  it('derive their lease from the outage tolerance, and are sent to their candidates only', async () => {
    expect(await redundancy('update --outage-tolerance 4s', false)).toContain('--outage-tolerance');
    expect(await redundancy('update --outage-tolerance 2m')).toContain('A failover takes 119 s');
    const identities = [{ name: 'mail', nodeId: regular.machine.id, addresses: ['10.77.0.50'] }];
    const spec = { identities, standbyIds: [standby.machine.id], isPreloaded: true };
    const made = await admin.post('/redundancy-groups?insistOnAddresses=true', { name: 'pair', spec });
    expect(made.status, JSON.stringify(made.body)).toBe(202);
    path = `/writer-roles/${(await itemsOf<Role>('/writer-roles'))[0]?.id ?? ''}`;
    await settledOn('node-1');
    await until('protection', async () => (await role()).isProtected);
    expect(told()?.roles).toMatchObject([{ leaseSeconds: 118, candidates: [{ addresses: ['10.77.0.21'] }, {}] }]);
    expect(witness.state?.sections?.writerRoles).toBeUndefined();
    expect(await redundancy('status')).toMatch(/^Available[^]*10\.77\.0\.50 +mail +node-1 +node-2/);
  });

  it('show the effect of a node failure, and prevent an accidental removal of the node', async () => {
    const serve = (name: string, port: number, server: object) =>
      admin.post('/virtual-services?insistOnAddresses=true', {
        name,
        createAddress: true,
        spec: { protocol: 'tcp', address: '192.0.2.80', port },
        realServers: [{ spec: server }],
      });
    expect((await serve('by-alias', 25, { address: '10.77.0.50' })).status).toBe(202);
    expect((await serve('by-node', 80, { nodeId: regular.machine.id })).status).toBe(202);
    const death = await redundancy('what-if node-1');
    expect(death).toMatch(/by-node +lost[^]*mail +moves +node-2[^]*Voters +degraded/);
    expect(death).not.toContain('by-alias');
    const removal = await admin.delete(`/nodes/${standby.machine.id}`);
    expect(problemOf(removal).detail).toMatch(/mail loses a standby.*lack a voter/);
  });

  it('show what each node holds, and the failure of every node in one table', async () => {
    expect(await cli('nodes list')).toMatch(/node-1 .* voter, mail .*\nnode-2 .* voter +\d/);
    expect(await redundancy('status')).toMatch(/mail +writer-role +protected +node-1 +node-2/);
    expect(await redundancy('what-if')).toMatch(
      /node-1 +yes +by-node +mail +Voters\nnode-2 +no +- +- +Voters, mail\nnode-3 +no/,
    );
  });

  it('name the holder in the dry run of its removal', async () => {
    expect(await cli('nodes remove node-1 --dry-run', false)).toContain(
      'mail loses its holder and moves to another node',
    );
  });

  it('keep the majority through a round of maintenance, unless the admin confirms', async () => {
    const pathOf = ({ machine }: KeepingNode): string => `/nodes/${machine.id}/maintenance`;
    const readiness = async (node: KeepingNode): Promise<Schemas['ReadinessView']> =>
      ((await admin.get(pathOf(node))).body as Schemas['MaintenanceView']).readiness;
    expect(await cli('maintenance start node-1 --dry-run')).toContain('mail: node-2 takes over.');

    const answers = await Promise.all([standby, witness].map((node) => admin.post(pathOf(node), {})));
    expect(answers.map(({ status }) => status).sort()).toEqual([202, 409]);
    const [first, second] = answers[0]?.status === 202 ? [standby, witness] : [witness, standby];
    const name = second === witness ? 'node-3' : 'node-2';
    expect(await readiness(first)).toMatchObject({ stage: 'safe' });
    for (const line of [`maintenance start ${name}`, `nodes update ${name} --maintenance on`]) {
      expect(await cli(line, false)).toMatch(/no majority.*is in maintenance[^]*--confirm node-/);
    }

    expect(await cli(`maintenance start ${name} --confirm ${name}`)).toContain('loses the majority of the voters');
    expect(await readiness(second)).toMatchObject({ stage: 'never' });
    await admin.delete(pathOf(first));
    expect(await readiness(second)).toMatchObject({ stage: 'safe' });
    await admin.delete(pathOf(second));
  });

  it('are handed over after a pre-check, with a failover report and without an alarm', async () => {
    expect(await redundancy('handover mail node-3', false)).toContain('may hold mail: node-1, node-2');
    expect(await redundancy('handover mail --dry-run')).toMatch(/not measured yet[^]*hand mail over to node-2/);
    expect((await role()).move).toBeNull();
    await redundancy('handover mail --wait');
    expect(await role()).toMatchObject({ holder: { name: 'node-2' }, move: null, expectedGapMs: 120 });
    expect(await redundancy('history mail')).toMatch(/node-1 +node-2 +handover +admin +120/);
    await settledOn('node-2');
    expect(await alarms()).toEqual([]);
  });

  it('move to the node of a lock, and stay there', async () => {
    await redundancy('lock mail node-1 --for 1h --reason migration');
    await settledOn('node-1');
    expect(await redundancy('roles mail')).toMatch(/admin has locked mail to node-1 until .* migration/);
    expect(await redundancy('handover mail', false)).toContain('has locked');
    expect(await redundancy('what-if node-1')).toMatch(/mail +lost[^]*by-alias +lost/);
    expect(await redundancy('unlock mail --dry-run')).toContain('unlock mail');
  });

  it('are armed and unlocked again when the time is over', async () => {
    expect(await redundancy('disable --for 25h --reason firmware', false)).toContain('--for must be 1 to 1440 minutes');
    await redundancy('disable --for 30m --reason firmware --wait');
    expect(told()?.disabledUntil).toEqual(expect.any(String));
    expect(await redundancy('status')).toMatch(/admin has disabled failover until .* firmware/);
    expect(await redundancy('enable --dry-run')).toContain('resume taking over roles');
    await manager.query(`UPDATE redundancy_settings SET disabled = jsonb_set(disabled, '{until}', ${LONG_AGO})`);
    await manager.query(`UPDATE writer_role_order SET lock = jsonb_set(lock, '{until}', ${LONG_AGO})`);
    standby.trouble = 'its disk is full';
    await until('both to end', () => told()?.disabledUntil === null && told()?.roles[0]?.lock === null);
    expect(await itemsOf('/events?type=redundancy-changed')).toHaveLength(2);
  });

  it('report a broken standby, and are not handed over to it', async () => {
    await until('the trouble', async () => !(await role()).isProtected);
    expect(await alarms()).toEqual(['standby-unready']);
    expect(await redundancy('drill mail', false)).toContain('node-2 cannot serve mail: its disk is full');
    standby.trouble = null;
    await settledOn('node-1');
  });

  it('withdraw a handover order that no node carries out', async () => {
    [regular.isStuck, standby.isStuck] = [true, true];
    const id = await order('drill');
    expect(await redundancy('handover mail', false)).toContain('already moving to node-2');
    await manager.query(`UPDATE writer_role_order SET move = jsonb_set(move, '{orderedAt}', ${LONG_AGO})`);
    standby.trouble = 'its disk is full';
    expect((await endOf(id)).error?.message).toContain('node-2 did not take mail over within 5 min');
    await until('the withdrawal', () => told()?.roles[0]?.handover === null);
    // Otherwise the standby would still look ready below, and its report of the trouble could reach the next test.
    await until('the trouble', async () => (await role()).candidates.some(({ isReady }) => !isReady));
    standby.trouble = null;
    await settledOn('node-1');
    expect(await alarms()).toEqual(['role-drill']);
  });

  it('are drilled with a handover and return, even when the manager changes during the drill', async () => {
    const id = await order('drill');
    await manager.stop();
    [regular.isStuck, standby.isStuck, standby.clientWait] = [false, false, 'Warm up'];
    await cluster.startNextManager();
    ({ manager, admin } = cluster);
    await until('the first half', async () => (await role()).holder?.name === 'node-2');
    // The role returns only when its clients have been served.
    await sleep(3000);
    expect(await role()).toMatchObject({ holder: { name: 'node-2' }, state: 'active' });
    standby.clientWait = null;
    const { state, steps } = await endOf(id);
    expect((await role()).lastDrill?.gapMs).toBeGreaterThan(3000);
    expect(await redundancy('history mail --steps')).toMatch(/mail +\d{4,} +Warm up/);
    expect([state, steps.at(-1)?.detail]).toEqual([
      'succeeded',
      expect.stringMatching(/^node-1 holds the role .* 120 ms/),
    ]);
    const switches = await itemsOf<Schemas['RoleSwitchView']>('/redundancy/switches');
    expect(switches.map(({ to, cause, isDrill }) => `${to.name} ${isDrill ? 'drill' : cause}`)).toEqual([
      'node-1 drill',
      'node-2 drill',
      'node-1 lock',
      'node-2 handover',
      'node-1 start',
    ]);
    await settledOn('node-1');
    expect(await alarms()).toEqual([]);
  });

  it('are not protected by a standby that is too small', async () => {
    const size = { processors: 8, memoryBytes: 1, memoryFreeBytes: 1, diskBytes: 1, diskFreeBytes: 1, links: [] };
    [regular.resources, standby.resources] = [size, { ...size, processors: 2 }];
    await until('the lack', async () => /^Not available:\n.*node-2 only 2/.test(await redundancy('status')));
    standby.resources = size;
  });

  it('leave a node in maintenance, which is not safe to reboot until they have left', async () => {
    const maintenance = `/nodes/${regular.machine.id}/maintenance`;
    const readiness = async (): Promise<string> => JSON.stringify((await admin.get(maintenance)).body);
    regular.isStuck = true;
    await admin.post(maintenance, {});
    expect(await readiness()).toContain('The node still holds mail');
    regular.isStuck = false;
    await settledOn('node-2');
    await until('the report', async () => !(await readiness()).includes('still holds'));
    await admin.delete(maintenance);
    await until(
      'the end',
      () => regular.state?.sections?.writerRoles?.roles[0]?.candidates[0]?.isInMaintenance !== true,
    );
    await redundancy('handover mail --wait');
    await settledOn('node-1');
  });

  it('show the copies of their data, copy on request, and raise an alarm while a copy fails', async () => {
    const groups = (line: string, isGood = true): Promise<string> => cli(`redundancy-groups ${line}`, isGood);
    const untilStates = (states: string): Promise<number> =>
      until(states, async () => {
        const [group] = await itemsOf<Schemas['RedundancyGroupView']>('/redundancy-groups');
        return group?.status.identities[0]?.copies?.map(({ state }) => state).join() === states;
      });
    const copyAlarms = async (): Promise<string[]> => {
      const watch = manager.app.get(CopyWatch, { strict: false });
      await watch.work();
      await watch.work();
      const sql = `SELECT message FROM alarm WHERE cleared_at IS NULL AND code = 'standby-data'`;
      return (await manager.query<{ message: string }>(sql)).map(({ message }) => message);
    };
    const accept = 'accept-data pair mail node-2 --lose-changes';
    await groups('set-identity pair mail --directories spool --wait');
    await until('the section', () =>
      [regular, standby].every(({ state }) => state?.sections?.identityData !== undefined),
    );
    regular.reportCopy({ state: 'source' });
    const copy = standby.reportCopy({ ageSeconds: 754 });
    await untilStates('source,current');
    expect(await groups('show pair')).toMatch(/node-2 +current +754/);
    expect(
      (
        await supertest(manager.server)
          .get('/metrics')
          .auth(admin.token ?? '', { type: 'bearer' })
      ).text,
    ).toContain('directorate_standby_copy_age_seconds{role="mail",node="node-2"} 754');
    expect(await groups(accept, false)).toContain('needs no confirmation');
    standby.onCommand = ({ type }) => (type === 'identity-data.sync' ? { result: { ...copy, ageSeconds: 2 } } : {});
    expect(await groups('sync pair mail')).toMatch(/node-1 +source.*\nnode-2 +current +2s/);
    expect(await copyAlarms()).toEqual([]);

    const message = 'The disk is full.';
    standby.onCommand = () => ({ outcome: 'failed', error: { code: 'command-failed', message } });
    expect(await groups('sync pair mail', false)).toContain(`node-2: ${message}`);
    standby.onCommand = () => ({});
    standby.reportCopy({ state: 'outdated', failure: message });
    await untilStates('source,outdated');
    expect(await copyAlarms()).toEqual([`The data of mail could not be copied to node-2: ${message}`]);
    expect(await groups('accept-data pair mail node-2', false)).toContain('add --lose-changes');
    expect(await groups('accept-data pair mail node-3 --lose-changes', false)).toContain('cannot hold');
    await groups(accept);
    expect(await manager.query(`SELECT machine_id FROM command WHERE type = 'identity-data.accept'`)).toEqual([
      { machine_id: standby.machine.id },
    ]);
    expect(await manager.query(`SELECT 1 FROM audit_entry WHERE action = 'redundancy.accept-data'`)).toHaveLength(1);
    expect(await groups('set-identity pair mail --node node-3', false)).toContain('has its newest data on node-1');

    await groups('set-identity pair mail --directories none --wait');
    for (const node of [regular, standby]) node.more = {};
    await until('the section to go', () => standby.state?.sections?.identityData === undefined);
    expect(await copyAlarms()).toEqual([]);
  });

  it('raise one alarm when the regular node is lost', async () => {
    regular.isStuck = true;
    standby.aloneBy = 'fence';
    await regular.elector.stop();
    await until('the certificate', async () => (await itemsOf('/events?type=role-switched')).length === 8);
    expect(await itemsOf('/redundancy/switches?limit=2')).toMatchObject([
      { cause: 'failure', orderedBy: null, decidedBy: 'fence', confirmedBy: null },
      { decidedBy: 'voters' },
    ]);
    expect(await redundancy('history mail')).toMatch(/failure.* fence/);
    expect(await alarms()).toEqual(['role-on-standby']);
  });

  it('show the failover in the health and in the metrics', async () => {
    await expect.poll(() => cli('health')).toMatch(/redundancy +degraded +mail runs on node-2, but is not protected/);
    const { text } = await supertest(manager.server).get('/metrics').set('authorization', `Bearer ${admin.token}`);
    expect(faultsIn(text)).toEqual([]);
    expect(text.split('\n')).toEqual(
      expect.arrayContaining([
        'directorate_role_holder{role="mail",node="node-1"} 0',
        'directorate_role_holder{role="mail",node="node-2"} 1',
        'directorate_role_protected{role="mail",kind="identity"} 0',
        'directorate_role_failovers_total{role="mail",cause="failure"} 1',
        'directorate_voter_majority 1',
        'directorate_health_part_state{part="redundancy",state="degraded"} 1',
      ]),
    );
  });

  it('list their history by the time of the move, whenever the reports arrived', async () => {
    const ages = [40, 20, 50, 30];
    await reportMoves(7, ages);
    const listed: (number | null)[] = [];
    for (let cursor: string | null = ''; cursor !== null;) {
      const answer = await admin.get(`/redundancy/switches?limit=3&roleId=${virtualIpsRoleId(7)}${cursor}`);
      const { items, page } = answer.body as { items: Schemas['RoleSwitchView'][]; page: { next: string | null } };
      listed.push(...items.map(({ gapMs }) => gapMs));
      cursor = page.next === null ? null : `&cursor=${page.next}`;
    }
    expect(listed).toEqual([20, 30, 40, 50]);
  });

  it('raise an alarm while a virtual IP keeps moving', async () => {
    await reportMoves(8, [1, 2, 3, 16]);
    expect(await alarms()).not.toContain('virtual-ip-flapping');
    await reportMoves(8, [4]);
    expect(await alarms()).toContain('virtual-ip-flapping');
    const forget = (ages: string): Promise<unknown> =>
      manager.query(
        `DELETE FROM writer_role_switch WHERE role_id LIKE '%VRRP8' AND certificate->>'gapMs' IN (${ages})`,
      );
    await forget("'2', '3', '4'");
    expect(await alarms()).toContain('virtual-ip-flapping');
    await forget("'1'");
    expect(await alarms()).not.toContain('virtual-ip-flapping');
    await manager.query(`DELETE FROM writer_role_switch WHERE role_id LIKE '%VRRP%'`);
  });

  it('accept the hour of their drill in everyday notation', async () => {
    await redundancy('update --drill Sun,03:00');
    expect(await redundancy('status')).toMatch(/tolerance: 120 s[^]*sunday, 3:00 UTC/);
    await redundancy('update --drill none');
    expect(await redundancy('status')).toContain('Weekly drill: none');
  });

  it('keep their settings in documents and revisions, except for disabling and fence devices', async () => {
    const file = join(stores.dir, 'redundancy.yaml');
    await writeFile(file, (await cli('export --kinds redundancy')).replace('120', '90'));
    await cli(`apply -f ${file} --yes`);
    await redundancy('disable --for 1h --reason cables');
    await redundancy('set-fence node-1 --host 192.0.2.101 --user-name fence');
    expect(await redundancy('set-fence node-2 --host 192.0.2.101 --user-name fence', false)).toContain(
      'is already the fence device of node-1',
    );
    expect(await redundancy('status')).toContain('tolerance: 90 s');
    expect((await admin.post('/revisions/0/restore?confirmBlastRadius=true', {})).status).toBe(202);
    expect(await redundancy('status')).toMatch(/tolerance: 5 s[^]*node-1 +redfish +192.0.2.101/);
    expect((await admin.get('/redundancy')).body).toMatchObject({ status: { disabled: { reason: 'cables' } } });
    await redundancy('remove-fence node-1');
    expect(await redundancy('test-fence node-1', false)).toContain('no fence device');
  });

  it('sets a tie-breaker only if its risk is accepted', async () => {
    const tieBreaker = { routerAddress: '192.0.2.1', acceptsSplitBrain: false };
    expect(JSON.stringify((await admin.patch('/redundancy', { spec: { tieBreaker } })).body)).toContain('must be true');
    expect(await redundancy('update --tie-breaker 192.0.2.1', false)).toContain('both will write');
    expect(await redundancy('update --tie-breaker 127.0.0.1 --accept-split-brain', false)).toContain('--tie-breaker');
    await redundancy('update --tie-breaker 192.0.2.1 --accept-split-brain');
    expect(await cli('export --kinds redundancy')).toContain('routerAddress: 192.0.2.1');
    await redundancy('update --tie-breaker none');
    expect(await cli('export --kinds redundancy')).toContain('tieBreaker: null');
  });

  it('gives an outlet of a power strip to only one node', async () => {
    const strip = '--kind apc --host 192.0.2.110 --target';
    await redundancy(`set-fence node-1 ${strip} 1+2`);
    expect(await redundancy(`set-fence node-2 ${strip} 2+3 --port 161`, false)).toContain(
      'already the fence device of node-1',
    );
    expect(await redundancy(`set-fence node-2 ${strip} all`, false)).toContain('number of an outlet');
    await redundancy(`set-fence node-2 ${strip} 3+4`);
  });
});

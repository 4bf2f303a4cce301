import { RESPONDER } from '../../support/agent.js';
import type { ApiAnswer } from '../../support/api.js';
import { WRITER_ROLES } from '../../support/covered.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../../support/machines.js';
import { eventually, expect, expectEqual } from '../../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../../support/scenario.js';
import { LIMIT_MS, PAIR_IP, PairCluster, type Side, TOLERANCE_SECONDS } from './pair-cluster.js';
import { smsOneBind } from './sms-one-bind.js';

const command = ({ roles }: PairCluster, { api }: Side, member: ScenarioMember): Promise<ApiAnswer> =>
  api.call('POST', '/commands', {
    nodeId: roles.nodeId(member),
    type: 'service.control',
    payload: { service: RESPONDER, action: 'stop' },
  });

const answers = async (cluster: PairCluster, path: string): Promise<number> =>
  (await eventually('an answer at the quorum IP', LIMIT_MS, () => cluster.browse(path), 500)).ms;

const managerPreflight: Scenario<PairCluster> = {
  name: 'manager-preflight',
  about: 'a manager pair that cannot work is refused, and a dry run changes nothing',
  needsFreshCluster: true,
  async run(cluster) {
    const [{ api, member }, second] = cluster.sides;
    const [a, b, witness] = [member, second.member, cluster.witness].map((one) => cluster.roles.nodeId(one));
    const attempt = (spec: object): Promise<ApiAnswer> =>
      api.change('PUT', '/manager-pair?dryRun=true', {
        spec: { primaryNodeId: a, secondaryNodeId: b, quorumIp: PAIR_IP, ...spec },
      });
    const refusals = {
      'a different node': { secondaryNodeId: a },
      'No manager is set up': { secondaryNodeId: witness },
      'does not run on second': { primaryNodeId: b, secondaryNodeId: a },
      'the current manager': { quorumIp: MANAGER.quorumIp },
      'in no network': { quorumIp: '10.86.9.9' },
    };
    for (const [words, spec] of Object.entries(refusals)) {
      const { status, body } = await attempt(spec);
      expect(status >= 400 && JSON.stringify(body).includes(words), `wanted "${words}", saw ${JSON.stringify(body)}`);
    }
    const { status, body } = await attempt({});
    expect(status === 200, JSON.stringify(body));
    expectEqual((await api.get('/manager-pair'))['spec'], null, 'the pair after a dry run');
  },
};

const managerFailover: Scenario<PairCluster> = {
  name: 'manager-failover',
  about: "the manager's machine dies: logins and commands continue at the quorum IP, and it takes the role back",
  async run(cluster, measure) {
    const { roles, witness } = cluster;
    const [active, standby] = await cluster.paired();
    measure('the pair is protected');
    await eventually("both releases, and the standby's link to the panel", LIMIT_MS, async () => {
      const { members } = await cluster.until(active, 'protected');
      const url = `https://${standby.member.ipv4}:${MANAGER.apiPort}/`;
      const page = await roles.run(CLIENT, 'curl', '-sk', '--noproxy', '*', '-m', '20', url);
      return (
        page.includes(`href="https://${PAIR_IP}:`) &&
        members.every(({ version }) => page.includes(`release ${version}.`))
      );
    });
    const logIn = { cookie: true, userName: 'admin', password: roles.stack.adminPassword };
    await cluster.browse('/sessions', '--json', JSON.stringify(logIn));
    await roles.agent(witness).kill();
    const waiting = await command(cluster, active, witness);
    expectEqual(waiting.status, 202, 'a command for a node whose agent is down');
    await cluster.powerOff(active);
    const ms = await answers(cluster, '/sessions/current');
    measure(`the same session is answered after ${ms} ms (outage tolerance ${TOLERANCE_SECONDS} s)`);
    await roles.agent(witness).start();
    standby.api.useToken(await standby.stack.issueToken('after-the-takeover'));
    await standby.api.finish(waiting);
    measure('the command that the dead manager had accepted was carried out');
    await cluster.until(standby, 'unprotected');

    await cluster.powerOn(active);
    const { roleId } = await cluster.until(standby, 'protected');
    measure(await cluster.cli(PAIR_IP, 'manager-pair', 'status'));
    const handover = await standby.api.call('POST', `/writer-roles/${roleId ?? ''}/handover`, {});
    await active.api.finish(handover, LIMIT_MS);
    await cluster.browse('/sessions/current');
    await active.api.finish(await command(cluster, active, witness));
    await cluster.until(active, 'protected');
  },
};

const databaseRewind: Scenario<PairCluster> = {
  name: 'database-rewind',
  about:
    'beside a frozen agent the database runs on: it confirms nothing, and its late write is kept before the rewind',
  async run(cluster) {
    const [loser, winner] = await cluster.paired();
    const agent = cluster.roles.agent(loser.member);
    await agent.signal('SIGSTOP');
    await cluster.until(winner, 'unprotected');
    await winner.api.finish(await command(cluster, winner, cluster.witness));
    const isConfirmed = cluster.sql(loser, 'CREATE TABLE too_late ()').then(
      () => true,
      () => false,
    );
    const waits = `SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query LIKE 'CREATE%'`;
    await eventually('the late write to wait', LIMIT_MS, async () => (await cluster.sql(loser, waits)).trim() === '1');
    await agent.signal('SIGCONT');
    expect(!(await isConfirmed), 'the former primary confirmed a write');
    const { members } = await cluster.until(winner, 'protected');
    const [kept = ''] = members.find(({ name }) => name === loser.member.name)?.keptCopies ?? [];
    expect((await cluster.roles.run(loser.member, 'pg_restore', '-l', kept)).includes('too_late'), `${kept} lacks it`);
    expectEqual(
      (await cluster.sql(loser, `SELECT to_regclass('too_late')`)).trim(),
      '',
      'the late write after the rewind',
    );
  },
};

const managerRemoval: Scenario<PairCluster> = {
  name: 'manager-removal',
  about: 'the pair is changed and removed: the manager goes on at the quorum IP, and the other one stays out',
  async run(cluster) {
    const [active, standby] = await cluster.paired();
    await cluster.cli(PAIR_IP, 'manager-pair', 'update', '--primary', active.member.name, '--stable-seconds', '7');
    const { spec } = await active.api.get<{ spec: Record<string, unknown> }>('/manager-pair');
    expectEqual([spec['primaryNodeId'], spec['stableSeconds']], [cluster.roles.nodeId(active.member), 7], 'the change');
    await cluster.cli(PAIR_IP, 'manager-pair', 'remove');
    await cluster.until(active, 'standalone');
    await answers(cluster, '/sessions/oidc');
    await active.api.finish(await command(cluster, active, standby.member));
    await eventually('the other database to stop', LIMIT_MS, () =>
      cluster.sql(standby, 'SELECT').then(
        () => false,
        () => true,
      ),
    );
    expectEqual((await standby.api.call('GET', '/manager-pair')).status, 503, 'the other manager');
    const { body } = await active.api.change('DELETE', `/nodes/${cluster.roles.nodeId(active.member)}`);
    expectEqual(JSON.stringify(body).includes('the manager loses its database'), true, 'a refusal to remove its node');
  },
};

const loneManager: Scenario<PairCluster> = {
  name: 'lone-manager',
  about: 'manager and witness die together: a command on the standby gets it going',
  spoilsCluster: true,
  async run(cluster) {
    const [active, survivor] = await cluster.paired();
    const agent = cluster.roles.agent(survivor.member);
    const tell = async (...flags: string[]): Promise<string> => {
      const terms = { env: agent.environment, timeoutMs: LIMIT_MS };
      const { stdout, stderr } = await agent.machine.exec(agent.argv('manage-alone', ...flags), terms);
      return stdout + stderr;
    };
    expect((await tell('--other-is-off')).includes('is not off'), 'it was not refused beside a living partner');
    await cluster.roles.powerOff(cluster.witness);
    await cluster.powerOff(active);
    const said = await tell('--other-is-off');
    expect(said.includes('The pair has ended'), said);
    await cluster.until(survivor, 'standalone');
    await answers(cluster, '/sessions/oidc');
    await cluster.roles.powerOn(cluster.witness);
    await survivor.api.finish(await command(cluster, survivor, cluster.witness));
  },
};

export const managerPair: Suite<PairCluster> = {
  name: 'manager-pair',
  file: 'test/scenarios/redundancy/manager-pair/pair-suite.ts',
  covers: [...WRITER_ROLES, 'apps/manager/src/platform/lease', 'apps/manager/src/platform/database', 'libs/config'],
  scenarios: [managerPreflight, managerFailover, databaseRewind, managerRemoval, loneManager, smsOneBind],
  up: (place) => PairCluster.up(place),
  traces: ({ roles }) => roles.traces(),
  down: (cluster) => cluster.down(),
};

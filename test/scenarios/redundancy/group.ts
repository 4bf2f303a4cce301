import { join } from 'node:path';
import type { Watched } from '../programs/watcher.js';
import { RESPONDER, RESPONDER_PORT } from '../support/agent.js';
import { CLIENT, member, type ScenarioMember } from '../support/machines.js';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  sleep,
  waitUnlessEqual,
} from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import type { RoleCluster } from './role-cluster.js';

/** The regulars. Each has an identity with the same name, and MAIL's identity has the higher priority. */
export const MAIL = member('mail', 31, 'app-server', 'host');
export const WEB = member('web', 32, 'app-server', 'host');
export const STANDBY = member('standby', 33, 'standby', 'host');
export const WITNESS = member('witness', 34, 'witness', 'host');
export const MEMBERS = [MAIL, WEB, STANDBY, WITNESS];

/**
 * The outage tolerance. It is higher than the product's default, which a busy host that runs all these programs may not
 * meet.
 */
export const TOLERANCE_SECONDS = Number(process.env['DIRECTORATE_OUTAGE_TOLERANCE'] ?? 10);
export const PATIENCE_MS = 90_000;
/** What `Group.servers` returns for an identity that no machine serves. */
export const NOBODY = ['nobody', 'nobody'];

interface RoleView {
  readonly id: string;
  readonly name: string;
  readonly state: string;
  readonly epoch: number;
  readonly holder: { readonly name: string } | null;
  readonly candidates: readonly { readonly isReady: boolean }[];
  readonly dampedUntil: string | null;
}

interface SwitchView {
  readonly epoch: number;
  readonly cause: string;
  readonly gapMs: number | null;
}

/**
 * Returns the alias addresses of a regular's identity. The client sends to the `canary` address by Ethernet broadcast,
 * so every machine with an open gate answers.
 */
export function aliasesOf(regular: ScenarioMember): Record<'ipv4' | 'ipv6' | 'canary', string> {
  const number = MEMBERS.indexOf(regular);
  return { ipv4: `10.86.0.20${number}`, ipv6: `fd86::20${number}`, canary: `10.86.0.21${number}` };
}

/** Two regulars and one standby, as the API and a client see them. */
export class Group {
  private constructor(
    readonly cluster: RoleCluster,
    private readonly path: string,
    private readonly measure: Measure,
  ) {}

  static async up(cluster: RoleCluster, settings: object, measure: Measure, regulars = [MAIL, WEB]): Promise<Group> {
    const identities = regulars.map((regular, priority) => ({
      name: regular.name,
      nodeId: cluster.nodeId(regular),
      priority,
      addresses: Object.values(aliasesOf(regular)),
      services: [RESPONDER],
    }));
    const spec = { identities, standbyIds: [cluster.nodeId(STANDBY)], ...settings };
    const answer = await cluster.api.call('POST', '/redundancy-groups', { name: 'office', spec });
    const { warning } = await cluster.api.finish(answer);
    const group = new Group(cluster, `/redundancy-groups/${(answer.body['object'] as { id: string }).id}`, measure);
    // On a slow host, the voters may need longer to start than an operation waits.
    if (warning !== null) measure(`the first clients of the identities are not checked, because: ${warning}`);
    for (const regular of warning === null ? regulars : [])
      expectEqual(await group.servers(regular), [regular.name, regular.name], 'the first clients of a new identity');
    return group;
  }

  /** Finds the group `office` that a scenario has created itself. */
  static async find(cluster: RoleCluster, measure: Measure): Promise<Group> {
    const found = await cluster.api.byName<{ id: string; name: string }>('/redundancy-groups', 'office');
    expect(found !== null, 'there is no group office');
    return new Group(cluster, `/redundancy-groups/${found.id}`, measure);
  }

  async down(): Promise<void> {
    await this.cluster.api.finish(await this.cluster.api.change('DELETE', this.path));
    await this.untilRemoved();
  }

  async untilRemoved(): Promise<void> {
    const { cluster } = this;
    for (const one of MEMBERS) {
      await eventually(`${one.name} to have no gate, alias, service or etcd`, PATIENCE_MS, async () => {
        const left = await cluster.run(one, 'sh', '-ec', 'nft list tables; ip -o addr; ss -Hltn');
        return !/directorate_gate|10\.86\.0\.2\d\d\/|fd86::2\d\d|:8080|:7482/.test(left);
      });
    }
  }

  async change(spec: object): Promise<void> {
    await this.cluster.api.finish(await this.cluster.api.change('PATCH', this.path, { spec }));
  }

  async role(regular: ScenarioMember): Promise<RoleView> {
    const { items } = await this.cluster.api.get<{ items: RoleView[] }>('/writer-roles');
    const role = items.find(({ name }) => name === regular.name);
    if (role === undefined) throw new Error(`there is no role ${regular.name}`);
    return role;
  }

  async handOver(regular: ScenarioMember, to: ScenarioMember): Promise<void> {
    const { api } = this.cluster;
    const { id } = await this.role(regular);
    await api.finish(await api.call('POST', `/writer-roles/${id}/handover`, { nodeId: this.cluster.nodeId(to) }));
  }

  /** Returns the names of the machines that answer HTTP at the identity's IPv4 and IPv6 alias addresses. */
  async servers(regular: ScenarioMember): Promise<string[]> {
    const { ipv4, ipv6 } = aliasesOf(regular);
    const asked = [ipv4, `[${ipv6}]`].map((host) =>
      this.cluster
        .machine(CLIENT)
        .exec(['curl', '-sg', '--noproxy', '*', '-m', '2', `http://${host}:${RESPONDER_PORT}/`]),
    );
    return (await Promise.all(asked)).map(({ stdout }) => stdout.trim() || 'nobody');
  }

  async untilAt(regular: ScenarioMember, { name }: ScenarioMember): Promise<void> {
    await until(`the identity ${regular.name} to be on ${name}`, async () => {
      const { state, holder } = await this.role(regular);
      waitUnlessEqual([state, holder?.name], ['active', name], 'the API');
      waitUnlessEqual(await this.servers(regular), [name, name], 'the client');
    });
  }

  /** Waits until every candidate is ready, every voter votes, and all nodes receive each other's heartbeats. */
  async untilWhole({ withHeartbeats = true, voterCount = 3 } = {}): Promise<void> {
    await until('the group to be whole', async () => {
      const { voters, heartbeats } = await this.status();
      waitUnlessEqual(
        voters.map(({ reason }) => reason),
        Array.from({ length: voterCount }, () => null),
        'troubles of the voters',
      );
      waitUnlessEqual(
        heartbeats.filter(({ verdict }) => withHeartbeats && verdict !== 'well'),
        [],
        'heartbeats',
      );
      waitUnlessEqual(
        (await this.role(MAIL)).candidates.filter(({ isReady }) => !isReady),
        [],
        'not ready',
      );
    });
  }

  async status(): Promise<{ voters: { reason: string | null }[]; heartbeats: { verdict: string }[] }> {
    return (await this.cluster.api.get<{ status: Awaited<ReturnType<Group['status']>> }>('/redundancy')).status;
  }

  /**
   * Checks that the identity moves to the machine `to` exactly once, never answers from two machines, and gets a
   * failover report. Returns the length of the outage.
   */
  async moves(what: string, regular: ScenarioMember, to: ScenarioMember, cause: () => Promise<void>): Promise<number> {
    const { gapMs, sources } = await watch(this.cluster, regular, async () => {
      await cause();
      await this.untilAt(regular, to);
    });
    expectEqual(sources.slice(1), [to.ipv4], `${what}: who answered after the former holder`);
    const { id, epoch } = await this.role(regular);
    const { value } = await eventually('the certificate', PATIENCE_MS, async () => {
      const { items } = await this.cluster.api.get<{ items: SwitchView[] }>(`/redundancy/switches?roleId=${id}`);
      return items.find((one) => one.epoch === epoch);
    });
    this.measure(`${what}: the client waited ${gapMs} ms; certificate: ${value.cause}, ${value.gapMs ?? '–'} ms`);
    return gapMs;
  }

  /** Checks that the identity stays where it is for longer than a failover would take. Returns the longest pause. */
  async stays(what: string, regular: ScenarioMember, cause: () => Promise<void>): Promise<number> {
    const before = await this.role(regular);
    const { gapMs, sources } = await watch(this.cluster, regular, async () => {
      await cause();
      await sleep(TOLERANCE_SECONDS * 1000);
    });
    expectEqual(sources.slice(1), [], `${what}: who answered besides the holder`);
    expectEqual((await this.role(regular)).epoch, before.epoch, `${what}: the epoch`);
    expectEqual(await this.servers(regular), [before.holder?.name, before.holder?.name], what);
    this.measure(`${what}: nothing moved; the client waited ${gapMs} ms`);
    return gapMs;
  }
}

/** Watches an identity from the client during an action. Fails if two machines answer the same request. */
export async function watch(
  cluster: RoleCluster,
  regular: ScenarioMember,
  during: () => Promise<void>,
): Promise<Watched> {
  const { ipv4, canary } = aliasesOf(regular);
  await cluster.run(CLIENT, 'ip', 'neigh', 'replace', canary, 'lladdr', 'ff:ff:ff:ff:ff:ff', 'dev', 'eth0');
  const lines: string[] = [];
  const program = join(cluster.place.projectDir, 'dist/test/scenarios/programs/watcher.js');
  const argv = [process.execPath, program, String(RESPONDER_PORT), ipv4, canary];
  const watcher = await cluster.machine(CLIENT).spawn(argv, { onLine: (line) => lines.push(line) });
  try {
    await eventually('alias and canary to answer', PATIENCE_MS, () => Promise.resolve(lines.length === 2));
    await during();
    await sleep(500);
  } finally {
    await watcher.kill();
    await watcher.exited;
  }
  const { value } = await eventually('what the client saw', PATIENCE_MS, () => Promise.resolve(lines[2]));
  const [alias, everybody] = JSON.parse(value) as [Watched, Watched];
  expectEqual(everybody.doubles, 0, 'questions that two machines answered');
  return alias;
}

/** Polls until none of the `waitUnless` conditions asks to wait. */
export async function until(what: string, checks: () => Promise<void>): Promise<void> {
  await eventually(what, PATIENCE_MS, () => checks().then(() => true), 700);
}

/**
 * Defines a scenario that gets a new group with these settings, with each identity on its regular. The group is removed
 * afterwards.
 */
export function groupScenario(
  { settings, ...title }: { readonly name: string; readonly about: string; readonly settings: object },
  story: (group: Group, cluster: RoleCluster) => Promise<void>,
): Scenario<RoleCluster> {
  return {
    ...title,
    run: async (cluster, measure) => {
      const spec = { outageToleranceSeconds: TOLERANCE_SECONDS };
      const answer = await cluster.api.change('PATCH', '/redundancy', { spec });
      expect(answer.status < 300, `the outage tolerance: ${JSON.stringify(answer.body)}`);
      const group = await Group.up(cluster, settings, measure);
      for (const regular of [MAIL, WEB]) await group.untilAt(regular, regular);
      await group.untilWhole();
      await story(group, cluster);
      await group.down();
    },
  };
}

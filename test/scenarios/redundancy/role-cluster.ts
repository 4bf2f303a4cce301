import { join } from 'node:path';
import { LabCluster, prepareCluster, type PreparedCluster } from '../../../lab/src/cluster/cluster.js';
import { resetNetwork } from '../../../lab/src/host/power.js';
import { ownTapName } from '../../../lab/src/host/ip-batch.js';
import { PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import { type MachineSpec, mustRun } from '../../../lab/src/index.js';
import { describeAgent } from '../support/agent.js';
import { makeCliArgv } from '../../shared/clients/cli.js';
import { toShellArgv } from '../../shared/guides.js';
import { planCluster, startOrTakeDown } from '../support/cluster-plan.js';
import type { ClusterPlace } from '../support/cluster.js';
import { OutOfTime } from '../../../lab/src/checks/failures.js';
import { CLIENT, MANAGER, type ScenarioMember } from '../support/machines.js';

/**
 * The networks, in the order of a machine's cards: the clients' network, and a network that only the members are on.
 */
const PATHS = ['lan', 'heartbeat'] as const;
export type Path = (typeof PATHS)[number];

const CURL_TIMED_OUT = 28;

export interface RoleClusterPlan {
  /** The name of the lab. Clusters with different names can run at the same time. */
  readonly name: string;
  /** The members. A member with the manager's name runs its agent on the manager's machine. */
  readonly members: readonly ScenarioMember[];
  /** The members that join the cluster only when `join` is called. */
  readonly latecomers?: readonly ScenarioMember[];
  /** Returns the changes to a machine's default settings. */
  readonly shape?: (usual: MachineSpec) => Partial<MachineSpec>;
}

export const heartbeatAddress = ({ ipv4 }: { readonly ipv4: string }): string => ipv4.replace('10.86.0.', '10.86.1.');

function machinesOf(members: readonly ScenarioMember[]): MachineSpec[] {
  return [MANAGER, CLIENT, ...members.filter(({ name }) => name !== MANAGER.name)].map((one) => ({
    name: one.name,
    placement: 'host',
    addresses: [`${one.ipv4}/24`, `${one.ipv6}/64`, ...(one === MANAGER ? [`${MANAGER.quorumIp}/24`] : [])],
    ...('defaultRouteVia' in one && { defaultRouteVia: one.defaultRouteVia }),
    extraNics: one === CLIENT ? [] : [{ segment: 'heartbeat', addresses: [`${heartbeatAddress(one)}/24`] }],
  }));
}

/**
 * A cluster with a manager, a client, and members that each have two cables which can be cut. It has no directors, so
 * it needs no guest.
 */
export class RoleCluster extends LabCluster {
  #token = '';

  private constructor(
    prepared: PreparedCluster,
    readonly place: ClusterPlace,
    private readonly plan: RoleClusterPlan,
  ) {
    super(prepared);
  }

  static async up(outer: ClusterPlace, plan: RoleClusterPlan): Promise<RoleCluster> {
    const place = { ...outer, stateDir: join(outer.stateDir, plan.name) };
    // Avoid the lab's shared directory. A guest keeps what it writes to this directory in memory, which is much faster.
    const machinesDir = join(place.stateDir, 'machines');
    const machines = machinesOf(plan.members).map((usual) => ({ ...usual, ...plan.shape?.(usual) }));
    const prepared = await prepareCluster({
      ...planCluster(outer, { name: plan.name, machines }),
      stateDir: place.stateDir,
      managers: [{ name: MANAGER.name, addresses: [MANAGER.ipv4, MANAGER.quorumIp, heartbeatAddress(MANAGER)] }],
      members: plan.members.map((member) =>
        describeAgent(member, { ...place, machinesDir }, [heartbeatAddress(member)]),
      ),
      latecomers: plan.latecomers?.map(({ name }) => name) ?? [],
      machinesDir,
    });
    const cluster = new RoleCluster(prepared, place, plan);
    const logIn = async (): Promise<void> => {
      cluster.#token = await cluster.stack.issueToken('scenarios');
      cluster.api.useToken(cluster.#token);
    };
    await startOrTakeDown(cluster, place, () => cluster.start({ logIn }));
    return cluster;
  }

  /** Runs a program on a machine, and returns its output. The program must succeed. */
  async run(machine: { readonly name: string }, ...argv: string[]): Promise<string> {
    const { exitCode, stdout, stderr } = await this.machine(machine).exec(argv);
    const message = `${argv.join(' ')} on ${machine.name}: ${stderr}`;
    if (argv[0] === 'curl' && exitCode === CURL_TIMED_OUT) throw new OutOfTime(message);
    if (exitCode !== 0) throw new Error(message);
    return stdout;
  }

  /** The command that runs `directorate` on the client's machine, against the manager at this address. */
  cliArgv(address: string, token = this.#token): string[] {
    return makeCliArgv(this.place.projectDir, { address, token, caFile: this.stack.caFile });
  }

  /** Runs shell commands on the client's machine, where `directorate` is logged in. They must succeed. */
  runLine(line: string): Promise<string> {
    return mustRun(this.machine(CLIENT), toShellArgv(line, this.cliArgv(MANAGER.quorumIp)), { timeoutMs: PATIENCE_MS });
  }

  /** Cuts a member's cables at the switch, so that its links stay up and the machine notices nothing. */
  async cut(member: ScenarioMember, paths: readonly Path[] = PATHS): Promise<void> {
    await Promise.all(paths.map((path) => this.#setPort(member, PATHS.indexOf(path), 'nomaster')));
  }

  async reconnect(member: ScenarioMember): Promise<void> {
    await Promise.all(PATHS.map((_, card) => this.#setPort(member, card, 'master', `br${card}`)));
  }

  /** Cuts all paths between only these two machines, until the first is powered on again. */
  async separate(one: ScenarioMember, other: ScenarioMember): Promise<void> {
    const drops = (side: string): string =>
      `ip ${side} { ${other.ipv4}, ${heartbeatAddress(other)} } drop; ip6 ${side} ${other.ipv6} drop;`;
    const chain = (hook: string, side: string): string =>
      `chain ${hook} { type filter hook ${hook} priority 0; ${drops(side)} };`;
    await this.run(one, 'nft', `table inet apart { ${chain('input', 'saddr')} ${chain('output', 'daddr')} }`);
  }

  async powerOff(member: ScenarioMember): Promise<void> {
    await this.cut(member);
    await this.machine(member).killAll();
  }

  async powerOn(member: ScenarioMember): Promise<void> {
    await resetNetwork(this.machine(member));
    await this.reconnect(member);
    await this.agent(member).start();
  }

  async traces(): Promise<string> {
    const roles = await this.api.get('/writer-roles').catch(String);
    return `the roles: ${JSON.stringify(roles)}\nthe logs are in ${this.place.stateDir}`;
  }

  async #setPort(member: ScenarioMember, card: number, ...setting: string[]): Promise<void> {
    const index = machinesOf(this.plan.members).findIndex(({ name }) => name === member.name);
    const port = member.placement === 'own-guest' ? ownTapName(index, card) : `m${index}n${card}`;
    await this.run(CLIENT, 'ip', '-n', `${this.plan.name}-switch`, 'link', 'set', port, ...setting);
  }
}

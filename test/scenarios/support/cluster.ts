import { join } from 'node:path';
import { LabCluster, prepareCluster, type PreparedCluster } from '../../../lab/src/cluster/cluster.js';
import type { LabMachine, MachineSpec } from '../../../lab/src/index.js';
import { describeAgent, RESPONDER } from './agent.js';
import { makeCliArgv } from '../../shared/clients/cli.js';
import { planCluster, type ScenarioPlace, startOrTakeDown } from './cluster-plan.js';
import { CLIENT, DIRECTOR, labMachines, MANAGER, NODES, SPARE, type ScenarioMember } from './machines.js';
import { eventually, expect } from '../../../lab/src/checks/expect.js';

export interface ClusterPlace extends ScenarioPlace {
  /** Further machines on the segment, without agents. */
  readonly machines?: readonly MachineSpec[];
  /** A smaller cluster: the name of its lab, and its members. */
  readonly only?: { readonly name: string; readonly members: readonly ScenarioMember[] };
  /** If true, no machine has an IPv6 address, and the guest's kernel cannot even open an IPv6 socket. */
  readonly isIpv4Only?: boolean;
  /** If true, the manager and the agents run, but the scenario must set the cluster up and add the nodes. */
  readonly isBlank?: boolean;
}

const KERNEL_WITHOUT_IPV6 = { kernel: 'guest', guestKernelArguments: ['ipv6.disable=1'] } as const;

interface Session {
  readonly token: string;
}

/**
 * A whole cluster in the lab, with real agents and real packets. It has a manager, a director, three nodes, a client
 * and a spare machine.
 */
export class ScenarioCluster extends LabCluster {
  #token = '';

  private constructor(
    prepared: PreparedCluster,
    private readonly place: ClusterPlace,
  ) {
    super(prepared);
  }

  static async up(place: ClusterPlace): Promise<ScenarioCluster> {
    const members = place.only?.members ?? [DIRECTOR, ...NODES, SPARE];
    const machinesDir = join(place.stateDir, 'lab', 'machines');
    const { isIpv4Only = false } = place;
    const keepUsable = <T extends { readonly addresses: readonly string[] }>(one: T): T =>
      isIpv4Only ? { ...one, addresses: one.addresses.filter((address) => !address.includes(':')) } : one;
    const machines = labMachines(place.machines, place.only?.members).map(keepUsable);
    const prepared = await prepareCluster({
      ...planCluster(place, { name: place.only?.name ?? 'dscn', machines, ...(isIpv4Only && KERNEL_WITHOUT_IPV6) }),
      managers: [keepUsable({ name: MANAGER.name, addresses: [MANAGER.ipv4, MANAGER.ipv6, MANAGER.quorumIp] })],
      members: members.map((member) => keepUsable(describeAgent(member, { ...place, machinesDir }))),
      latecomers: members.includes(SPARE) ? [SPARE.name] : [],
      ...(place.isBlank === true && { quorumIp: null, latecomers: members.map(({ name }) => name) }),
      machinesDir,
    });
    const cluster = new ScenarioCluster(prepared, place);
    await startOrTakeDown(cluster, place, async () => {
      await cluster.start({ logIn: () => cluster.#logIn() });
      const servers = members.filter((member) => cluster.hasJoined(member) && member.roles.includes('app-server'));
      await Promise.all(servers.map((member) => cluster.#startResponder(member)));
    });
    return cluster;
  }

  /** The password that replaces the admin's one-time password. */
  get adminPassword(): string {
    return `${this.stack.adminPassword ?? ''}-replaced`;
  }

  get client(): LabMachine {
    return this.lab.machine(CLIENT.name);
  }

  get director(): LabMachine {
    return this.lab.machine(DIRECTOR.name);
  }

  /** The command that runs `directorate` on the client's machine. */
  get cliArgv(): string[] {
    return makeCliArgv(this.place.projectDir, {
      address: MANAGER.quorumIp,
      token: this.#token,
      caFile: this.stack.caFile,
    });
  }

  get hostContract(): string {
    return join(this.place.projectDir, 'dist/test/contract/host-contract.js');
  }

  program(
    name: 'client' | 'holder' | 'responder' | 'message-centre' | 'prober' | 'examiner' | 'sms-provider' | 'sms-sender',
  ): string {
    return join(this.place.projectDir, `dist/test/scenarios/programs/${name}.js`);
  }

  /**
   * Starts the agent on a machine and joins the machine to the cluster. Does nothing if the machine is already a
   * member.
   */
  async enlist(member: ScenarioMember): Promise<void> {
    if (this.hasJoined(member)) return;
    await this.addAgent(describeAgent(member, { ...this.place, machinesDir: this.prepared.machinesDir }));
    await this.agent(member).untilReady();
    await this.join(member);
  }

  /** Runs ipvsadm on the director, and returns its output. */
  async ipvsadm(...args: string[]): Promise<string> {
    const answer = await this.director.exec(['ipvsadm', ...args]);
    if (answer.exitCode !== 0) throw new Error(`ipvsadm ${args.join(' ')}: ${answer.stderr}`);
    return answer.stdout;
  }

  async untilTable(what: string, limitMs: number, matches: (table: string) => boolean): Promise<number> {
    const { ms } = await eventually(what, limitMs, async () => matches(await this.ipvsadm('-Sn')), 150);
    return ms;
  }

  /** Returns diagnostics for a failed scenario: the kernel's table and the latest events. */
  async traces(): Promise<string> {
    const events = async (): Promise<string> => {
      const { items } = await this.api.get<{ items: { at: string; message: string }[] }>('/events?limit=20');
      return items.map(({ at, message }) => `${at} ${message}`).join('\n');
    };
    const asked = {
      "the director's table": this.ipvsadm('-Sn'),
      "the manager's log": this.stack.managerLog(),
      'the newest events': events(),
    };
    const told = Object.entries(asked).map(async ([what, text]) => `${what}:\n${(await text.catch(String)).trimEnd()}`);
    return (await Promise.all(told)).join('\n');
  }

  async #startResponder(member: ScenarioMember): Promise<void> {
    const payload = { service: RESPONDER, action: 'start' };
    const body = { nodeId: this.nodeId(member), type: 'service.control', payload };
    await this.api.finish(await this.api.call('POST', '/commands', body));
  }

  /** Logs in as a person would: first replaces the one-time password, and then creates a token. */
  async #logIn(): Promise<void> {
    const currentPassword = this.stack.adminPassword ?? '';
    const credentials = { username: 'admin', password: currentPassword };
    const session = await this.api.call<Session & { scopes: readonly string[] }>('POST', '/sessions', credentials);
    expect(session.status === 201, `log in: ${session.status} ${JSON.stringify(session.body)}`);
    this.api.useToken(session.body.token);
    const newPassword = this.adminPassword;
    const changed = await this.api.call('POST', '/users/me/password', { currentPassword, newPassword });
    expect(changed.status === 200, `change the password: ${changed.status} ${JSON.stringify(changed.body)}`);
    const expiresAt = new Date(Date.now() + 86_400_000).toISOString();
    const body = { name: 'scenarios', spec: { scopes: session.body.scopes, expiresAt } };
    const token = await this.api.call<{ secret: string }>('POST', '/tokens', body);
    expect(token.status === 201, `make a token: ${token.status} ${JSON.stringify(token.body)}`);
    this.#token = token.body.secret;
    this.api.useToken(this.#token);
  }
}

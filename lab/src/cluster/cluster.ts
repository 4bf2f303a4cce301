import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { DomainError } from '#libs/errors';
import { Lab } from '../lab.js';
import { cleanUpLeftovers } from '../run/teardown.js';
import type { LabMachine, LabOptions } from '../types.js';
import { type AgentSpec, LabAgent } from './agent.js';
import { ClusterApi, type ClusterApiOptions } from './api.js';
import type { ManagerStack } from './manager-stack.js';
import { Managers, type ManagersOptions } from './managers.js';
import type { Note } from './until.js';
import type { Step } from './step.js';

export interface ClusterPlan extends Omit<ManagersOptions, 'lab' | 'clusterDir'> {
  readonly name: string;
  /** Null leaves the cluster without its setup. All members must then be latecomers. */
  readonly quorumIp: string | null;
  readonly lab: Omit<LabOptions, 'stateDir' | 'signal'>;
  readonly members: readonly AgentSpec[];
  /** The names of members whose agents are started, but which join the cluster only when `join` is called. */
  readonly latecomers?: readonly string[];
  /**
   * The directory that contains one subdirectory per member. The default is `lab/machines`, which machines in a guest
   * share with the host.
   */
  readonly machinesDir?: string;
  /** Runs the node test before each join, and shows its result. */
  readonly testsNodes?: boolean;
  readonly step: Step;
  readonly createFailure?: ClusterApiOptions['createFailure'];
}

/** The machines of a cluster, on which nothing runs yet. */
export interface PreparedCluster {
  readonly plan: ClusterPlan;
  readonly lab: Lab;
  readonly managers: Managers;
  readonly clusterDir: string;
  readonly machinesDir: string;
}

export interface StartHooks {
  /** Called with the admin's one-time password at the first start, as soon as the password exists. */
  readonly onAdminPassword?: (password: string) => Promise<void>;
  /** Called once the managers are running. The function must give `api` a token. */
  readonly logIn: () => Promise<void>;
}

interface Named {
  readonly name: string;
}
interface KnownNode extends Named {
  readonly id: string;
  readonly status: { readonly membership: string };
}

/**
 * Brings the lab up. The layout of the state directory must not change, because the demos of earlier releases left
 * directories with this layout.
 */
export async function prepareCluster(plan: ClusterPlan): Promise<PreparedCluster> {
  const [labDir, clusterDir] = [join(plan.stateDir, 'lab'), join(plan.stateDir, 'cluster')];
  const machinesDir = plan.machinesDir ?? join(labDir, 'machines');
  if (!plan.isDurable) {
    // This call throws if the lab is still in use, so it must come before any files are deleted.
    await cleanUpLeftovers(labDir);
    for (const dir of [clusterDir, machinesDir]) await rm(dir, { recursive: true, force: true });
  }
  await mkdir(clusterDir, { recursive: true, mode: 0o755 });
  const lab = await Lab.up({ ...plan.lab, stateDir: labDir, ...(plan.signal && { signal: plan.signal }) });
  try {
    return { plan, lab, clusterDir, machinesDir, managers: await Managers.create({ ...plan, lab, clusterDir }) };
  } catch (error) {
    await lab.down();
    throw error;
  }
}

/** Real managers and agents in the lab, joined through the public API. The demo, the scenarios and the benches use it. */
export class LabCluster {
  readonly lab: Lab;
  readonly managers: Managers;
  /** The API of the active manager. */
  readonly api: ClusterApi;
  readonly #agents = new Map<string, LabAgent>();
  readonly #nodeIds = new Map<string, string>();

  constructor(protected readonly prepared: PreparedCluster) {
    const { signal, createFailure } = prepared.plan;
    this.lab = prepared.lab;
    this.managers = prepared.managers;
    this.api = new ClusterApi(() => `unix:${this.managers.inCharge.stack.httpSocket}`, { signal, createFailure });
  }

  /** The processes of the manager that created the cluster. */
  get stack(): ManagerStack {
    return this.managers.sides[0].stack;
  }

  machine({ name }: Named): LabMachine {
    return this.lab.machine(name);
  }

  agent({ name }: Named): LabAgent {
    const agent = this.#agents.get(name);
    if (agent === undefined) throw new TypeError(`${name} has no agent`);
    return agent;
  }

  hasJoined({ name }: Named): boolean {
    return this.#nodeIds.has(name);
  }

  nodeId({ name }: Named): string {
    const nodeId = this.#nodeIds.get(name);
    if (nodeId === undefined) throw new TypeError(`${name} is not a member`);
    return nodeId;
  }

  /**
   * Starts agents and managers, sets the cluster up and joins the members. Work that an earlier start has done is not
   * repeated.
   */
  async start({ onAdminPassword, logIn }: StartHooks): Promise<void> {
    const { step, members } = this.prepared.plan;
    await step('Start the agents', () => Promise.all(members.map((member) => this.addAgent(member))));
    await this.managers.start(step, onAdminPassword);
    await logIn();
    await step('Set up the cluster', () => this.#setUp());
    await this.#joinMembers();
  }

  /** Launches the agent of a machine, and does not wait for it. */
  async addAgent(spec: AgentSpec): Promise<void> {
    const { plan, machinesDir } = this.prepared;
    const agent = new LabAgent(spec, this.machine(spec), { ...plan, dir: join(machinesDir, spec.name) });
    this.#agents.set(spec.name, agent);
    await agent.prepare();
    await this.launchAgent(spec);
  }

  async launchAgent(member: Named): Promise<void> {
    await this.agent(member).launch(await this.managers.prepareAgent(member.name));
  }

  /** Gives the machine's key to the manager, as a person would by copying it. Returns the id of the node. */
  async join(member: Named, joinKey?: string, note?: Note): Promise<string> {
    const agent = this.agent(member);
    const { name, roles } = agent.spec;
    const key = joinKey ?? (await agent.joinKey());
    await this.api.run('POST', '/nodes', { body: { joinKey: key, name, roles, acceptWarnings: true }, note });
    const node = await this.api.byName<KnownNode>('/nodes', name);
    if (node === null) throw new DomainError('not-found', `${name} has joined, but is not among the nodes.`);
    this.#nodeIds.set(name, node.id);
    return node.id;
  }

  /** Stops all agents. Their services keep running, as they do during an agent upgrade. */
  async stopAgents(signal?: NodeJS.Signals): Promise<void> {
    await Promise.allSettled([...this.#agents.values()].map((agent) => agent.stop(signal)));
  }

  /** Takes everything down at once. A durable cluster should stop its parts in order first. */
  async down(): Promise<void> {
    await this.stopAgents('SIGKILL');
    await this.managers.stop().catch(() => undefined);
    await this.lab.down();
  }

  async #setUp(): Promise<void> {
    const { name, quorumIp } = this.prepared.plan;
    if (quorumIp === null) return;
    const { body, etag } = await this.api.send<{ status: { setUpAt: string | null } }>('GET', '/cluster');
    if (body.status.setUpAt !== null) return;
    await this.api.run('PUT', '/cluster', {
      body: { name, spec: { quorumIp, topology: 'one-nic' } },
      etag: etag ?? '*',
    });
  }

  async #joinMembers(): Promise<void> {
    const { step, members, latecomers = [] } = this.prepared.plan;
    const { items } = await this.api.get<{ readonly items: readonly KnownNode[] }>('/nodes?limit=500');
    // An interrupted start may have left a node half joined. Repeating the request completes the join.
    for (const { id, name, status } of items) if (status.membership !== 'joining') this.#nodeIds.set(name, id);
    const joining = members.filter((member) => !this.hasJoined(member) && !latecomers.includes(member.name));
    if (joining.length > 0) {
      await step(`Join ${joining.map(({ name }) => name).join(', ')}`, (note) =>
        Promise.all(joining.map((member) => this.#joinWhenReady(member, note))),
      );
    }
    for (const name of latecomers) await this.agent({ name }).untilReady();
  }

  async #joinWhenReady(member: AgentSpec, noteOfStep: Note): Promise<void> {
    const note: Note = (text) => noteOfStep(`${member.name}: ${text}`);
    const agent = this.agent(member);
    await agent.untilReady(note);
    note('creating a join key');
    const joinKey = await agent.joinKey();
    const test =
      this.prepared.plan.testsNodes === true
        ? await this.api.run('POST', '/node-tests', { body: { joinKey, roles: member.roles }, note })
        : null;
    await this.join(member, joinKey, note);
    noteOfStep(`${member.name} is a member${describeTest(test?.result)}`);
  }
}

/** Summarises the result of a node test, for example " (14 checks passed, 2 warned)". */
function describeTest(result: unknown): string {
  const checks =
    (result as { readonly checks?: readonly { readonly result: string }[] } | null | undefined)?.checks ?? [];
  const count = (wanted: string): number => checks.filter((check) => check.result === wanted).length;
  const warned = count('warn') === 0 ? '' : `, ${count('warn')} warned`;
  return checks.length === 0 ? '' : ` (${count('pass')} checks passed${warned})`;
}

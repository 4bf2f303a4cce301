import { readFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { ClusterApi } from '../../../lab/src/cluster/api.js';
import { LocalPrograms, mustRun, Runner } from '../../../lab/src/index.js';
import type { Grounds } from '../../../lab/src/install/grounds.js';
import { type Base, Machine } from '../../../lab/src/install/machine.js';
import { INSTALL_STATE, PROJECT } from '../../../lab/src/install/wishes.js';
import { eventually, waitUnless } from '../../../lab/src/checks/expect.js';
import { SERVER_WITH_TWO_CARDS } from './direct-cable.js';
import { ROLE_ADDRESSES, SERVERS, WITNESS } from './layout.js';

/** Holds the machines' disks, the credentials and the logs. */
export const CLUSTER_DIRECTORY = join(INSTALL_STATE, 'whole-cluster');
export const TOKEN_FILE = join(CLUSTER_DIRECTORY, 'token');
export const CA_FILE = join(CLUSTER_DIRECTORY, 'ca.pem');
/** How long the cluster may take to recover. It is long enough for a slow host, so a cluster that misses it needs a person. */
export const RECOVERY_MS = 600_000;
export const CLI_PROGRAM = join(PROJECT, 'dist/bundle/cli.mjs');
const API_TIMEOUT_MS = 45_000;

/** Runs programs on the switch, outside the cluster. */
export const outside = new Runner(new LocalPrograms());

/** Tries again until the attempt does not throw. */
export async function until<T>(what: string, attempt: () => Promise<T>): Promise<T> {
  return (await eventually(what, RECOVERY_MS, async () => ({ result: await attempt() }), 3000)).value.result;
}

export const baseOf = ({ base }: Grounds): Base => ({ ...base, work: CLUSTER_DIRECTORY });

export class WholeCluster {
  readonly directory = CLUSTER_DIRECTORY;
  readonly api: ClusterApi;
  /** The quorum IP. It is the first server's own address until the managers are paired. */
  managerAddress: string = ROLE_ADDRESSES.manager;
  /** The admin of a cluster with an earlier release has the command line of that release. */
  cliProgram = CLI_PROGRAM;
  private readonly token = readFileSync(TOKEN_FILE, 'utf8');

  constructor(
    readonly grounds: Grounds,
    readonly servers: readonly [Machine, Machine],
    readonly witness: Machine,
  ) {
    this.api = new ClusterApi(() => this.url, { caPem: readFileSync(CA_FILE, 'utf8'), answerLimitMs: API_TIMEOUT_MS });
    this.api.useToken(this.token);
  }

  /** Boots the disks of the last run. */
  static async resume(grounds: Grounds): Promise<WholeCluster> {
    const [first, second] = SERVERS;
    const base = baseOf(grounds);
    const [witness, ...servers] = await Promise.all([
      Machine.reopen(WITNESS.name, WITNESS.address, base),
      Machine.reopen(first.name, first.address, base, SERVER_WITH_TWO_CARDS),
      Machine.reopen(second.name, second.address, base, SERVER_WITH_TWO_CARDS),
    ]);
    return new WholeCluster(grounds, servers, witness);
  }

  get machines(): readonly Machine[] {
    return [...this.servers, this.witness];
  }

  private get url(): string {
    return `https://${this.managerAddress}:7443`;
  }

  /** Runs a `directorate` command as an admin would from a workstation, and returns its output. */
  cli(words: string | readonly string[], stdin = ''): Promise<string> {
    const env = { DIRECTORATE_URL: this.url, DIRECTORATE_TOKEN: this.token, DIRECTORATE_CA_FILE: CA_FILE };
    const args = typeof words === 'string' ? words.split(' ') : words;
    return mustRun(outside, [process.execPath, this.cliProgram, ...args], {
      env,
      stdin,
      timeoutMs: 3 * RECOVERY_MS,
    });
  }

  async readRoles(): Promise<readonly Schemas['WriterRoleView'][]> {
    return (await this.api.get<{ items: Schemas['WriterRoleView'][] }>('/writer-roles')).items;
  }

  async findHolder(roleName: string): Promise<Machine> {
    const role = (await this.readRoles()).find(({ name }) => name === roleName);
    const holder = this.servers.find(({ name }) => name === role?.holder?.name);
    if (holder === undefined) throw new Error(`No server holds ${roleName}.`);
    return holder;
  }

  otherServer(server: Machine): Machine {
    const [first, second] = this.servers;
    return server === first ? second : first;
  }

  async holdsVirtualIp(server: Machine): Promise<boolean> {
    const { groups } = await this.api.get<Schemas['FailoverView']>('/failover');
    return groups.some(({ directors }) => directors.some(({ name, isCarrier }) => isCarrier && name === server.name));
  }

  /** Waits until the cluster reports that everything works and that every writer role could fail over. */
  async untilProtected(): Promise<void> {
    const isProtected = async (): Promise<boolean> => {
      const health = await this.api.get<Schemas['HealthView']>('/health');
      waitUnless(health.state === 'up', `health is ${health.state}: ${health.reason}`);
      return (await this.readRoles()).every((role) => role.isProtected);
    };
    await eventually('the cluster to be protected', RECOVERY_MS, isProtected, 2000);
  }

  /** Copies the journal of every machine that responds into the cluster's directory. */
  async saveJournals(): Promise<void> {
    const save = async (machine: Machine): Promise<void> => {
      const journal = await machine.run('journalctl --no-pager --lines 3000 -o short-precise', { timeoutMs: 60_000 });
      await writeFile(join(this.directory, `${machine.name}.journal`), journal);
    };
    await Promise.allSettled(this.machines.map(save));
  }
}

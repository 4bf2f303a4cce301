import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import type { MachineRole } from '#libs/domain';
import { LabCluster, prepareCluster } from '../../lab/src/cluster/cluster.js';
import type { ManagerMachine } from '../../lab/src/cluster/managers.js';
import { resetNetwork, unplug } from '../../lab/src/host/power.js';
import { type ExecOptions, type ExecResult, mustRun } from '../../lab/src/index.js';
import { bindFolder, giveOwnFolders } from '../../lab/src/machines/own-folders.js';
import { eventually } from '../../lab/src/checks/expect.js';
import { CERTIFICATE, createCertificate, introduceOutside, OUTSIDE, useResolver } from './outside.js';

/** Where a tour sees its state directory. Every user can enter this path, and it is short enough for sockets. */
export const STATE = '/run/manual';
/** How long a command is repeated while it waits for the nodes. */
export const PATIENCE_MS = 300_000;
const [BIN, HOME] = [join(STATE, 'bin'), join(STATE, 'home')];
const OWN_DIRECTORIES =
  'for d in directorate-db directorate-pair; do mount -t tmpfs -o mode=755,X-mount.mkdir own /run/$d; done';

/** Reads the agent's settings, as its unit and its command do in the package. */
const READ_SETTINGS = 'if [ -f /etc/default/directorate-agent ]; then set -a; . /etc/default/directorate-agent; fi';

type Input = Pick<ExecOptions, 'stdin' | 'env'>;

export interface Layout {
  readonly name: string;
  /** The first three bytes of the hosts' addresses. The managers have 11 and 12, and the host `outside` has 101. */
  readonly network: string;
  /** The hosts with agents, and the roles with which they join. A host without roles is left for a page to add. */
  readonly hosts: Readonly<Record<string, readonly MachineRole[]>>;
  /** The hosts that have a manager. The default is a host `manager`, which has no agent. */
  readonly managers?: readonly [string] | readonly [string, string];
  /** The hosts that run the agent's bundle instead of agent.ts. Only the bundle can start an SMS gateway. */
  readonly bundledAgents?: readonly string[];
  /** True if the hosts send their DNS queries to the host `outside`. */
  readonly hasResolver?: boolean;
}

/** The hosts of a tour: a real manager and real agents in network namespaces that have no route out. */
export class Hosts {
  private constructor(
    readonly cluster: LabCluster,
    private readonly layout: Layout,
    readonly addressOf: (host: string) => string,
  ) {}

  /** The host of the manager that created the cluster. */
  get manager(): string {
    return this.cluster.managers.sides[0].name;
  }

  static async start(layout: Layout): Promise<Hosts> {
    const { name, network, hosts, managers: [first, second] = ['manager'], bundledAgents = [] } = layout;
    const managers = second === undefined ? [first] : [first, second];
    const names = [...new Set([...managers, ...Object.keys(hosts), OUTSIDE])];
    const addressOf = (host: string): string =>
      `${network}.${host === OUTSIDE ? 101 : names.indexOf(host) + (managers.includes(host) ? 11 : 110)}`;
    const describeManager = (host: string): ManagerMachine => ({
      name: host,
      addresses: [addressOf(host)],
      settings: { DIRECTORATE_WEBHOOK_NETWORKS: `${addressOf(OUTSIDE)}/32`, NODE_EXTRA_CA_CERTS: CERTIFICATE },
    });
    const prepared = await prepareCluster({
      name: 'main',
      quorumIp: addressOf(first),
      projectDir: process.cwd(),
      stateDir: STATE,
      isDurable: false,
      lab: {
        name,
        machines: names.map((host) => ({ name: host, placement: 'host', addresses: [`${addressOf(host)}/24`] })),
      },
      managers: second === undefined ? [describeManager(first)] : [describeManager(first), describeManager(second)],
      members: Object.entries(hosts).map(([host, roles]) => ({
        name: host,
        roles,
        addresses: [addressOf(host)],
        services: { postfix: ['/bin/sleep', 'infinity'], asterisk: ['/bin/sleep', 'infinity'] },
        settings: { DIRECTORATE_AGENT_DATABASES_DIR: '/run/directorate-db' },
        ...(bundledAgents.includes(host) ? {} : { program: 'dist/test/manual/agent.js' }),
      })),
      latecomers: Object.keys(hosts).filter((host) => hosts[host]?.length === 0),
      step: (_title, work) => work(() => undefined),
      onEvent: console.log,
    });
    const cluster = new LabCluster(prepared);
    await createCertificate(cluster.lab.machine(OUTSIDE), addressOf(OUTSIDE));
    for (const host of names) {
      await giveOwnFolders(cluster.lab.machine(host));
      await mustRun(cluster.lab.machine(host), ['sh', '-ec', OWN_DIRECTORIES]);
      // SSH ignores $HOME, and must stay out of the real /root.
      await mustRun(cluster.lab.machine(host), ['sed', '-i', `/^root:/s,:/root:,:${HOME}:,`, '/etc/passwd']);
      await introduceOutside(cluster.lab.machine(host), addressOf(OUTSIDE));
      if (layout.hasResolver === true) await useResolver(cluster.lab.machine(host), addressOf(OUTSIDE));
    }
    for (const directory of [BIN, HOME]) await mkdir(directory);
    for (const [program, bundle] of Object.entries({ directorate: 'cli', 'directorate-agent': 'agent' })) {
      const script = `#!/bin/sh\n${bundle === 'agent' ? READ_SETTINGS : ''}\nexec '${process.execPath}' '${process.cwd()}/dist/bundle/${bundle}.mjs' "$@"\n`;
      await writeFile(join(BIN, program), script, { mode: 0o755 });
    }
    const logIn = async (): Promise<void> => {
      const token = await cluster.stack.issueToken('manual');
      cluster.api.useToken(token);
      const settings = { url: `https://${addressOf(first)}:7443`, token, caFile: cluster.stack.caFile };
      await writeFile(join(HOME, 'cli.yaml'), JSON.stringify(settings));
      await writeFile(join(HOME, 'one-time-password'), cluster.stack.adminPassword ?? '');
    };
    await cluster.start({ logIn });
    const manager = cluster.lab.machine(first);
    await mustRun(manager, ['sh', '-ec', 'mount -t tmpfs -o mode=755 own /var/lib; mkdir /var/lib/nginx']);
    await bindFolder(manager, join(cluster.stack.caFile, '../..'), '/var/lib/directorate');
    return new Hosts(cluster, layout, addressOf);
  }

  /** Runs a shell script as root on a host. All hosts share the working directory and the CLI's login. */
  async run(host: string, script: string, { stdin = '', env: more }: Input = {}): Promise<ExecResult> {
    const env = {
      ...(host in this.layout.hosts ? this.cluster.agent({ name: host }).environment : {}),
      ...(await this.cluster.managers.prepareAgent(host)).env,
      PATH: `${BIN}:${dirname(process.execPath)}:/usr/sbin:/usr/bin:/sbin:/bin`,
      HOME,
      DIRECTORATE_CLI_CONFIG: join(HOME, 'cli.yaml'),
      NODE_COMPILE_CACHE: join(STATE, 'compile-cache'),
      ...more,
    };
    const timeoutMs = Number(process.env['DIRECTORATE_MANUAL_TIMEOUT_MS'] ?? 240_000);
    return this.cluster.lab.machine(host).exec(['bash', '-ec', script], { env, cwd: HOME, stdin, timeoutMs });
  }

  /** Like `run`, but returns the output, and throws if the script fails. */
  async mustRun(host: string, script: string, input: Input = {}): Promise<string> {
    const { exitCode, stdout, stderr } = await this.run(host, script, input);
    if (exitCode !== 0) throw new Error(`${script}: exit status ${exitCode}: ${(stdout + stderr).slice(-600)}`);
    return stdout.trim();
  }

  /** Repeats a script until it succeeds. */
  async waitFor(script: string, host = this.manager): Promise<void> {
    await eventually(script, PATIENCE_MS, () => this.mustRun(host, script).then(() => true), 2000);
  }

  async powerOff(name: string): Promise<void> {
    const machine = this.cluster.machine({ name });
    await unplug(machine);
    await this.cluster.managers.stackOn(name)?.kill();
    await machine.killAll();
  }

  /** Boots a host that has no manager. */
  async powerOn(name: string): Promise<void> {
    await resetNetwork(this.cluster.machine({ name }));
    await this.cluster.agent({ name }).start();
  }
}

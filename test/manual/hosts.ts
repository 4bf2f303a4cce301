import { mkdir, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { LabCluster, prepareCluster } from '../../lab/src/cluster/cluster.js';
import { type ExecResult, mustRun } from '../../lab/src/index.js';
import { bindFolder, giveOwnFolders } from '../../lab/src/machines/own-folders.js';
import type { Tour } from './fixture.js';

/** Where a tour sees its state directory. Every user can enter this path, and it is short enough for sockets. */
export const STATE = '/run/manual';
export const MANAGER = 'manager';
const [BIN, HOME] = [join(STATE, 'bin'), join(STATE, 'home')];
const OWN_DIRECTORIES =
  'for d in directorate-db directorate-pair; do mount -t tmpfs -o mode=755,X-mount.mkdir own /run/$d; done';

/** The hosts of a tour: a real manager and real agents in network namespaces that have no route out. */
export class Hosts {
  private constructor(readonly cluster: LabCluster) {}

  static async start({ name, network, hosts }: Tour): Promise<Hosts> {
    const names = [MANAGER, ...Object.keys(hosts)];
    const addressOf = (host: string): string => `${network}.${host === MANAGER ? 11 : 110 + names.indexOf(host)}`;
    const prepared = await prepareCluster({
      name: 'main',
      quorumIp: addressOf(MANAGER),
      projectDir: process.cwd(),
      stateDir: STATE,
      isDurable: false,
      lab: {
        name,
        machines: names.map((host) => ({ name: host, placement: 'host', addresses: [`${addressOf(host)}/24`] })),
      },
      managers: [{ name: MANAGER, addresses: [addressOf(MANAGER)] }],
      members: Object.entries(hosts).map(([host, roles]) => ({
        name: host,
        roles,
        addresses: [addressOf(host)],
        services: { postfix: ['/bin/sleep', 'infinity'], asterisk: ['/bin/sleep', 'infinity'] },
        settings: { DIRECTORATE_AGENT_DATABASES_DIR: '/run/directorate-db' },
        program: 'dist/test/manual/agent.js',
      })),
      latecomers: Object.keys(hosts).filter((host) => hosts[host]?.length === 0),
      step: (_title, work) => work(() => undefined),
      onEvent: console.log,
    });
    const cluster = new LabCluster(prepared);
    for (const host of names) {
      await giveOwnFolders(cluster.lab.machine(host));
      await mustRun(cluster.lab.machine(host), ['sh', '-ec', OWN_DIRECTORIES]);
    }
    for (const directory of [BIN, HOME]) await mkdir(directory);
    for (const [program, bundle] of Object.entries({ directorate: 'cli', 'directorate-agent': 'agent' })) {
      const script = `#!/bin/sh\nexec '${process.execPath}' '${process.cwd()}/dist/bundle/${bundle}.mjs' "$@"\n`;
      await writeFile(join(BIN, program), script, { mode: 0o755 });
    }
    const logIn = async (): Promise<void> => {
      const token = await cluster.stack.issueToken('manual');
      cluster.api.useToken(token);
      const settings = { url: `https://${addressOf(MANAGER)}:7443`, token, caFile: cluster.stack.caFile };
      await writeFile(join(HOME, 'cli.yaml'), JSON.stringify(settings));
      await writeFile(join(HOME, 'one-time-password'), cluster.stack.adminPassword ?? '');
    };
    await cluster.start({ logIn });
    const manager = cluster.lab.machine(MANAGER);
    await mustRun(manager, ['mount', '-t', 'tmpfs', 'own', '/var/lib']);
    await bindFolder(manager, join(cluster.stack.caFile, '../..'), '/var/lib/directorate');
    return new Hosts(cluster);
  }

  /** Runs a shell script as root on a host. All hosts share the working directory and the CLI's login. */
  run(host: string, script: string, stdin = ''): Promise<ExecResult> {
    const env = {
      ...(host === MANAGER ? {} : this.cluster.agent({ name: host }).environment),
      PATH: `${BIN}:${dirname(process.execPath)}:/usr/sbin:/usr/bin:/sbin:/bin`,
      HOME,
      DIRECTORATE_CLI_CONFIG: join(HOME, 'cli.yaml'),
    };
    const timeoutMs = Number(process.env['DIRECTORATE_MANUAL_TIMEOUT_MS'] ?? 240_000);
    return this.cluster.lab.machine(host).exec(['bash', '-ec', script], { env, cwd: HOME, stdin, timeoutMs });
  }

  /** Like `run`, but returns the output, and throws if the script fails. */
  async mustRun(host: string, script: string, stdin = ''): Promise<string> {
    const { exitCode, stdout, stderr } = await this.run(host, script, stdin);
    if (exitCode !== 0) throw new Error(`${script}: exit status ${exitCode}: ${(stdout + stderr).slice(-600)}`);
    return stdout.trim();
  }
}

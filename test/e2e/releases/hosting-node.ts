import { type ChildProcessWithoutNullStreams, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { connect, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { pipeline } from 'node:stream';
import { text } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import type { Release } from './release.js';

export const NODE_ADDRESS = '198.51.100.31';
export const AGENT_DIRECTORY = '/var/lib/directorate/agent';
const PRIVATE_HOST = fileURLToPath(new URL('../../../scripts/lib/release/private-host.sh', import.meta.url));
/** Today's agent, with plain directories instead of NFS exports. */
const AGENT = fileURLToPath(new URL('../../../dist/test/manual/agent.js', import.meta.url));
const ENVIRONMENT = {
  PATH: '/usr/sbin:/usr/bin:/sbin:/bin',
  DIRECTORATE_AGENT_ADDRESSES: NODE_ADDRESS,
  DIRECTORATE_AGENT_PAGE_PORT: '0',
  DIRECTORATE_LOG_LEVEL: 'warn',
};
const NETWORK = `ip link set lo up
  ip link add eth0 type veth peer name switch
  ip address add ${NODE_ADDRESS}/24 dev eth0
  ip link set eth0 up
  ip link set switch up`;

/**
 * A release's node `web-1` after an upgrade to today's agent. It has the agent's directory, Knot's directory and the
 * backups, but it has lost the sites' files and databases. It runs in namespaces from which only Redis can be reached.
 */
export class HostingNode {
  log = '';

  private constructor(
    private readonly host: ChildProcessWithoutNullStreams,
    private readonly tunnel: Server,
  ) {}

  static async start(release: Release): Promise<HostingNode> {
    const port = release.stores.redisTls?.port ?? 0;
    const socket = join(release.stores.dir, 'tunnel.sock');
    const tunnel = createServer((client) => pipeline(client, connect(port, '127.0.0.1'), client, () => undefined));
    await once(tunnel.listen(socket), 'listening');
    // All processes of the node end when cat(1) ends, so they cannot outlive a test that is killed.
    const script = `${NETWORK}; tar -xzpf "$0" -C /; echo ready; exec >&-; cat >/dev/null`;
    const namespaces = ['--net', '--mount', '--pid', '--fork', '--mount-proc'];
    const command = ['sh', PRIVATE_HOST, 'sh', '-ec', script, release.pathOf('web-1.tar.gz')];
    const host = spawn('unshare', [...namespaces, ...command], { env: ENVIRONMENT });
    const node = new HostingNode(host, tunnel);
    const chunks: unknown[] = await Promise.race([once(host.stdout, 'data'), once(host.stdout, 'end')]);
    if (chunks.length === 0) throw new Error(`The node did not start: ${await text(host.stderr)}`);
    await release.adoptAgent(node.pathOf(AGENT_DIRECTORY));
    // This is how an admin confirms that the store's disk is lost, and that the store may start empty.
    await node.run('rm', `${AGENT_DIRECTORY}/store-main.made`);
    node.startProgram('socat', `TCP-LISTEN:${port},bind=127.0.0.1,fork`, `UNIX-CONNECT:${socket}`);
    // A release without a recovery kit had no destination for the whole cluster.
    const hasKit = existsSync(release.pathOf('recovery-kit.json'));
    node.startProgram(
      'env',
      ...(hasKit ? [] : ['DIRECTORATE_AGENT_BACKUP_TO=/srv/backups']),
      process.execPath,
      AGENT,
      'run',
    );
    return node;
  }

  /** Runs a program on the node, and returns its output. */
  async run(...argv: string[]): Promise<string> {
    const { stdout } = await promisify(execFile)('nsenter', [...this.listNamespaces(), ...argv], { env: ENVIRONMENT });
    return stdout;
  }

  async write(path: string, content: string): Promise<void> {
    await writeFile(this.pathOf(path), content);
  }

  async stop(): Promise<void> {
    const ended = once(this.host, 'exit');
    this.host.stdin.end();
    await ended;
    this.tunnel.close();
  }

  private pathOf(path: string): string {
    return `/proc/${this.host.pid}/root${path}`;
  }

  private startProgram(...argv: string[]): void {
    const child = spawn('nsenter', [...this.listNamespaces(), ...argv], { env: ENVIRONMENT });
    for (const output of [child.stdout, child.stderr]) output.on('data', (chunk) => (this.log += String(chunk)));
  }

  private listNamespaces(): string[] {
    return [`--target=${this.host.pid}`, '--net', '--mount', `--pid=/proc/${this.host.pid}/ns/pid_for_children`];
  }
}

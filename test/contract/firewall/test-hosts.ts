import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process';
import { once } from 'node:events';
import { vi } from 'vitest';
import type { FirewallSection, TrafficRule } from '#libs/contracts';
import { type CommandResult, type HostCommand, SpawnRunner } from '#libs/host';

export const NODE = ['10.96.0.1', 'fd96::1'] as const;
export const MEMBER = ['10.96.0.2', 'fd96::2'] as const;
export const STRANGER = ['10.96.0.3', 'fd96::3'] as const;
export const VIRTUAL_IP = '10.96.0.80';
export const TOKEN = '00112233445566778899aabbccddeeff';

export const makeSection = (rules: TrafficRule[], more: Partial<FirewallSection> = {}): FirewallSection => ({
  members: [...NODE, ...MEMBER],
  movingAddresses: [VIRTUAL_IP],
  marks: [],
  knockTokens: [TOKEN],
  rules,
  ...more,
});

const bracket = (address: string): string => (address.includes(':') ? `[${address}]` : address);

/** Network, mount and PID namespaces, with a /run of their own. All their processes end with them. */
export class TestHost {
  private constructor(private readonly holder: ChildProcessWithoutNullStreams) {}

  static async start(): Promise<TestHost> {
    const script = 'mount -t tmpfs none /run && ip link set lo up && echo && exec cat';
    const holder = spawn('unshare', ['--net', '--mount-proc', '--pid', '--kill-child', 'sh', '-c', script]);
    await once(holder.stdout, 'data');
    return new TestHost(holder);
  }

  /** Starts the node, and a host that has the addresses of both the member and the stranger. */
  static async startPair(): Promise<[node: TestHost, outside: TestHost]> {
    const [node, outside] = [await TestHost.start(), await TestHost.start()];
    const link = `link add eth0 netns ${node.holder.pid} type veth peer name eth0 netns ${outside.holder.pid}`;
    await new SpawnRunner().run({ program: 'ip', args: link.split(' ') });
    await node.addAddresses([...NODE, VIRTUAL_IP]);
    await outside.addAddresses([...MEMBER, ...STRANGER]);
    await vi.waitFor(() => outside.shell(`ping -c 1 -W 1 ${NODE[1]}`), 20_000);
    return [node, outside];
  }

  run({ program, args, ...rest }: HostCommand): Promise<CommandResult> {
    return new SpawnRunner().run({
      timeoutMs: 120_000,
      ...rest,
      program: 'nsenter',
      args: this.enter([program, ...args]),
    });
  }

  async shell(script: string): Promise<string> {
    return (await this.run({ program: 'sh', args: ['-ec', script] })).stdout;
  }

  spawn(...argv: string[]): ChildProcessWithoutNullStreams {
    const child = spawn('nsenter', this.enter(argv));
    child.stdin.on('error', () => undefined);
    return child;
  }

  /** Starts echo servers for both families, at places such as `tcp/80`, `udp/53` or `ip/112`. */
  async serve(...places: string[]): Promise<void> {
    for (const [protocol = '', port] of places.map((place) => place.split('/'))) {
      const kind = { tcp: 'TCP6-LISTEN', udp: 'UDP6-RECVFROM' }[protocol] ?? 'IP4-RECVFROM';
      this.spawn('socat', `${kind}:${port},fork`, 'PIPE');
      await this.waitForPort(Number(port));
    }
  }

  async waitForPort(port: number): Promise<void> {
    await vi.waitUntil(async () => (await this.shell('ss -Hlntuw')).includes(`:${port} `), 20_000);
  }

  /** Opens a connection to an echo server. */
  connect(from: string, place: string, to: string = NODE[from.includes(':') ? 1 : 0]) {
    const [protocol = '', port] = place.split('/');
    const kind = protocol === 'ip' ? 'IP4-SENDTO' : protocol.toUpperCase();
    const client = this.spawn('socat', '-d', '-d', '-', `${kind}:${bracket(to)}:${port},bind=${bracket(from)}`);
    const started = once(client.stderr, 'data');
    const echoes = async (text = 'x'): Promise<boolean> => {
      await started;
      client.stdin.write(text);
      return once(client.stdout, 'data', { signal: AbortSignal.timeout(2500) }).then(
        () => true,
        () => false,
      );
    };
    return { echoes, close: () => void client.stdin.end() };
  }

  async listReached(from: string, places: readonly string[], to?: string): Promise<string[]> {
    const clients = places.map((place) => this.connect(from, place, to));
    const answers = await Promise.all(clients.map(({ echoes }) => echoes()));
    for (const { close } of clients) close();
    return places.filter((_, index) => answers[index]);
  }

  async stop(): Promise<void> {
    this.holder.stdin.end();
    await once(this.holder, 'exit');
  }

  async addAddresses(addresses: readonly string[]): Promise<void> {
    const lines = addresses.map((one) => `ip address add ${one}${one.includes(':') ? '/64 nodad' : '/24'} dev eth0`);
    await this.shell(['ip link set eth0 up', ...lines].join('\n'));
  }

  private enter(argv: readonly string[]): string[] {
    const { pid } = this.holder;
    return [`--target=${pid}`, '--net', '--mount', `--pid=/proc/${pid}/ns/pid_for_children`, ...argv];
  }
}

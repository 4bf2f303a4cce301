import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';

const run = promisify(execFile);

export const ADDRESSES = { node: '10.96.0.2', mail: '10.96.0.25', client: '10.96.0.3', guesser: '10.96.0.4' } as const;
/** The domain whose mail the other side receives. */
export const REMOTE_DOMAIN = 'remote.example';

/** Two network namespaces without a route to anything else: a node, and the other side with DNS, SMTP and clients. */
export class MailWorld {
  readonly node = `dmail-${process.pid}a`;
  readonly outside = `dmail-${process.pid}b`;
  private readonly children = new Set<ChildProcess>();
  private receiver: ChildProcess | undefined;

  constructor(private readonly root: string) {}

  async open(dnsOptions: readonly string[]): Promise<void> {
    const { node, outside } = this;
    for (const name of [node, outside]) {
      await run('ip', ['netns', 'add', name]);
      await mkdir(`/etc/netns/${name}`, { recursive: true });
      await writeFile(`/etc/netns/${name}/resolv.conf`, `nameserver ${ADDRESSES.client}\n`);
    }
    await run('ip', ['-n', node, 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', outside]);
    for (const name of [node, outside])
      for (const device of ['lo', 'eth0']) await run('ip', ['-n', name, 'link', 'set', device, 'up']);
    for (const [name, address] of Object.entries(ADDRESSES))
      await this.changeAddress('add', address, name === 'node' || name === 'mail' ? node : outside);
    const records = [`--mx-host=${REMOTE_DOMAIN},mx.${REMOTE_DOMAIN}`, `--host-record=mx.${REMOTE_DOMAIN},${ADDRESSES.client}`]; // prettier-ignore
    this.start(outside, 'dnsmasq', '-k', '-C', '/dev/null', '--pid-file', '-R', '-h', '--local=/#/', ...records, ...dnsOptions); // prettier-ignore
    this.startReceiver();
  }

  async close(): Promise<void> {
    for (const child of this.children) await this.stop(child);
    for (const name of [this.node, this.outside]) {
      await run('ip', ['netns', 'del', name]);
      await rm(`/etc/netns/${name}`, { recursive: true });
    }
  }

  async changeAddress(action: 'add' | 'del', address: string, namespace = this.node): Promise<void> {
    await run('ip', ['-n', namespace, 'addr', action, `${address}/24`, 'dev', 'eth0']);
  }

  start(namespace: string, ...argv: string[]): ChildProcess {
    const child = spawn('ip', ['netns', 'exec', namespace, ...argv], { stdio: 'ignore' });
    this.children.add(child);
    child.on('exit', () => this.children.delete(child));
    return child;
  }

  /** Returns all that a client prints, also if it fails. */
  async runClient(argv: readonly string[], namespace = this.outside): Promise<string> {
    const printed = await run('ip', ['netns', 'exec', namespace, ...argv], { maxBuffer: 2 ** 26 }).catch(
      (error: unknown) => error as { stdout: string; stderr: string },
    );
    return printed.stdout + printed.stderr;
  }

  startReceiver(): void {
    const handler = ['-c', 'aiosmtpd.handlers.Mailbox', `${this.root}/remote`];
    this.receiver = this.start(this.outside, 'aiosmtpd', '-n', '-l', `${ADDRESSES.client}:25`, ...handler);
  }

  async stopReceiver(): Promise<void> {
    if (this.receiver !== undefined) await this.stop(this.receiver);
  }

  /** Returns the messages that the other side has received and that contain a text. */
  async findReceived(text: string): Promise<string[]> {
    const directory = `${this.root}/remote/new`;
    const names = await readdir(directory).catch(() => []);
    const messages = await Promise.all(names.map((name) => readFile(`${directory}/${name}`, 'utf8')));
    return messages.filter((message) => message.includes(text));
  }

  private async stop(child: ChildProcess): Promise<void> {
    const exit = once(child, 'exit');
    if (child.kill('SIGKILL')) await exit;
  }
}

import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { pipeProgram, SpawnRunner } from '#libs/host';

type Stop = () => Promise<void>;

const ALL_EXIT_CODES = Array.from({ length: 256 }, (_, code) => code);
const CLIENT_MS = 120_000;

const runner = new SpawnRunner();
const ip = (...args: string[]): Promise<unknown> => runner.run({ program: 'ip', args });

export const ADDRESSES = { node: '10.96.0.2', mail: '10.96.0.25', client: '10.96.0.3', guesser: '10.96.0.4' } as const;
/** The domain whose mail the other side receives. */
export const REMOTE_DOMAIN = 'remote.example';

/** Two network namespaces without a route to anything else: a node, and the other side with DNS, SMTP and clients. */
export class MailWorld {
  readonly node = `dmail-${process.pid}a`;
  readonly outside = `dmail-${process.pid}b`;
  private readonly stops: Stop[] = [];
  /** Stops the SMTP server of the other side. */
  stopReceiver: Stop = () => Promise.resolve();

  constructor(private readonly root: string) {}

  async open(dnsOptions: readonly string[]): Promise<void> {
    const { node, outside } = this;
    for (const name of [node, outside]) {
      await ip('netns', 'add', name);
      await mkdir(`/etc/netns/${name}`, { recursive: true });
      await writeFile(`/etc/netns/${name}/resolv.conf`, `nameserver ${ADDRESSES.client}\n`);
    }
    await ip('-n', node, 'link', 'add', 'eth0', 'type', 'veth', 'peer', 'name', 'eth0', 'netns', outside);
    for (const name of [node, outside])
      for (const device of ['lo', 'eth0']) await ip('-n', name, 'link', 'set', device, 'up');
    for (const [name, address] of Object.entries(ADDRESSES))
      await this.changeAddress('add', address, name === 'node' || name === 'mail' ? node : outside);
    const records = [`--mx-host=${REMOTE_DOMAIN},mx.${REMOTE_DOMAIN}`, `--host-record=mx.${REMOTE_DOMAIN},${ADDRESSES.client}`]; // prettier-ignore
    this.start(outside, 'dnsmasq', '-k', '-C', '/dev/null', '--pid-file', '-R', '-h', '--local=/#/', ...records, ...dnsOptions); // prettier-ignore
    this.startReceiver();
  }

  async close(): Promise<void> {
    for (const stop of this.stops) await stop();
    for (const name of [this.node, this.outside]) {
      await ip('netns', 'del', name);
      await rm(`/etc/netns/${name}`, { recursive: true });
    }
  }

  async changeAddress(action: 'add' | 'del', address: string, namespace = this.node): Promise<void> {
    await ip('-n', namespace, 'addr', action, `${address}/24`, 'dev', 'eth0');
  }

  start(namespace: string, ...argv: string[]): Stop {
    const ending = new AbortController();
    const ended = pipeProgram({
      program: '/usr/bin/ip',
      args: ['netns', 'exec', namespace, ...argv],
      signal: ending.signal,
    }).catch(() => undefined);
    const stop: Stop = () => (ending.abort(), ended);
    this.stops.push(stop);
    return stop;
  }

  /** Returns all that a client prints, also if it fails. */
  async runClient(argv: readonly string[], namespace = this.outside): Promise<string> {
    const args = ['netns', 'exec', namespace, ...argv];
    const printed = await runner.run({ program: 'ip', args, expectedExitCodes: ALL_EXIT_CODES, timeoutMs: CLIENT_MS });
    return printed.stdout + printed.stderr;
  }

  startReceiver(): void {
    const handler = ['-c', 'aiosmtpd.handlers.Mailbox', `${this.root}/remote`];
    this.stopReceiver = this.start(this.outside, 'aiosmtpd', '-n', '-l', `${ADDRESSES.client}:25`, ...handler);
  }

  /** Returns the messages that the other side has received and that contain a text. */
  async findReceived(text: string): Promise<string[]> {
    const directory = `${this.root}/remote/new`;
    const names = await readdir(directory).catch(() => []);
    const messages = await Promise.all(names.map((name) => readFile(`${directory}/${name}`, 'utf8')));
    return messages.filter((message) => message.includes(text));
  }
}

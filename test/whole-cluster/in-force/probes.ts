/** Each probe uses the cluster once, without a retry, and returns what a client gets, including errors. */
import { once } from 'node:events';
import { createServer } from 'node:net';
import { SMTPServer } from 'smtp-server';
import type { Schemas } from '#libs/api-client';
import { SMS_PORTS } from '#libs/contracts';
import { eventually, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { outside, type WholeCluster } from '../cluster/cluster.js';
import { MAILBOX, SITE, SMS, VIRTUAL_IP } from '../cluster/layout.js';
import { UPLOAD_KEY_FILE } from '../cluster/site.js';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import { sendSms } from '../clients/sms.js';

/** `server` is the address of the server to ask. A change must be in force on each. */
export type Probe = (server: string, cluster: WholeCluster) => Promise<string>;

async function run(argv: readonly string[], stdin = ''): Promise<string> {
  const { stdout, stderr, exitCode } = await outside.exec(argv, { stdin, timeoutMs: 90_000 });
  return `${stdout}${stderr}exit ${exitCode}`;
}

const CURL = ['curl', '--silent', '--show-error', '--insecure', '--noproxy', '*', '--connect-timeout', '10'];

export const page =
  (path: string, host: string = SITE.domain, ...more: string[]): Probe =>
  (server) =>
    run([...CURL, '--include', '--header', `Host: ${host}`, ...more, `http://${server}${path}`]);

export const securePage =
  (host: string): Probe =>
  (server) =>
    run([...CURL, '--include', '--resolve', `${host}:443:${server}`, `https://${host}/`]);

export const balancedPort =
  (port: number, address = VIRTUAL_IP): Probe =>
  () =>
    run([...CURL, '--include', `http://${address}:${port}/health`]);

export const dnsRecord =
  (name: string, type: string): Probe =>
  (server) =>
    run(['dig', '+short', '+tries=1', `@${server}`, name, type]);

export const mailTo =
  (address: string): Probe =>
  () => {
    const envelope = ['--mail-from', 'ada@elsewhere.example', '--mail-rcpt', address];
    const url = `smtp://${MAILBOX.server}/client.example`;
    return run(
      [...CURL, ...envelope, '--upload-file', '-', url],
      'From: ada@elsewhere.example\r\nSubject: Hello\r\n\r\nHello\r\n',
    );
  };

export const imapLogin =
  (address: string, password: string): Probe =>
  () =>
    run([...CURL, '--user', `${address}:${password}`, `imaps://${MAILBOX.server}/`]);

export const sshLogin =
  (program: 'sftp' | 'ssh', port: number, login: string): Probe =>
  () => {
    const settings = [
      `Port=${port}`,
      'BatchMode=yes',
      'StrictHostKeyChecking=no',
      'UserKnownHostsFile=/dev/null',
      'ConnectTimeout=30',
    ];
    const options = ['-F', 'none', '-i', UPLOAD_KEY_FILE, ...settings.flatMap((setting) => ['-o', setting])];
    return run([program, ...options, `${login}@${VIRTUAL_IP}`], 'exit\n');
  };

/** Waits until the message has left the queue. Before that, it has no link, and its account cannot be removed. */
export async function untilDispatched({ api }: WholeCluster, id: string): Promise<Schemas['SmsMessageView']> {
  const read = async (): Promise<Schemas['SmsMessageView']> => {
    const message = await api.get<Schemas['SmsMessageView']>(`/sms/messages/${id}`);
    waitUnless(message.state !== 'queued' && message.state !== 'sending', `It is ${message.state}.`);
    return message;
  };
  return (await eventually('the SMS to leave the queue', PATIENCE_MS, read, 1000)).value;
}

/** Returns the gateway's refusal, or the dispatched message. */
export const smsTo =
  (to: string, account: string = SMS.account, port: number = SMS_PORTS.http): Probe =>
  async (server, cluster) => {
    const body = ['--json', JSON.stringify({ to, text: `probe-${server}-${Date.now()}` })];
    const answer = await run([
      ...CURL,
      '--include',
      '--user',
      `${account}:${SMS.password}`,
      ...body,
      `http://${server}:${port}/messages`,
    ]);
    const [, id] = /"id":"(\w+)"/.exec(answer) ?? [];
    if (id === undefined) return answer;
    return `accepted ${JSON.stringify(await untilDispatched(cluster, id))}`;
  };

/** Runs a command line on the server, for settings that show in no single request. */
export const onServer =
  (line: string): Probe =>
  async (server, { servers }) =>
    (await servers.find(({ address }) => address === server)?.run(line)) ?? '';

export const mailGreeting: Probe = () => run([...CURL, '--verbose', '--request', 'NOOP', `smtp://${MAILBOX.server}`]);

/** Returns the keyword that a message from a phone has matched. */
export const smsFromPhone =
  (word: string): Probe =>
  async (server, { api }) => {
    const text = `${word} ${server} ${Date.now()}`;
    await sendSms(server, `Reply ${text}`);
    const read = async (): Promise<string> => {
      const { items } = await api.get<{ items: Schemas['SmsReceivedView'][] }>('/sms/received');
      const message = items.find((one) => one.text === text);
      waitUnless(message !== undefined, 'It has not arrived.');
      return message.keyword?.name ?? 'no keyword';
    };
    return (await eventually('the reply', PATIENCE_MS, read, 1000)).value;
  };

export const openPort =
  (port: number): Probe =>
  (server) =>
    run(['timeout', '5', 'bash', '-c', `: </dev/tcp/${server}/${port}`]);

export const ping =
  (address: string): Probe =>
  () =>
    run(['ping', '-c', '1', '-W', '1', address]);

export const arpReply =
  (address: string): Probe =>
  () =>
    run(['arping', '-I', 'br0', '-c', '1', '-w', '3', address]);

/** For something that the cluster does in one place. Both servers get the answer of a single attempt. */
export function ofCluster(ask: (cluster: WholeCluster) => Promise<string>): Probe {
  let pending: Promise<string> | undefined;
  return (_server, cluster) => (pending ??= ask(cluster).finally(() => (pending = undefined)));
}

export const cronOutput = (job: string): Probe =>
  ofCluster(async (cluster) => {
    await cluster.cli(`sites cron-jobs run ${SITE.name} ${job} --wait`);
    return cluster.cli(`sites cron-jobs output ${SITE.name} ${job}`);
  });

/** Sends mail from the mailbox to another domain, and returns the port of the relay that gets it. */
export const relayAmong = (ports: readonly number[]): Probe =>
  ofCluster(async () => {
    let usedPort: string | undefined;
    const relays = ports.map((port) => {
      const relay = new SMTPServer({
        disabledCommands: ['AUTH', 'STARTTLS'],
        disableReverseLookup: true,
        onData: (stream, _session, done) => void stream.on('end', () => done(null, (usedPort = String(port)))).resume(),
      });
      return relay.listen(port, SWITCH_ADDRESS);
    });
    try {
      await Promise.all(relays.map((relay) => once(relay, 'listening')));
      const { address, password, server } = MAILBOX;
      const envelope = [
        '--user',
        `${address}:${password}`,
        '--mail-from',
        address,
        '--mail-rcpt',
        'ada@elsewhere.example',
      ];
      const submit = [...CURL, ...envelope, '--upload-file', '-', `smtps://${server}/client.example`];
      const answer = await run(submit, `From: ${address}\r\nSubject: Hello\r\n\r\nHello\r\n`);
      return (await eventually(`the relayed mail (${answer})`, PATIENCE_MS, () => Promise.resolve(usedPort))).value;
    } finally {
      for (const relay of relays) relay.close();
    }
  });

/** Returns the port of the next connection that a host monitor makes. */
export const checkedPortAmong = (ports: readonly number[]): Probe =>
  ofCluster(async () => {
    const listeners = ports.map((port) => createServer((socket) => socket.destroy()).listen(port, SWITCH_ADDRESS));
    try {
      const signal = AbortSignal.timeout(PATIENCE_MS);
      const connections = listeners.map((one, index) => once(one, 'connection', { signal }).then(() => ports[index]));
      return String(await Promise.any(connections));
    } finally {
      for (const listener of listeners) listener.close();
    }
  });

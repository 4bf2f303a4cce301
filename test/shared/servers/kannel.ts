import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePort } from '#libs/testing';

const isOpen = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => resolve(true));
    socket.on('error', () => resolve(false));
    socket.on('connect', () => socket.destroy());
  });

const LIMIT_MS = 30_000;

/**
 * Debian's Kannel 1.4.5, with a file as its message store. Its bearerbox talks to the provider, and its smsbox talks to
 * clients.
 */
export class Kannel {
  private constructor(
    private readonly dir: string,
    private readonly programs: readonly ChildProcess[],
    readonly url: string,
  ) {}

  /** `provider` is the port of the SMPP provider that Kannel binds to. */
  static async start(provider: number, { systemId = 'us', password = 'pw', repliesUrl = '' } = {}): Promise<Kannel> {
    if (!existsSync('/usr/sbin/bearerbox')) throw new Error('Kannel is missing: apt install kannel');
    const dir = await mkdtemp(join(tmpdir(), 'directorate-kannel-'));
    const [admin, boxes, clients] = [await freePort(), await freePort(), await freePort()];
    const file = join(dir, 'kannel.conf');
    await writeFile(
      file,
      `group = core
admin-port = ${admin}
admin-interface = 127.0.0.1
admin-password = bench
smsbox-port = ${boxes}
box-allow-ip = "127.0.0.1"
log-level = 4
store-type = file
store-location = "${dir}/store"

group = smsc
smsc = smpp
smsc-id = provider
host = 127.0.0.1
port = ${provider}
smsc-username = ${systemId}
smsc-password = ${password}
system-type = ""
transceiver-mode = true
max-pending-submits = 1000

group = smsbox
bearerbox-host = 127.0.0.1
sendsms-interface = 127.0.0.1
mo-recode = true
sendsms-port = ${clients}
log-level = 4

group = sendsms-user
username = bench
password = bench
concatenation = true
max-messages = 10

group = sms-service
keyword = default
max-messages = 0
${repliesUrl === '' ? 'text = "none"' : `get-url = "${repliesUrl}"`}
`,
    );
    const run = (program: string): ChildProcess =>
      spawn(`/usr/sbin/${program}`, ['-v', '4', file], { stdio: 'ignore' });
    const programs = [run('bearerbox')];
    const untilMs = performance.now() + LIMIT_MS;
    const wait = async (port: number): Promise<void> => {
      while (!(await isOpen(port))) {
        if (performance.now() > untilMs) {
          for (const program of programs) program.kill('SIGKILL');
          throw new Error(`Kannel does not start with ${file}`);
        }
        await new Promise((resolve) => setTimeout(resolve, 100));
      }
    };
    await wait(boxes);
    programs.unshift(run('smsbox'));
    await wait(clients);
    const query = 'username=bench&password=bench';
    return new Kannel(dir, programs, `http://127.0.0.1:${clients}/cgi-bin/sendsms?${query}`);
  }

  async stop(): Promise<void> {
    for (const program of this.programs) {
      if (program.exitCode !== null || program.signalCode !== null) continue;
      const ended = once(program, 'exit');
      program.kill('SIGKILL');
      await ended;
    }
    await rm(this.dir, { recursive: true, force: true });
  }
}

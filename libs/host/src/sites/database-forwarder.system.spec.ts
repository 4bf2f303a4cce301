import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync } from 'node:fs';
import { chmod, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { freePort } from '#libs/testing';
import { DATABASE_FORWARDER_SCRIPT } from './database-forwarder.js';

const HOST = 'db.example';
const hasIpv6 = existsSync('/proc/net/if_inet6') && readFileSync('/proc/net/if_inet6', 'utf8').includes(' lo');

describe.skipIf(process.getuid?.() !== 0)('the database forwarder', { timeout: 120_000 }, () => {
  let directory: string;
  let port: number;
  const pathOf = (name: string): string => join(directory, name);

  const keep = (socket: Socket): Socket => {
    onTestFinished(() => void socket.destroy());
    return socket.on('error', () => undefined);
  };
  const connectAsSite = (): Socket => keep(connect(pathOf('mysqld.sock')));
  const read = async (socket: Socket): Promise<string> =>
    String(await Promise.race([once(socket, 'data'), once(socket, 'close').then(() => 'closed')]));

  const listen = async (address: string, onConnection: (socket: Socket) => void): Promise<void> => {
    const server = createServer((socket) => onConnection(socket.on('error', () => undefined))).listen(port, address);
    onTestFinished(() => void server.close());
    await once(server, 'listening');
  };

  /** The directory becomes the forwarder's `/etc`, so that it resolves names only with the spec's file `hosts`. */
  const startForwarder = async (host: string): Promise<void> => {
    const script = ['sh', '-c', 'mount --bind "$0" /etc && exec perl "$@"', directory, pathOf('forwarder.pl')];
    const { pid = NaN } = spawn('unshare', ['--mount', ...script, pathOf('mysqld.sock'), host, String(port)], {
      detached: true,
      stdio: 'inherit',
    });
    onTestFinished(() => void process.kill(-pid, 'SIGKILL'));
    await expect.poll(() => existsSync(pathOf('mysqld.sock'))).toBe(true);
  };

  beforeEach(async () => {
    [directory, port] = [await mkdtemp(join(tmpdir(), 'directorate-forwarder-')), await freePort()];
    await chmod(directory, 0o755);
    const files = {
      'forwarder.pl': DATABASE_FORWARDER_SCRIPT,
      'nsswitch.conf': 'hosts: files\n',
      'host.conf': 'multi on\n',
      hosts: `::1 ${HOST}\n127.0.0.1 ${HOST}\n`,
    };
    for (const [name, text] of Object.entries(files)) await writeFile(pathOf(name), text, { mode: 0o644 });
    return () => rm(directory, { recursive: true });
  });

  it.skipIf(!hasIpv6)('prefers the IPv4 address of a host', async () => {
    for (const address of ['::1', '127.0.0.1']) await listen(address, (socket) => socket.end(address));
    await startForwarder(HOST);
    expect(await read(connectAsSite())).toBe('127.0.0.1');
  });

  it.skipIf(!hasIpv6).each(['::1', '127.0.0.1'])('finds a server that listens only on %s', async (address) => {
    await listen(address, (socket) => socket.end(address));
    await startForwarder(HOST);
    expect(await read(connectAsSite())).toBe(address);
  });

  it('closes the connection if no address accepts it', async () => {
    await startForwarder(HOST);
    expect(await read(connectAsSite())).toBe('closed');
  });

  it('replaces an attempt that gets no answer, instead of waiting for the pauses of TCP', async () => {
    // A stopped listener whose queue is full drops further attempts, as a dead writer does.
    const listener = `use IO::Socket; $s = IO::Socket::INET->new(LocalAddr => '127.0.0.1:${port}', Listen => 1);
      @full = map { IO::Socket::INET->new(PeerAddr => '127.0.0.1:${port}', Blocking => 0) } 1 .. 2;
      $| = 1; print 'full'; <STDIN>; print {$c} 'writer' while $c = $s->accept`;
    const writer = spawn('perl', ['-e', listener]);
    onTestFinished(() => void writer.kill('SIGKILL'));
    await once(writer.stdout, 'data');
    await startForwarder('127.0.0.1');
    const [answer, attempts] = [read(connectAsSite()), new Set<string>()];
    const countAttempts = (): number => {
      const listing = execFileSync('ss', ['-Htn', 'state', 'syn-sent', 'dport', `:${port}`], { encoding: 'utf8' });
      for (const line of listing.split('\n').filter(Boolean)) attempts.add(line);
      return attempts.size;
    };
    await expect.poll(countAttempts, { timeout: 9000 }).toBeGreaterThan(1);
    writer.stdin.write('\n');
    expect(await answer).toBe('writer');
  });

  it('follows a host to its new address', async () => {
    for (const address of ['127.0.0.1', '127.0.0.2']) await listen(address, (socket) => socket.end(address));
    await startForwarder(HOST);
    expect(await read(connectAsSite())).toBe('127.0.0.1');
    await writeFile(pathOf('hosts'), `127.0.0.2 ${HOST}\n`);
    await expect.poll(() => read(connectAsSite()), { timeout: 60_000, interval: 500 }).toBe('127.0.0.2');
  });

  it.each([
    ['an OK packet', ['0700', '0002', '00000002000000']],
    ['the start of TLS', ['160303', '007a020000760303']],
  ])('lets the next login of a site begin after %s', async (_end, pieces) => {
    const accepted: Socket[] = [];
    await listen('127.0.0.1', (socket) => accepted.push(socket));
    await startForwarder('127.0.0.1');
    for (let count = 0; count < 40; count++) connectAsSite().write(Buffer.from(pieces.join(''), 'hex'));
    await expect.poll(() => accepted.length).toBe(32);
    // A greeting, whose contents look like an OK packet.
    for (const piece of ['060000000a', '0000000000', ...pieces]) {
      await sleep(50);
      expect(accepted).toHaveLength(32);
      accepted[0]?.write(Buffer.from(piece, 'hex'));
    }
    await expect.poll(() => accepted.length).toBe(33);
  });

  it('serves open and new connections while a lookup hangs', async () => {
    await listen('127.0.0.1', (socket) => socket.pipe(socket));
    await writeFile(pathOf('hosts'), `127.0.0.1 ${HOST}\n`);
    await startForwarder(HOST);
    const echo = (socket: Socket): Promise<string> => (socket.write('x'), read(socket));
    const open = connectAsSite();
    expect(await echo(open)).toBe('x');
    // Opening a named pipe blocks, as a silent resolver does. The address is looked up every ten seconds.
    execFileSync('mkfifo', ['-m', '644', pathOf('silent')]);
    await rename(pathOf('silent'), pathOf('hosts'));
    await sleep(12_000);
    const answers = Promise.all([echo(connectAsSite()), echo(open)]);
    expect(await Promise.race([answers, sleep(20_000, 'frozen', { ref: false })])).toEqual(['x', 'x']);
  });
});

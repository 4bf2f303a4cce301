import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { ulid } from 'ulid';
import { expect, it, onTestFinished } from 'vitest';
import type { DocumentSections } from '#libs/contracts';
import { SITE_UIDS } from '#libs/domain';
import { type CommandRunner, SpawnRunner } from '#libs/host';
import { systemClock } from '../../shared/clock.js';
import { StateDirectory } from '../../shared/state-directory.js';
import { TCP_CONNECTIONS_PER_SECOND } from '../server/connection-budget.js';
import { ConnectionRate } from './connection-rate.js';

const [NODE, SITE, PORT] = [`database-rate-${process.pid}`, SITE_UIDS.first, 7406];
const SECTIONS: DocumentSections = {
  sites: {
    served: [{ id: ulid(), user: 'shop', uid: SITE, store: 's1', domains: [], state: 'active', php: true, tls: null }],
  },
  databaseSockets: [{ serviceId: ulid(), host: '127.0.0.1', port: PORT }],
};
/** Opens connections to a listener of its own, and prints how many were established at once, and the seconds. */
const OPEN = String.raw`use Socket; use Fcntl; my ($count, $made, $begun) = ($ARGV[0], 0, time);
  my $address = pack_sockaddr_in(${PORT}, inet_aton('127.0.0.1'));
  socket my $server, AF_INET, SOCK_STREAM, 0; setsockopt $server, SOL_SOCKET, SO_REUSEADDR, 1;
  bind $server, $address and listen $server, 4096 or die $!;
  my @clients = map { socket my $one, AF_INET, SOCK_STREAM, 0; fcntl $one, F_SETFL, O_NONBLOCK; connect $one, $address; $one } 1 .. $count;
  select undef, undef, undef, 0.2; $made = grep { getpeername $_ } @clients; print $made, ' ', time - $begun + 1`;

const ip = (...args: string[]) => promisify(execFile)('ip', args);
const inNode: CommandRunner = {
  run: ({ program, args, ...rest }) =>
    new SpawnRunner().run({ ...rest, program: 'ip', args: ['netns', 'exec', NODE, program, ...args] }),
};
const open = async (uid: number, count: number): Promise<number[]> =>
  (await ip('netns', 'exec', NODE, 'setpriv', `--reuid=${uid}`, 'perl', '-e', OPEN, String(count))).stdout
    .split(' ')
    .map(Number);

it('slows down the TCP connections of one site, and of nobody else', { timeout: 60_000 }, async () => {
  const directory = new StateDirectory(await mkdtemp(join(tmpdir(), 'directorate-database-rate-')));
  await ip('netns', 'add', NODE);
  onTestFinished(async () => {
    await ip('netns', 'del', NODE);
    await rm(directory.path, { recursive: true });
  });
  await ip('-n', NODE, 'link', 'set', 'lo', 'up');
  const rate = new ConnectionRate(inNode, directory, systemClock);
  expect(await rate.reconcile(SECTIONS)).toEqual([]);
  const [made = NaN, seconds = NaN] = await open(SITE, 900);
  expect(made).toBeGreaterThanOrEqual(TCP_CONNECTIONS_PER_SECOND);
  expect(made).toBeLessThanOrEqual(TCP_CONNECTIONS_PER_SECOND * (seconds + 1));
  expect([(await open(SITE + 1, 90))[0], (await open(0, 900))[0]]).toEqual([90, 900]);
  expect(await rate.reconcile({})).toEqual([]);
  expect((await open(SITE, 900))[0]).toBe(900);
});

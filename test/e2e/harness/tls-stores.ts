import { execFile } from 'node:child_process';
import { chmod, chown, mkdir, readdir, writeFile } from 'node:fs/promises';
import { userInfo } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { findPostgres, freePort } from '#libs/testing';
import { findUser, type ProcessUser, SupervisedProcess, wrapCommand } from '#libs/host';
import { type CaFiles, issueServerCertificate } from '#libs/pki';

/** The user name, which is used both for the PostgreSQL role and for the Redis user. */
export const STORE_USER = 'directorate';
export const STORE_PASSWORD = 'only-for-tests';
const TIMES = { stopTimeoutMs: 10_000, startTimeoutMs: 60_000 } as const;

const userOf = async (name: string): Promise<ProcessUser | undefined> =>
  userInfo().uid === 0 ? findUser(name) : undefined;

async function folderOf(dir: string, user: ProcessUser | undefined): Promise<string> {
  await mkdir(dir, { recursive: true, mode: 0o700 });
  if (user !== undefined) await chown(dir, user.uid, user.gid);
  return dir;
}

/**
 * Writes a certificate and key for a server that runs as this user. The certificate is valid for `localhost` and for
 * the address, if one is given.
 */
export async function writePapers(
  dir: string,
  ca: CaFiles,
  { user, now = new Date(), address }: { user: ProcessUser | undefined; now?: Date; address?: string },
): Promise<void> {
  const ipAddresses = address === undefined ? [] : [address];
  const papers = await issueServerCertificate({ ...ca, dnsNames: ['localhost'], ipAddresses, now, days: 825 });
  await writeFile(join(dir, 'ca.pem'), ca.caPem);
  await writeFile(join(dir, 'server.pem'), papers.certificatePem);
  await writeFile(join(dir, 'server.key'), papers.keyPem, { mode: 0o600 });
  await chmod(join(dir, 'server.key'), 0o600);
  for (const name of await readdir(dir)) {
    if (user !== undefined && /\.(pem|key)$/.test(name)) await chown(join(dir, name), user.uid, user.gid);
  }
}

/** A PostgreSQL on loopback TCP that accepts only TLS connections. */
export class TlsPostgres {
  private constructor(
    readonly port: number,
    readonly dir: string,
    readonly user: ProcessUser | undefined,
    private readonly bin: string,
    private readonly server: SupervisedProcess,
  ) {}

  static async start(dir: string, ca: CaFiles, now?: Date): Promise<TlsPostgres> {
    const [user, bin] = [await userOf('postgres'), await findPostgres()];
    await folderOf(dir, user);
    await run(join(bin, 'initdb'), ['-D', join(dir, 'data'), '-U', STORE_USER, '--no-sync', '-E', 'UTF8'], user);
    const rules = ['local all all trust', 'local replication all trust', 'hostssl all all 127.0.0.1/32 scram-sha-256'];
    await writeFile(join(dir, 'data', 'pg_hba.conf'), `${rules.join('\n')}\n`);
    await writePapers(dir, ca, { user, ...(now === undefined ? {} : { now }) });
    const server = await TlsPostgres.serve(dir, bin, user);
    await server.sql('postgres', `ALTER ROLE ${STORE_USER} PASSWORD '${STORE_PASSWORD}'`);
    await server.sql('postgres', `CREATE DATABASE ${STORE_USER}`);
    return server;
  }

  /** A standby that follows this server. */
  async standby(dir: string, ca: CaFiles): Promise<TlsPostgres> {
    await folderOf(dir, this.user);
    const from = ['-h', this.dir, '-p', String(this.port), '-U', STORE_USER];
    await run(
      join(this.bin, 'pg_basebackup'),
      [...from, '-R', '-X', 'stream', '--checkpoint=fast', '-D', join(dir, 'data')],
      this.user,
    );
    await writePapers(dir, ca, { user: this.user });
    return TlsPostgres.serve(dir, this.bin, this.user);
  }

  sql(database: string, statement: string): Promise<string> {
    const to = ['-h', this.dir, '-p', String(this.port), '-U', STORE_USER, '-d', database];
    return run(join(this.bin, 'psql'), [...to, '-v', 'ON_ERROR_STOP=1', '-Atc', statement], this.user);
  }

  stop(): Promise<void> {
    return this.server.stop();
  }

  private static async serve(dir: string, bin: string, user: ProcessUser | undefined): Promise<TlsPostgres> {
    const port = await freePort();
    const settings = {
      listen_addresses: '127.0.0.1',
      port,
      unix_socket_directories: dir,
      fsync: 'off',
      ssl: 'on',
      ssl_cert_file: join(dir, 'server.pem'),
      ssl_key_file: join(dir, 'server.key'),
      shared_buffers: '32MB',
    };
    const args = Object.entries(settings).flatMap(([key, value]) => ['-c', `${key}=${value}`]);
    const server = new SupervisedProcess({
      name: 'PostgreSQL',
      ...TIMES,
      deathSignal: 'INT',
      stopSignal: 'SIGINT',
      prefix: [],
      command: { program: join(bin, 'postgres'), args: ['-D', join(dir, 'data'), ...args] },
      ...(user === undefined ? {} : { user }),
      cwd: dir,
      logFile: join(dir, 'log'),
      isReady: () =>
        run(join(bin, 'pg_isready'), ['-h', dir, '-p', String(port)], user).then(
          () => true,
          () => false,
        ),
    });
    await server.start();
    return new TlsPostgres(port, dir, user, bin, server);
  }
}

/** Starts a Redis server or sentinel that accepts only TLS connections and has one user. */
export async function startTlsRedis(
  dir: string,
  ca: CaFiles,
  role: { readonly watches?: number; readonly follows?: number } = {},
): Promise<{ readonly port: number; readonly process: SupervisedProcess }> {
  const [user, port] = [await userOf('redis'), await freePort()];
  await folderOf(dir, user);
  // Include the address in the certificate, because a sentinel refers to servers by address.
  await writePapers(dir, ca, { user, address: '127.0.0.1' });
  const lines = [
    `port 0`,
    `tls-port ${port}`,
    `bind 127.0.0.1`,
    `dir ${dir}`,
    'tls-auth-clients optional',
    'tls-replication yes',
    `tls-cert-file ${dir}/server.pem`,
    `tls-key-file ${dir}/server.key`,
    `tls-ca-cert-file ${dir}/ca.pem`,
    ...(role.watches === undefined
      ? ['save ""', `user default off`, `user ${STORE_USER} on >${STORE_PASSWORD} ~* &* +@all`]
      : [
          `sentinel monitor main 127.0.0.1 ${role.watches} 1`,
          'sentinel down-after-milliseconds main 1000',
          `sentinel auth-user main ${STORE_USER}`,
          `sentinel auth-pass main ${STORE_PASSWORD}`,
          'sentinel failover-timeout main 5000',
        ]),
    ...(role.watches === undefined ? [`masteruser ${STORE_USER}`, `masterauth ${STORE_PASSWORD}`] : []),
    ...(role.follows === undefined ? [] : [`replicaof 127.0.0.1 ${role.follows}`]),
  ];
  await writeFile(join(dir, 'redis.conf'), `${lines.join('\n')}\n`);
  if (user !== undefined) await chown(join(dir, 'redis.conf'), user.uid, user.gid);
  const sentinel = role.watches === undefined ? [] : ['--sentinel'];
  const process = new SupervisedProcess({
    name: 'Redis',
    ...TIMES,
    deathSignal: 'KILL',
    stopSignal: 'SIGTERM',
    prefix: [],
    cwd: dir,
    command: { program: '/usr/bin/redis-server', args: [join(dir, 'redis.conf'), ...sentinel] },
    ...(user === undefined ? {} : { user }),
    logFile: join(dir, 'log'),
    isReady: () =>
      run('/usr/bin/redis-cli', ['-p', String(port), '--tls', '--cacert', join(dir, 'ca.pem'), 'PING'], user).then(
        (answer) => /PONG|NOAUTH/.test(answer),
        () => false,
      ),
  });
  await process.start();
  return { port, process };
}

async function run(program: string, args: string[], user: ProcessUser | undefined): Promise<string> {
  const line = wrapCommand({ program, args }, { ...(user === undefined ? {} : { user }), deathSignal: 'KILL' });
  const env = { PATH: '/usr/sbin:/usr/bin:/sbin:/bin', LC_ALL: 'C' };
  const { stdout, stderr } = await promisify(execFile)(line.program, line.args, { env, cwd: '/', timeout: 60_000 });
  return `${stdout}${stderr}`.trim();
}

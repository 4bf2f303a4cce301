import { once } from 'node:events';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import { connect, createServer, type TLSSocket } from 'node:tls';
import { describeOlderStandby } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type CommandRunner, pipeProgram } from '#libs/host';
import type { Log } from '../../shared/log.js';
import type { DataState } from '../server/data-directory.js';
import type { MariadbServer } from '../server/mariadb-server.js';
import { copyPortOf } from '../server/port-filter.js';
import { type SqlAccess, withSql } from '../server/sql.js';

/** Both nodes know the secret from the arbiter. This cipher suite authenticates both with it, without certificates. */
const TLS = { ciphers: 'ECDHE-PSK-CHACHA20-POLY1305', maxVersion: 'TLSv1.2' } as const;
const SILENCE_MS = 300_000;
const PROGRESS_LINES = /^\[\d+\] [\d :-]+ +(Streaming|\.\.\.done|>> log scanned).*\n/gm;

export interface CopySource {
  readonly port: number;
  readonly secret: string;
  readonly signal: AbortSignal;
}

/** Sends a copy of the running server's data to each standby that connects, until the signal is aborted. */
export async function serveCopies(
  server: MariadbServer,
  { port, secret, signal }: CopySource,
  log: Log,
): Promise<void> {
  const send = async (socket: TLSSocket): Promise<void> => {
    socket.on('error', () => undefined).setTimeout(SILENCE_MS, () => socket.destroy());
    const { directory } = server;
    const source = [`--defaults-file=${directory.pathOf('my.cnf')}`, `--socket=${directory.pathOf('run/mysqld.sock')}`];
    await pipeProgram({
      program: 'mariadb-backup',
      args: [...source, '--user=root', '--backup', '--stream=xbstream', `--target-dir=${directory.pathOf('run')}`],
      output: (from) => pipeline(from, socket),
      errorNoise: PROGRESS_LINES,
      signal,
    }).catch((error: unknown) => {
      log.error('a copy of the databases could not be sent', { error: messageOf(error) });
      socket.destroy();
    });
  };
  const listener = createServer({ ...TLS, pskCallback: () => Buffer.from(secret) }, (socket) => void send(socket));
  listener.listen({ port: copyPortOf(port), host: server.context.listenAddress, signal });
  await once(listener, 'listening', { signal });
  listener.on('error', (error) =>
    log.error('the listener for copies of the databases failed', { error: String(error) }),
  );
}

/**
 * This node prepares the copy with its own programs, which cannot read the files of a newer series.
 * Returns the writer's version.
 */
export async function assertCanReadCopy(commands: CommandRunner, writer: SqlAccess): Promise<string> {
  const [row] = await withSql(writer, (sql) => sql('SELECT @@version AS version'));
  const { stdout, stderr } = await commands.run({ program: 'mariadb-backup', args: ['--no-defaults', '--version'] });
  const version = row?.['version'] ?? '';
  const fault = describeOlderStandby(stdout + stderr, version);
  if (fault !== null) throw new Error(fault);
  return version;
}

/** Fetches a copy of the writer's data into an empty directory, and makes it ready for a server. */
export async function fetchCopy(
  host: string,
  { port, secret, signal }: CopySource,
  target: string,
): Promise<DataState> {
  const pskCallback = () => ({ psk: Buffer.from(secret), identity: 'standby' });
  const socket = connect({ ...TLS, host, port: copyPortOf(port), pskCallback, checkServerIdentity: () => undefined });
  socket.setKeepAlive(true, 5000).setTimeout(SILENCE_MS, () => socket.destroy(new Error('The writer sends nothing.')));
  try {
    await once(socket, 'secureConnect', { signal });
    await pipeProgram({ program: 'mbstream', args: ['-x', '-C', target], input: socket, signal });
  } finally {
    socket.destroy();
  }
  // The file is called xtrabackup_binlog_info before MariaDB 11.1, and mariadb_backup_binlog_info since.
  const infoFile = (await readdir(target)).find((name) => name.endsWith('backup_binlog_info'));
  const info = infoFile === undefined ? '' : await readFile(join(target, infoFile), 'utf8');
  const copyPosition = info.trim().split(/\s+/)[2];
  if (copyPosition === undefined) throw new Error("The copy is incomplete. The writer's agent logs the reason.");
  await pipeProgram({
    program: 'mariadb-backup',
    args: ['--no-defaults', '--prepare', `--target-dir=${target}`],
    signal,
  });
  return { duty: 'standby', copyPosition };
}

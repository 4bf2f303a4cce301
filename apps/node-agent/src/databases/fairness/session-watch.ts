import { readFile } from 'node:fs/promises';
import { messageOf } from '#libs/errors';
import type { Log } from '../../shared/log.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import { readNodeMegabytes } from '../server/buffer-pool.js';
import type { MariadbServer } from '../server/mariadb-server.js';
import type { Sql, SqlRow } from '../server/sql.js';
import { chooseExcess, type Session } from './choose-excess.js';

const CHECK_MS = 1000;
const SESSIONS = `SELECT p.id AS id, p.user AS user, p.host AS host, p.command AS command, p.state AS state, p.tid AS tid,
    p.memory_used AS memory, t.trx_started AS transaction
  FROM information_schema.processlist p LEFT JOIN information_schema.innodb_trx t ON t.trx_mysql_thread_id = p.id`;
const WAITING = /^(Waiting for|User lock|User sleep|Writing to net)/;

interface Sighting extends Session {
  readonly atMs: number;
  /** When its transaction began. */
  readonly transaction: string | null;
  /** What its thread has written to files. Null while the disk has enough space. */
  readonly fileBytes: number | null;
}

/** The agent's own connections use the socket, and so have no port. */
const isLoggingIn = ({ user, host }: SqlRow): boolean => user === 'unauthenticated user' && /:\d+$/.test(host ?? '');

/** Ends the connections with which one site would use up a server. It has its own loop, so no slow step delays it. */
export class SessionWatch {
  private readonly loop: WakeableLoop;
  private sightings = new Map<string, Sighting>();

  /** `listUsers` returns the site of each database user, or null unless the server is serving. */
  constructor(
    private readonly server: MariadbServer,
    private readonly log: Log,
    listUsers: () => ReadonlyMap<string, string> | null,
  ) {
    const work = async (): Promise<void> => {
      const siteIds = listUsers();
      if (siteIds === null) {
        this.sightings.clear();
        return;
      }
      // The service's own loop reports a server that does not answer.
      await server
        .query((sql) => this.check(sql, siteIds))
        .catch((error: unknown) => log.debug('the database connections were not checked', { error: messageOf(error) }));
    };
    const { clock } = server.context;
    this.loop = new WakeableLoop({ name: 'watching database connections', intervalMs: CHECK_MS, clock, log, work });
  }

  start(): void {
    this.loop.start();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  private async check(sql: Sql, siteIds: ReadonlyMap<string, string>): Promise<void> {
    const isDiskShort = await this.server.directory.isDiskShort();
    const pid = isDiskShort ? (await this.server.findProcess())?.pid : undefined;
    const sightings = new Map<string, Sighting>();
    const rows = await sql(SESSIONS);
    const atMs = this.server.context.clock.monotonicMs();
    for (const row of rows) {
      const [id, siteId] = [row['id'] ?? '', siteIds.get(row['user'] ?? '') ?? null];
      if (siteId === null && !isLoggingIn(row)) continue;
      const fileBytes = pid === undefined || siteId === null ? null : await readFileBytes(pid, row['tid'] ?? '');
      const last = this.sightings.get(id);
      sightings.set(id, continueSighting(last?.siteId === siteId ? last : undefined, row, { siteId, atMs, fileBytes }));
    }
    this.sightings = sightings;
    const excess = chooseExcess([...sightings.values()], { memoryBytes: readNodeMegabytes() * 2 ** 20, isDiskShort });
    for (const { session, reason } of excess) {
      // The connection may have ended meanwhile.
      await sql(`KILL CONNECTION ${Number(session.id)}`).catch(() => undefined);
      if (session.siteId !== null) this.log.warn('ended a database connection', { user: session.user, reason });
    }
  }
}

/** The server's own timer starts again with each statement of a routine, so the agent adds up what it sees. */
function continueSighting(
  last: Sighting | undefined,
  row: SqlRow,
  { siteId, atMs, fileBytes }: Pick<Sighting, 'siteId' | 'atMs' | 'fileBytes'>,
): Sighting {
  const transaction = row['transaction'] ?? null;
  const seconds = (atMs - (last?.atMs ?? atMs)) / 1000;
  const isIdle = siteId !== null && row['command'] === 'Sleep';
  const isBusy = !isIdle || (transaction !== null && transaction === last?.transaction);
  return {
    id: row['id'] ?? '',
    user: row['user'] ?? '',
    siteId,
    atMs,
    transaction,
    fileBytes,
    busySeconds: isBusy ? (last?.busySeconds ?? 0) + seconds : 0,
    workingSeconds: isIdle ? 0 : (last?.workingSeconds ?? 0) + (WAITING.test(row['state'] ?? '') ? 0 : seconds),
    memoryBytes: Number(row['memory']),
    writtenBytes: fileBytes === null ? 0 : fileBytes - (last?.fileBytes ?? fileBytes),
  };
}

/** A connection's thread writes its temporary tables, its sort files and the cache of its transaction itself. */
async function readFileBytes(pid: number, threadId: string): Promise<number | null> {
  const counters = await readFile(`/proc/${pid}/task/${Number(threadId)}/io`, 'utf8').catch(() => '');
  const [, bytes] = /^wchar: (\d+)/m.exec(counters) ?? [];
  return bytes === undefined ? null : Number(bytes);
}

import { pipeline, type Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { createGzip } from 'node:zlib';
import { type CommandPayload, databaseSocketPath, NO_MAIL_GROUP, type ServedSite } from '#libs/contracts';
import { DomainError, messageOf, OwnerConflict, SERVER_UNAVAILABLE } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import { CommandInterrupted } from '../../shared/command-errors.js';
import { asSiteUser, canReadHome, type RunAsSite } from '../../shared/site-user.js';
import { HOUR_MS, withTimeLimit } from '../../shared/time-limit.js';
import { until } from '../../shared/until.js';
import { withSql } from '../server/sql.js';
import { type ImportResult, markAsPrevious } from './database-transfers.js';
import { assertClientInstalled, dumpDatabase, isDatabaseEmpty, nameDump } from './dump-database.js';
import { chooseDecoder, type DumpDecoder, HEAD_BYTES } from './dump-file.js';
import { summarizeNotes } from './dumping/dump-notes.js';
import { DumpRewriter, rewriteDump } from './rewriting/dump-rewriter.js';
import { loadGuarded } from './guarded-load.js';
import {
  type DumpLoad,
  explainStoppedImport,
  explainUndoneImport,
  explainUnsaved,
  loadDump,
  readDumpTarget,
} from './load-dump.js';
import { nameUnfinished } from './temporary-dumps.js';

export interface SiteDumpsOptions {
  readonly sites: () => readonly Pick<ServedSite, 'user' | 'uid' | 'state'>[];
  readonly www: string;
  /** Where the sockets of the database services are, if not in the usual place. */
  readonly runDirectory?: string;
  readonly clock: Clock;
}

interface Transfer extends Pick<DumpLoad, 'access' | 'name'> {
  readonly uid: number;
  readonly directory: string;
  readonly signal: AbortSignal;
}

interface WrittenDump {
  readonly file: string;
  readonly notes: readonly string[];
}

interface PreparedImport {
  readonly decode: DumpDecoder;
  readonly previous: WrittenDump | null;
  readonly rewriter: DumpRewriter;
}

type Guard = NonNullable<CommandPayload<'database.site-dump'>['guard']>;

const CLEANUP_MS = 30_000;
/** How long a node that has just started may take to mount the site's store. */
const MOUNT_SECONDS = 120;
const WITHOUT_DEFINERS = 'DEFINER clauses were removed. Views, triggers and routines belong to the importing user.';
const WITHOUT_PROGRAMS = 'The dump has no triggers, routines or events, because a read-only user cannot see them.';

/**
 * Writes and loads dumps in a site's directory. Files are accessed as the site's Linux user, and the database as one
 * of the site's database users or as its import user, so a customer reaches nothing outside the site.
 */
export class SiteDumps {
  constructor(private readonly options: SiteDumpsOptions) {}

  async transfer(order: CommandPayload<'database.site-dump'>): Promise<WrittenDump | ImportResult> {
    const { sites, www, runDirectory, clock } = this.options;
    const { database: name, user, password, file } = order;
    if (Date.parse(order.until) < clock.now().getTime())
      throw new DomainError('conflict', 'The request reached this node too late, so nothing was done.', {
        forOwner: 'The request arrived too late, so nothing was done. Try again.',
      });
    const site = sites().find((one) => one.user === order.site && one.state === 'active');
    if (site === undefined)
      throw new DomainError('conflict', `The site ${order.site} is not active on this node.`, {
        forOwner: SERVER_UNAVAILABLE,
      });
    await assertClientInstalled();
    const access = { user, password, socketPath: databaseSocketPath(order.serviceId, runDirectory) };
    await withSql(access, (sql) => sql('USE ??', [name])).catch((cause: unknown) => {
      throw new DomainError('conflict', `${user} cannot open the database ${name}: ${messageOf(cause)}`, {
        cause,
        forOwner: `${user} cannot open the database ${name}. Check its password, and that it may use this database.`,
      });
    });
    return withTimeLimit<WrittenDump | ImportResult>(clock, HOUR_MS, 'The transfer', (signal) => {
      const transfer = { access, name, signal, uid: site.uid, directory: `${www}/${site.user}/dumps` };
      return file === null ? this.dump(transfer) : this.import(transfer, file, order.guard);
    });
  }

  /**
   * Deletes what an interrupted transfer was writing. Only the guard on the database's node knows whether an import has
   * taken effect, so the manager prefers its word.
   */
  async settle({ site: user, file }: CommandPayload<'database.site-dump'>): Promise<never> {
    const { sites, www, clock } = this.options;
    const uid = sites().find((one) => one.user === user)?.uid;
    if (uid !== undefined) {
      const [run, home] = [asSiteUser(uid), `${www}/${user}`];
      await until(() => canReadHome(uid, home), MOUNT_SECONDS, clock, 1000);
      const search = [`${home}/dumps`, '-maxdepth', '1', '-name', nameUnfinished('*'), '-delete'];
      await run('/usr/bin/env', ['-C', '/', '/usr/bin/find', ...search], {
        signal: AbortSignal.timeout(CLEANUP_MS),
      }).catch(() => undefined);
    }
    throw file === null
      ? new CommandInterrupted('dump', 'The database is unchanged. Start the dump again.')
      : new CommandInterrupted(
          'import',
          'The database has either the whole dump or its previous contents. Import the dump again.',
        );
  }

  private async dump({ access, name, uid, directory, signal }: Transfer): Promise<WrittenDump> {
    const run = asSiteUser(uid);
    const fileName = nameDump(name, this.options.clock.now());
    const [file, unfinished] = [`${directory}/${fileName}`, `${directory}/${nameUnfinished(fileName)}`];
    const seesPrograms = await hasPrivilege({ access, name }, 'TRIGGER');
    const output = (sql: Readable): Promise<void> => {
      const input = pipeline(sql, createGzip(), () => undefined);
      return run('/usr/bin/dd', [`of=${unfinished}`, 'bs=64K', 'conv=fsync', 'status=none'], { input, signal });
    };
    await run('/usr/bin/mkdir', ['-p', '-m', '0700', directory], { signal });
    try {
      // The customer may have created the directory with a mode that lets the web server in.
      await run('/usr/bin/install', ['-T', '-m', '0600', '/dev/null', unfinished], { signal });
      const notes = summarizeNotes(await dumpDatabase({ access, name, output, signal }));
      await run('/usr/bin/mv', ['-T', unfinished, file], { signal });
      return { file, notes: seesPrograms ? notes : [WITHOUT_PROGRAMS, ...notes] };
    } catch (error) {
      await run('/usr/bin/rm', ['-f', unfinished], { signal: AbortSignal.timeout(CLEANUP_MS) }).catch(() => undefined);
      throw error;
    }
  }

  private async savePrevious(transfer: Transfer): Promise<WrittenDump> {
    const { file, notes } = await this.dump(transfer).catch(explainUnsaved);
    return { file, notes: notes.map(markAsPrevious) };
  }

  private async import(transfer: Transfer, file: string, guard: Guard | undefined): Promise<ImportResult> {
    const { access, name, uid, directory, signal } = transfer;
    const withFile = (output: (contents: Readable) => Promise<void>): Promise<void> =>
      asDumpReader(uid)('/usr/bin/cat', [`${directory}/${file}`], { output, signal });
    const prepare = async (): Promise<PreparedImport> => {
      const decode = await chooseDecoder(file, await readHead(transfer, file), withFile);
      await assertMayCreate(transfer);
      const previous = (await isDatabaseEmpty(access, name)) ? null : await this.savePrevious(transfer);
      return { decode, previous, rewriter: new DumpRewriter(await readDumpTarget(access, name)) };
    };
    const load = async ({ decode, previous, rewriter }: PreparedImport, login: Transfer['access']): Promise<void> => {
      const output = (contents: Readable): Promise<void> => {
        const sql = rewriteDump(decode(contents), rewriter);
        return loadDump({ access: login, name, runsAs: { uid, gid: uid }, sql, signal });
      };
      await withFile(output).catch((error: unknown) => {
        throw guard === undefined
          ? explainStoppedImport(file, previous?.file ?? null, error, previous?.notes)
          : explainUndoneImport(file, error);
      });
    };
    const loadUnguarded = async (): Promise<PreparedImport> => {
      const prepared = await prepare();
      await load(prepared, access);
      return prepared;
    };
    const { previous, rewriter } = await (guard === undefined
      ? loadUnguarded()
      : loadGuarded({ access, guard, clock: this.options.clock, signal, prepare, load }));
    const notes = [
      ...(previous?.notes ?? []),
      ...rewriter.notes,
      ...(rewriter.definers.size > 0 ? [WITHOUT_DEFINERS] : []),
    ];
    return { previousDump: previous?.file ?? null, notes };
  }
}

/** A dump can be a link to a message in the site's mailboxes, which the error of its import would quote. */
const asDumpReader = (uid: number): RunAsSite => asSiteUser(uid, { gid: NO_MAIL_GROUP });

async function hasPrivilege({ access, name }: Pick<Transfer, 'access' | 'name'>, privilege: string): Promise<boolean> {
  const query = 'SELECT 1 FROM information_schema.schema_privileges WHERE ? LIKE table_schema AND privilege_type = ?';
  return (await withSql(access, (sql) => sql(query, [name, privilege]))).length > 0;
}

/** Over its quota, a database's users may drop tables but not create them, so a dump would only destroy data. */
async function assertMayCreate({ access, name }: Transfer): Promise<void> {
  if (await hasPrivilege({ access, name }, 'CREATE')) return;
  const remedy = 'If the database is over its quota, make it smaller or have the quota raised first.';
  throw new OwnerConflict(`Nothing was imported, because this user may not create tables in ${name}. ${remedy}`);
}

async function readHead({ uid, directory, signal }: Transfer, file: string): Promise<string> {
  const [run, path] = [asDumpReader(uid), `${directory}/${file}`];
  await run('/usr/bin/test', ['-f', path, '-a', '-r', path], { signal }).catch((cause: unknown) => {
    const message = `The site has no readable file dumps/${file}. Upload it there.`;
    throw new DomainError('not-found', message, { cause, forOwner: message });
  });
  let head = '';
  const output = async (bytes: Readable): Promise<void> => void (head = (await buffer(bytes)).toString('hex'));
  await run('/usr/bin/head', ['-c', String(HEAD_BYTES), path], { output, signal });
  return head;
}

import { existsSync, statSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { type ChangeAnswer, type ChangeOptions, idempotent, reportChange, WAIT_OPTION } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import { safeText } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import {
  downloadFile,
  isLocalPath,
  nameUniquely,
  type RemoteFile,
  SITE_FILE,
  uploadFile,
} from '../sites/files/transfers.js';
import { siteOf } from '../sites/lookup/find-site.js';

interface DumpOptions extends ChangeOptions {
  readonly databaseUser?: string;
  readonly inSite?: boolean;
}

/** The results of the operations that dump and import. */
interface Transferred {
  readonly file?: string;
  readonly previousDump?: string | null;
  readonly notes?: readonly string[];
}

/** A node ends a dump after an hour. */
const DUMP_SECONDS = '3700';

const withPlaceOptions = (command: Command): Command =>
  command
    .option('--in-site', 'use the directory "dumps" of the site instead of the import directory; a grant needs this')
    .option('--database-user <name>', 'like --in-site, but log in as this user')
    .option(...WAIT_OPTION);

/** Adds `databases dump` and `databases import`. */
export function addDumps(databases: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const readLogin = async ({ databaseUser: user }: DumpOptions): Promise<{ user?: string; password?: string }> =>
    user === undefined ? {} : { user, password: await prompt.secret(`Password of ${user}: `) };

  withPlaceOptions(databases.command('dump <site> <name> [target]'))
    .description("write a dump into the import directory of the database's node, or download it to a target")
    .action(async (site: string, name: string, target: string | undefined, options: DumpOptions, command: Command) => {
      const session = sessionOf(command);
      if (target !== undefined) assertFreeTarget(target);
      const params = await findDatabase(session, site, name);
      const answer =
        target !== undefined || isInSite(options)
          ? await session.api.POST('/api/v1/databases/{id}/site-dumps', { params, body: await readLogin(options) })
          : await session.api.POST('/api/v1/databases/{id}/dump', { params });
      const waiting =
        target === undefined ? options : { wait: typeof options.wait === 'string' ? options.wait : DUMP_SECONDS };
      const { file } = await reportTransfer(session, unwrap(answer).body, waiting);
      if (target === undefined || file === undefined) return;
      const dump = await locateDump(session, site, basename(file));
      // The report is on standard output, so a target of "-" is only a name.
      await downloadFile(session, dump, resolve(target), false);
      if (isInSite(options)) return;
      await removeCopy(session, dump);
    });

  withPlaceOptions(databases.command('import <site> <name> <file>'))
    .description('load a .sql, .sql.gz or .zip file: a path such as ./shop.sql, or a name in the import directory')
    .action(async (site: string, name: string, source: string, options: DumpOptions, command: Command) => {
      const session = sessionOf(command);
      const [params, login] = [await findDatabase(session, site, name), await readLogin(options)];
      const file = isLocalPath(source) ? nameUniquely(source) : source;
      if (isLocalPath(source)) await uploadFile(session, source, await locateDump(session, site, file), true);
      const answer =
        isLocalPath(source) || isInSite(options)
          ? await session.api.POST('/api/v1/databases/{id}/site-dumps/import', { params, body: { ...login, file } })
          : await session.api.POST('/api/v1/databases/{id}/import', { params, body: { file } });
      await reportTransfer(session, unwrap(answer).body, options);
      // Without --wait, the node is still reading the file.
      if (isLocalPath(source) && options.wait !== undefined && !isInSite(options))
        await removeCopy(session, await locateDump(session, site, file));
    });
}

const isInSite = ({ inSite, databaseUser }: DumpOptions): boolean => inSite === true || databaseUser !== undefined;

/** A dump can take an hour, so its target is checked first. */
function assertFreeTarget(target: string): void {
  const directory = target.endsWith('/') ? target : dirname(target);
  if (!existsSync(directory)) throw new UsageError(`The directory ${directory} does not exist.`);
  if (existsSync(target) && !statSync(target).isDirectory()) throw new UsageError(`${target} already exists.`);
}

async function removeCopy(session: Session, { id, path }: RemoteFile): Promise<void> {
  const removal = { params: { path: { id } }, body: { paths: [path] } };
  unwrap(await session.api.POST('/api/v1/sites/{id}/files/remove', removal));
  session.printer.note(safeText(`Deleted the temporary copy ${path}.`));
}

async function findDatabase(session: Session, site: string, name: string) {
  return { path: { id: await new KindRequests(session, kindOf('database'), site).findId(name) }, header: idempotent() };
}

async function locateDump(session: Session, site: string, name: string): Promise<RemoteFile> {
  return { route: SITE_FILE, id: (await siteOf(session, site)).body.id, path: `dumps/${name}` };
}

async function reportTransfer(session: Session, answer: ChangeAnswer, options: ChangeOptions): Promise<Transferred> {
  const result = ((await reportChange(session, answer, options))?.result ?? {}) as Transferred;
  const { file, previousDump, notes = [] } = result;
  if (file !== undefined) session.printer.note(safeText(`The dump is in ${file}.`));
  for (const note of notes) session.printer.note(safeText(note));
  if (typeof previousDump === 'string') session.printer.note(safeText(`The previous contents are in ${previousDump}.`));
  return result;
}

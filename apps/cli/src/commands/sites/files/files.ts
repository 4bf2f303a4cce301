import { basename, posix } from 'node:path';
import type { Command } from 'commander';
import { type ApiClient, escapeFileName, type Schemas, toPlainFileName, unwrap } from '#libs/api-client';
import { FILE_LIMITS } from '#libs/contracts';
import { sizeText } from '../../../output/sizes.js';
import { type Column, safeText } from '../../../output/table.js';
import type { Session, SessionOf } from '../../../session.js';
import { nodeIdOf } from '../../nodes/nodes.js';
import { siteOf } from '../lookup/find-site.js';
import { downloadFile, IMPORT_FILE, SITE_FILE, uploadFile } from './transfers.js';
import { type ZipEncodingOption, zipEncodingOption } from './zip-encoding.js';

type Entry = Schemas['FileEntryView'];
type Send = (
  api: ApiClient,
  params: { path: { id: string } },
) => Promise<{ response: Response; error?: unknown; data?: Schemas['UnpackWarningsView'] | undefined }>;

interface ReplaceOption {
  readonly replace: boolean;
}

const REPLACE_OPTION = ['--replace', 'replace existing files', false] as const;
const COLUMNS: readonly Column<Entry>[] = [
  { heading: 'MODE', cell: ({ mode }) => mode },
  { heading: 'SIZE', cell: ({ kind, bytes }) => (kind === 'file' ? sizeText(bytes) : kind) },
  { heading: 'MODIFIED', cell: ({ modifiedAt }) => modifiedAt },
  { heading: 'NAME', cell: ({ name, linkTarget }) => (linkTarget === null ? name : `${name} -> ${linkTarget}`) },
];

const findSiteId = async (session: Session, site: string): Promise<string> => (await siteOf(session, site)).body.id;

/** Adds `files`. */
export function addFiles(program: Command, sessionOf: SessionOf): void {
  const files = program.command('files').description('upload, download and manage the files of sites');
  addTransfers(files, sessionOf);
  addChanges(files, sessionOf);
  addImportFiles(
    files.command('imports').description("manage the archives and dumps in a node's import directory"),
    sessionOf,
  );
}

function addTransfers(files: Command, sessionOf: SessionOf): void {
  files
    .command('list <site> [directory]')
    .description("list a directory; all paths start at the site's directory, whose pages are in html")
    .option('--search <text>', 'list only names that contain this text')
    .action(async (site: string, path: string | undefined, { search = '' }: { search?: string }, command: Command) => {
      const session = sessionOf(command);
      const [id, limit] = [await findSiteId(session, site), FILE_LIMITS.entries];
      const items: Entry[] = [];
      for (let offset = 0, total = 1; offset < total; offset += limit) {
        const params = { path: { id }, query: { path: path ?? '', search, offset, limit } };
        const { body } = unwrap(await session.api.GET('/api/v1/sites/{id}/files', { params }));
        items.push(...body.entries);
        ({ total } = body);
      }
      session.printer.list({ items }, COLUMNS);
    });
  files
    .command('upload <site> <file> <path>')
    .description('upload a file from this computer; a path that ends in / is its directory')
    .option(...REPLACE_OPTION)
    .action(async (site: string, local: string, to: string, { replace }: ReplaceOption, command: Command) => {
      const session = sessionOf(command);
      const path = to.endsWith('/') ? to + escapeFileName(basename(local)) : to;
      await uploadFile(session, local, { route: SITE_FILE, id: await findSiteId(session, site), path }, replace);
    });
  files
    .command('download <site> <path> [target]')
    .description('download a file, or a directory as an archive, by default into the current directory; - prints it')
    .option(...REPLACE_OPTION)
    .action(
      async (site: string, path: string, to: string | undefined, { replace }: ReplaceOption, command: Command) => {
        const session = sessionOf(command);
        await downloadFile(
          session,
          { route: SITE_FILE, id: await findSiteId(session, site), path },
          to ?? '.',
          replace,
        );
      },
    );
}

function addChanges(files: Command, sessionOf: SessionOf): void {
  const change = async (site: string, done: string, send: Send): Promise<void> => {
    const session = sessionOf(files);
    const answer = await send(session.withTimeout(FILE_LIMITS.workMs), {
      path: { id: await findSiteId(session, site) },
    });
    unwrap(answer);
    for (const line of [done, ...(answer.data?.warnings ?? [])]) session.printer.note(safeText(line));
  };
  files
    .command('mkdir <site> <path>')
    .description('create a directory, with its parents')
    .action((site: string, path: string) =>
      change(site, `Created ${path}.`, (api, params) =>
        api.POST('/api/v1/sites/{id}/files/make-directory', { params, body: { path } }),
      ),
    );
  files
    .command('move <site> <path> <target>')
    .description('rename or move a file or directory; a target that ends in / is its new directory')
    .action((site: string, path: string, to: string) =>
      change(site, `Moved ${path} to ${to}.`, (api, params) =>
        api.POST('/api/v1/sites/{id}/files/move', { params, body: { paths: [path], to } }),
      ),
    );
  files
    .command('copy <site> <path> <target>')
    .description('copy a file or directory; a target that ends in / is the directory of the copy')
    .action((site: string, path: string, to: string) =>
      change(site, `Copied ${path} to ${to}.`, (api, params) =>
        api.POST('/api/v1/sites/{id}/files/copy', { params, body: { paths: [path], to } }),
      ),
    );
  files
    .command('remove <site> <path...>')
    .description('permanently delete files, and directories with their contents')
    .action((site: string, paths: string[]) =>
      change(site, `Deleted ${paths.join(', ')}.`, (api, params) =>
        api.POST('/api/v1/sites/{id}/files/remove', { params, body: { paths } }),
      ),
    );
  files
    .command('chmod <site> <mode> <path...>')
    .description('set permissions, such as 644')
    .option('--recursive', 'also change the contents of directories; with 644, directories get 755', false)
    .action((site: string, mode: string, paths: string[], { recursive: isRecursive }: { recursive: boolean }) =>
      change(site, `Set the permissions to ${mode}.`, (api, params) =>
        api.POST('/api/v1/sites/{id}/files/set-mode', { params, body: { paths, mode, isRecursive } }),
      ),
    );
  files
    .command('pack <site> <archive> <path...>')
    .description('pack files and directories into a new .zip or .tar.gz archive in the site')
    .action((site: string, to: string, paths: string[]) =>
      change(site, `Created ${to}.`, (api, params) =>
        api.POST('/api/v1/sites/{id}/files/pack', { params, body: { paths, to } }),
      ),
    );
  files
    .command('unpack <site> <archive> [directory]')
    .description("unpack an archive in the site, by default into the archive's directory")
    .option(...REPLACE_OPTION)
    .addOption(zipEncodingOption())
    .action((site: string, path: string, to: string | undefined, options: ReplaceOption & ZipEncodingOption) => {
      const { replace, encoding } = options;
      const body = { path, to: to ?? posix.dirname(path), replacesFiles: replace, ...(encoding && { encoding }) };
      return change(site, `Unpacked ${path}.`, (api, params) =>
        api.POST('/api/v1/sites/{id}/files/unpack', { params, body }),
      );
    });
}

function addImportFiles(imports: Command, sessionOf: SessionOf): void {
  imports
    .command('list <node>')
    .description("list a node's import directory")
    .action(async (node: string) => {
      const session = sessionOf(imports);
      const params = { path: { id: await nodeIdOf(session, node) } };
      const { body } = unwrap(await session.api.GET('/api/v1/nodes/{id}/import-files', { params }));
      session.printer.list({ items: body.entries }, COLUMNS);
    });
  imports
    .command('upload <node> <file>')
    .description('upload an archive or a dump from this computer')
    .option(...REPLACE_OPTION)
    .action(async (node: string, local: string, { replace }: ReplaceOption) => {
      const [session, path] = [sessionOf(imports), toPlainFileName(basename(local))];
      await uploadFile(session, local, { route: IMPORT_FILE, id: await nodeIdOf(session, node), path }, replace);
    });
  imports
    .command('download <node> <name> [target]')
    .description('download a file, by default into the current directory; - prints it')
    .option(...REPLACE_OPTION)
    .action(async (node: string, path: string, to: string | undefined, { replace }: ReplaceOption) => {
      const session = sessionOf(imports);
      await downloadFile(session, { route: IMPORT_FILE, id: await nodeIdOf(session, node), path }, to ?? '.', replace);
    });
  imports
    .command('remove <node> <name...>')
    .description("permanently delete entries of a node's import directory")
    .action(async (node: string, paths: string[]) => {
      const session = sessionOf(imports);
      const request = { params: { path: { id: await nodeIdOf(session, node) } }, body: { paths } };
      unwrap(await session.withTimeout(FILE_LIMITS.workMs).POST('/api/v1/nodes/{id}/import-files/remove', request));
      session.printer.note(safeText(`Deleted ${paths.join(', ')}.`));
    });
}

import { dirname } from 'node:path';
import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  asChange,
  changeQuery,
  idempotent,
  reportChange,
  reportStoredChange,
  type ChangeOptions,
} from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import { asList, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { type EncodingOption, encodingOption, readEncodedText } from '../../text-file.js';
import { includedFiles } from './included-files.js';

type ImportView = Schemas['ImportView'];
type FoundService = Schemas['ImportedServiceView'];

const COLUMNS: readonly Column<Schemas['ImportSummaryView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'SOURCE', cell: ({ source }) => source },
  { heading: 'WATCHED', cell: ({ counts }) => counts.shadow },
  { heading: 'ADOPTED', cell: ({ counts }) => counts.adopted },
  { heading: 'SKIPPED', cell: ({ counts }) => counts.skipped },
  { heading: 'UNSUPPORTED', cell: ({ counts }) => counts.notTaken },
  { heading: 'AT', cell: ({ createdAt }) => createdAt },
];

/** Summarises, per director, how many steps adopting the service would need. */
function shadowText({ shadows, takenBy }: FoundService): string[] {
  if (takenBy) return [`refused: the cluster has it as ${takenBy.name}`];
  return shadows.map(({ directorName, presence, steps }) => {
    if (steps === null) return `${directorName}: unknown`;
    const count = steps.length === 0 ? 'nothing to do' : `${steps.length} ${steps.length === 1 ? 'step' : 'steps'}`;
    return `${directorName}: ${presence}, ${count}`;
  });
}

const SERVICES: readonly Column<FoundService>[] = [
  { heading: 'NUMBER', cell: ({ number }) => number },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'SERVICE', cell: ({ key }) => key },
  { heading: 'LINE', cell: ({ source }) => `${source.file}:${source.line}` },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'ON ADOPTION', cell: shadowText },
];

interface FileOptions extends EncodingOption {
  readonly director?: string;
  readonly configId?: string;
  readonly dryRun?: boolean;
}

interface AdoptOptions extends ChangeOptions {
  readonly name?: string;
  readonly acceptRemovals?: boolean;
}

/** Adds `import keepalived FILE | ldirectord FILE | table FILE | director | list | show | adopt | skip | resume | remove`. */
export function addImports(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('import').description('migrate services from keepalived, ldirectord or ipvsadm');
  addSources(noun, sessionOf);

  asList(noun.command('list'))
    .description('list imports')
    .action(async (options: ListOptions, command: Command) => {
      const session = sessionOf(command);
      const page = (query: ListQuery) => session.api.GET('/api/v1/imports', { params: { query } });
      session.printer.list(await listAll(page, options), COLUMNS);
    });

  noun
    .command('show <import> [number]')
    .description('show the services found, the directives not imported, and what adoption would change')
    .action(async (id: string, number: string | undefined, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/imports/{id}', { params: { path: { id } } }));
      if (number === undefined) show(session, body);
      else showOne(session, body, number);
    });

  asChange(noun.command('adopt <import> <number>'))
    .description('adopt an imported service, keeping its connections and counters')
    .option('--name <name>', 'service name, instead of the suggested one')
    .option('--accept-removals', 'allow removing real servers that are in the IPVS table but not in the import')
    .action(async (id: string, number: string, options: AdoptOptions, command: Command) => {
      const session = sessionOf(command);
      const { name, acceptRemovals } = options;
      const body = {
        ...(name === undefined ? {} : { name }),
        ...(acceptRemovals === undefined ? {} : { acceptRemovals }),
      };
      const params = { path: { id, number: wholeNumber(number) }, header: idempotent(), query: changeQuery(options) };
      const answer = await session.api.POST('/api/v1/imports/{id}/services/{number}/adopt', { params, body });
      await reportChange(session, unwrap(answer).body, options);
    });

  noun
    .command('skip <import> <number>')
    .description('skip a service and leave it to the program that manages it now')
    .action(async (id: string, number: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id, number: wholeNumber(number) }, header: idempotent() };
      show(session, unwrap(await session.api.POST('/api/v1/imports/{id}/services/{number}/skip', { params })).body);
    });

  noun
    .command('resume <import> <number>')
    .description('watch a skipped service again')
    .action(async (id: string, number: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id, number: wholeNumber(number) }, header: idempotent() };
      show(session, unwrap(await session.api.POST('/api/v1/imports/{id}/services/{number}/resume', { params })).body);
    });

  asChange(noun.command('remove <import>'))
    .description('remove an import; adopted services are kept')
    .action(async (id: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id }, header: { 'If-Match': '*' }, query: changeQuery(options) };
      unwrap(await session.api.DELETE('/api/v1/imports/{id}', { params }));
      reportStoredChange(session, null, options, 'Removed the import.');
    });
}

/** Adds the commands that create an import from a file or from a director's live IPVS table. */
function addSources(noun: Command, sessionOf: SessionOf): void {
  const sources = [
    ['keepalived <file>', 'keepalived', 'import keepalived.conf and the files that it includes'],
    ['ldirectord <file>', 'ldirectord', 'import ldirectord.cf'],
    ['table <file>', 'ipvsadm-save', 'import the output of "ipvsadm -Sn"'],
  ] as const;
  for (const [usage, source, about] of sources) {
    const command = withDirector(noun.command(usage)).description(about).addOption(encodingOption());
    if (source === 'keepalived')
      command.option(
        '--config-id <name>',
        "the value of keepalived's -i option, which selects lines that start with @name",
      );
    command.action(async (file: string, options: FileOptions, self: Command) => {
      const session = sessionOf(self);
      const read = (path: string): string => readEncodedText(path, options, session.printer);
      const text = read(file);
      const { configId } = options;
      const files = source === 'keepalived' ? await includedFiles(text, dirname(file), configId, read) : [];
      const body = {
        source,
        text,
        ...(files.length === 0 ? {} : { files }),
        ...(configId === undefined ? {} : { configId }),
      };
      await create(session, body, options);
    });
  }
  withDirector(noun.command('director'))
    .description("import a director's live IPVS table, except the cluster's own services")
    .action(async (options: FileOptions, self: Command) => create(sessionOf(self), { source: 'director' }, options));
}

const withDirector = (command: Command): Command =>
  command
    .addOption(new Option('--director <id>', 'the director to compare with (default: all)'))
    .option('--dry-run', 'show what would be imported without saving it');

async function create(session: Session, body: Schemas['CreateImport'], options: FileOptions): Promise<void> {
  const { director: directorId } = options;
  const answer = await session.api.POST('/api/v1/imports', {
    params: { header: idempotent(), query: changeQuery(options) },
    body: { ...body, ...(directorId === undefined ? {} : { directorId }) },
  });
  show(session, unwrap(answer).body);
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

function show({ printer }: Session, view: ImportView): void {
  printer.table(view, view.services, SERVICES);
  printer.note(
    `Import ${view.id}: ${counted(view.services.length, 'service')} found, ${counted(view.notTaken.length, 'directive')} not imported.`,
  );
  for (const { file, line, text, why, whatInstead } of view.notTaken) {
    printer.note(`  ${file}:${line}: ${text}\n      ${why}.${whatInstead === null ? '' : ` → ${whatInstead}`}`);
  }
}

function showOne({ printer }: Session, view: ImportView, number: string): void {
  const service = view.services.find((one) => one.number === wholeNumber(number));
  if (service === undefined) throw new UsageError(`The import has no service ${number}.`);
  const { name, key, state, source, remarks, virtualServiceId } = service;
  printer.object(service, { name, key, state, source: `${source.file}:${source.line}`, remarks, virtualServiceId });
  if (service.takenBy) printer.note(`It cannot be adopted, because the cluster has it as ${service.takenBy.name}.`);
  for (const { directorName, presence, steps } of service.shadows) {
    printer.note(`${directorName}: ${presence}`);
    for (const { command, reason } of steps ?? []) printer.note(`  ${command}   (${reason})`);
  }
}

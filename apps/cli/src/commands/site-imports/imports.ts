import { type Command, Option } from 'commander';
import { ApiProblem, unwrap, type Schemas } from '#libs/api-client';
import { asChange, idempotent, reportChange, secondsOf, type ChangeOptions } from '../../change.js';
import { sizeText } from '../../output/sizes.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { isLocalPath, nameUniquely, uploadSource } from '../sites/files/transfers.js';
import { type ZipEncodingOption, zipEncodingOption } from '../sites/files/zip-encoding.js';
import { siteOf } from '../sites/lookup/find-site.js';
import { findMailService } from '../mail/mail-services.js';
import { importMail } from '../mail/mail.js';

interface ImportOptions extends ChangeOptions, ZipEncodingOption {
  readonly from?: string;
  readonly cpanel?: boolean;
  readonly databases?: string;
  readonly service?: string;
}

const ACCOUNT_SECONDS = 6 * 3600;

const SOURCES: readonly Column<Schemas['ImportSourceView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'KIND', cell: ({ kind }) => kind },
  { heading: 'SIZE', cell: ({ bytes }) => sizeText(bytes) },
  { heading: 'CHANGED', cell: ({ changedAt }) => changedAt },
];
const LEFT_OUT: readonly Column<Schemas['ImportLeftOutView']>[] = [
  { heading: 'SKIPPED', cell: ({ path }) => path },
  { heading: 'FILES', cell: ({ files }) => files },
  { heading: 'SIZE', cell: ({ bytes }) => sizeText(bytes) },
];

/** Adds `sites import`, which imports web files exported from another hosting panel. */
export function addImports(noun: Command, sessionOf: SessionOf): void {
  asChange(noun.command('import <site> [source]'))
    .description('import web files exported from another hosting panel; without a source, list the available sources')
    .option('--from <directory>', 'directory in the source that contains the web files (default: detected)')
    .addOption(zipEncodingOption())
    .option('--cpanel', 'also import the databases, cron jobs, DNS zones and mail of a full cPanel backup')
    .addOption(
      new Option('--databases <names>', "import only these databases of the cPanel backup; '' for none").implies({
        cpanel: true,
      }),
    )
    .addOption(
      new Option('--service <name>', 'the database service for these databases, if there are several').implies({
        cpanel: true,
      }),
    )
    .action(async (name: string, named: string | undefined, options: ImportOptions, command: Command) => {
      const session = sessionOf(command);
      const { id } = (await siteOf(session, name)).body;
      const params = { path: { id }, header: idempotent() };
      const source = named === undefined ? named : await provideSource(session, id, named, options);
      const { from, encoding, dryRun } = options;
      const pages = { ...(from === undefined ? {} : { from }), ...(encoding && { encoding }) };
      if (source === undefined || dryRun === true) {
        const body = source === undefined ? {} : { source, ...pages };
        const answer = await session.api.POST('/api/v1/sites/{id}/import/examine', { params, body });
        printExamination(session, name, unwrap(answer).body);
        if (options.cpanel === true) session.printer.note('This preview shows only the web files.');
        return;
      }
      if (options.cpanel === true) {
        await checkFiles(session, id, { source, ...pages });
        await importAccount(session, id, source, options);
      }
      const answer = await session.api.POST('/api/v1/sites/{id}/import', { params, body: { source, ...pages } });
      const operation = await reportChange(session, unwrap(answer).body, options);
      const { leftOut = [], former, warnings = [] } = (operation?.result ?? {}) as Partial<Imported>;
      if (leftOut.length > 0) session.printer.note(`Skipped: ${leftOut.map(({ path }) => path).join(', ')}.`);
      if (former !== undefined)
        session.printer.note(`The previous web files were moved to ${former}, next to the new ones.`);
      // The last lines of the log can arrive after the operation has ended.
      for (const warning of warnings)
        if (operation?.log.some(({ line }) => line.endsWith(warning)) !== true) session.printer.note(warning);
      if (options.cpanel !== true) return;
      if ((await findMailService(session)) === undefined)
        session.printer.note('The mail was skipped, because the cluster has no mail service.');
      else await importMail(session, id, source);
    });
}

/** Uploads a source that is on this computer to each node that imports a part of it. Returns its name there. */
async function provideSource(session: Session, id: string, source: string, options: ImportOptions): Promise<string> {
  if (!isLocalPath(source)) return source;
  const answer = await session.api.POST('/api/v1/sites/{id}/import/examine', { params: { path: { id } }, body: {} });
  const nodes = [unwrap(answer).body.node, ...(options.cpanel === true ? await listDataNodes(session, options) : [])];
  const name = nameUniquely(source);
  for (const node of new Set(nodes)) await uploadSource(session, source, node, options, name);
  return name;
}

/** Returns the nodes that serve the databases and the mail. */
async function listDataNodes(session: Session, { service }: ImportOptions): Promise<string[]> {
  const { items } = unwrap(await session.api.GET('/api/v1/database-services')).body;
  const writers = items.filter(({ name }) => name === (service ?? name)).map(({ status }) => status.writer);
  return [...writers, (await findMailService(session))?.status.holder].filter((name) => typeof name === 'string');
}

/** Throws if the files would be refused, so that no database is replaced for an import that cannot be finished. */
async function checkFiles(session: Session, id: string, files: Schemas['ImportSite']): Promise<void> {
  const request = { params: { path: { id } }, body: { ...files, isStrict: true } };
  try {
    unwrap(await session.api.POST('/api/v1/sites/{id}/import/examine', request));
  } catch (error) {
    if (!(error instanceof ApiProblem) || error.code !== 'command-timeout') throw error;
    session.printer.note(`${files.source} is too large to check in advance whether its files fit into the site.`);
  }
}

/** Always waits, because the pages must not be served before their data is there. WordPress would offer its installer. */
async function importAccount(
  session: Session,
  id: string,
  source: string,
  { databases, service, wait }: ImportOptions,
): Promise<void> {
  const body = {
    source,
    ...(databases === undefined ? {} : { databases: databases.split(/[\s,]+/).filter(Boolean) }),
    ...(service === undefined ? {} : { service }),
  };
  const params = { path: { id }, header: idempotent() };
  const { operation } = unwrap(await session.api.POST('/api/v1/sites/{id}/import/cpanel', { params, body })).body;
  if (operation !== null) await session.follow(operation, typeof wait === 'string' ? secondsOf(wait) : ACCOUNT_SECONDS);
}

/** The result of an import operation. */
interface Imported {
  readonly leftOut: readonly Schemas['ImportLeftOutView'][];
  readonly former: string;
  readonly warnings: readonly string[];
}

function printExamination({ printer }: Session, site: string, examination: Schemas['ImportExaminationView']): void {
  const { node, folder, sources, plan, roomBytes } = examination;
  if (plan === null) {
    printer.table(examination, sources, SOURCES);
    printer.note(`Name an archive on this computer, such as ./shop.tar.gz, or first copy it to ${folder} on ${node}.`);
    return;
  }
  printer.table(examination, plan.leftOut, LEFT_OUT);
  if (plan.from === null) {
    printer.note(
      `Web files were found in ${plan.choices.join(', ')}. Choose one directory, such as --from ${plan.choices[0] ?? ''}`,
    );
    return;
  }
  const place = plan.from === '' ? 'the whole source' : plan.from;
  const space = roomBytes === null ? '' : ` The site has ${sizeText(roomBytes)} of free space.`;
  printer.note(
    `${site} would get ${plan.files} files (${sizeText(plan.bytes)}) from ${place}.${space} Nothing was changed.`,
  );
}

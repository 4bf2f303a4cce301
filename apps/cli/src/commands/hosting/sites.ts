import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asControlledChange, controlledQuery, idempotent, settle, type ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../cli.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { listAll, type ListOptions } from '../../lookup.js';
import { asList, commaList, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session } from '../../session.js';
import { readText } from '../../text-file.js';
import { siteOf, sitesPage, type SiteState } from './find-site.js';
import { addImports } from './imports.js';
import { addMoves } from './moves.js';
import { addProof } from './prove.js';
import { byteSize, sizeText } from '../../output/sizes.js';

type Site = Schemas['SiteView'];

const COLUMNS: readonly Column<Site>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'DOMAIN', cell: ({ title, spec }) => more(title, spec.domains.length - 1) },
  { heading: 'STATE', cell: ({ spec, status }) => (spec.state === 'active' ? status.state : spec.state) },
  { heading: 'USED', cell: ({ status }) => sizeText(status.usedBytes) },
  { heading: 'QUOTA', cell: ({ spec }) => (spec.quotaBytes === 0 ? 'none' : sizeText(spec.quotaBytes)) },
  { heading: 'STORE', cell: ({ spec }) => spec.store },
  { heading: 'ADDRESS', cell: ({ spec }) => spec.virtualIp },
  { heading: 'OUTLOOK', cell: ({ status }) => status.forecast?.text ?? '' },
];

const more = (text: string, others: number): string => (others === 0 ? text : `${text} +${others}`);

interface SiteOptions extends ControlledOptions {
  readonly user?: string;
  readonly domains?: string[];
  readonly store?: string;
  readonly quota?: number;
  readonly files?: number;
  readonly address?: string;
  readonly php?: boolean;
  readonly keepFilesOpen?: boolean;
  readonly certificate?: string;
  readonly key?: string;
  readonly redirect?: boolean;
  readonly plain?: boolean;
  readonly description?: string;
}

/** `sites list | show | add | update | suspend | resume | remove | restore | purge | move | import | prove`. */
export function addSites(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('sites').alias('site').description('web sites that all nodes serve');

  asList(noun.command('list'))
    .description('list the sites with what they use')
    .addOption(new Option('--state <state>', 'only these').choices(['active', 'suspended', 'archived']))
    .action(async ({ state, ...options }: ListOptions & { state?: SiteState }, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(sitesPage(session, state), options), COLUMNS);
    });

  noun
    .command('show <site>')
    .description('show one by its name or domain, with the nodes that serve it')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.object((await siteOf(session, name)).body);
    });

  asControlledChange(asSite(noun.command('add <domain...>')))
    .description('create a site with these domains')
    .option('--user <name>', 'login name of its user; made of the domain when absent')
    .option('--store <name>', 'the store that its files are on')
    .action(async (domains: string[], options: SiteOptions, command: Command) => {
      const session = sessionOf(command);
      const { user, store } = options;
      const spec = { ...specOf(options), domains, ...(store === undefined ? {} : { store }) };
      const params = { header: idempotent(), query: controlledQuery(options) };
      const body = { ...(user === undefined ? {} : { name: user }), spec };
      await settle(session, unwrap(await session.api.POST('/api/v1/sites', { params, body })).body, options);
    });

  asControlledChange(asSite(noun.command('update <site>')))
    .description('change a site')
    .option('--domains <domains>', 'all domains that it has from now on (commas between them)', commaList)
    .option('--plain', 'without a certificate: HTTP only')
    .action(async (name: string, options: SiteOptions, command: Command) => {
      const { domains, plain } = options;
      const spec = {
        ...specOf(options),
        ...(domains === undefined ? {} : { domains }),
        ...(plain === true ? { certificate: null } : {}),
      };
      if (Object.keys(spec).length === 0) throw new UsageError('Say what shall change, such as --quota 20G.');
      await change(sessionOf(command), name, spec, options);
    });

  const states = [
    ['suspend', 'suspended', 'show visitors of these sites a page that says so'],
    ['resume', 'active', 'serve suspended sites again'],
  ] as const;
  for (const [verb, state, description] of states) {
    asControlledChange(noun.command(`${verb} <site...>`))
      .description(description)
      .action(async (names: string[], options: ControlledOptions, command: Command) => {
        await forEachOf(names, (name) => change(sessionOf(command), name, { state }, options));
      });
  }

  asControlledChange(noun.command('remove <site...>'))
    .description('delete sites; their files are put aside until they are purged')
    .action(async (names: string[], options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { body, etag } = await siteOf(session, name);
        const answer = await session.api.DELETE('/api/v1/sites/{id}', {
          params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        });
        await settle(session, unwrap(answer).body, options);
      });
    });

  asControlledChange(noun.command('restore <site>'))
    .description('bring a deleted site back with its files')
    .action(async (name: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      const { body } = await siteOf(session, name, 'archived');
      const params = { path: { id: body.id }, header: idempotent(), query: controlledQuery(options) };
      await settle(session, unwrap(await session.api.POST('/api/v1/sites/{id}/restore', { params })).body, options);
    });

  asControlledChange(noun.command('purge <site>'))
    .description('delete the files of a deleted site for good')
    .requiredOption('--confirm <name>', 'the name of the site once more')
    .action(async (name: string, options: ControlledOptions & { confirm: string }, command: Command) => {
      const session = sessionOf(command);
      const { body } = await siteOf(session, name, 'archived');
      const params = { path: { id: body.id }, header: idempotent(), query: controlledQuery(options) };
      const { confirm } = options;
      const answer = await session.api.POST('/api/v1/sites/{id}/purge', { params, body: { confirm } });
      await settle(session, unwrap(answer).body, options);
    });

  addMoves(noun, sessionOf);
  addImports(noun, sessionOf);
  addProof(noun, sessionOf);
}

const asSite = (command: Command): Command =>
  command
    .option('--quota <size>', 'how much its files may need, such as 10G; 0 is no limit', byteSize)
    .option('--files <count>', 'how many files it may have; 0 is no limit', wholeNumber)
    .option('--address <address>', 'the virtual IP where visitors reach it')
    .option('--php', 'run PHP files')
    .option('--no-php', 'run no PHP files')
    .option('--keep-files-open', 'serve files faster; only if they are replaced by renaming, as rsync does')
    .option('--no-keep-files-open', 'open each file anew for each request')
    .option('--certificate <file>', 'its certificate with those that lead to the root (PEM)')
    .option('--key <file>', 'the key of the certificate (PEM)')
    .option('--redirect', 'send whoever comes by HTTP to HTTPS')
    .option('--description <text>', 'what it is for');

function specOf(options: SiteOptions): Omit<Schemas['SiteSpecPatch'], 'domains'> {
  const { quota, files, address, php, certificate, key, redirect, description } = options;
  if (certificate === undefined && (key !== undefined || redirect !== undefined)) {
    throw new UsageError('--key and --redirect go together with --certificate.');
  }
  return {
    ...(quota === undefined ? {} : { quotaBytes: quota }),
    ...(files === undefined ? {} : { quotaFiles: files }),
    ...(address === undefined ? {} : { virtualIp: address }),
    ...(php === undefined ? {} : { php }),
    ...(options.keepFilesOpen === undefined ? {} : { keepsFilesOpen: options.keepFilesOpen }),
    ...(description === undefined ? {} : { description }),
    ...(certificate === undefined
      ? {}
      : {
          certificate: {
            chain: readText(certificate).text,
            ...(key === undefined ? {} : { key: readText(key).text }),
            ...(redirect === undefined ? {} : { redirect }),
          },
        }),
  };
}

async function change(
  session: Session,
  name: string,
  spec: Schemas['SiteSpecPatch'],
  options: ControlledOptions,
): Promise<void> {
  const { body, etag } = await siteOf(session, name);
  const answer = await session.api.PATCH('/api/v1/sites/{id}', {
    params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
    body: { spec },
  });
  await settle(session, unwrap(answer).body, options);
}

import { type Command, Option } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asControlledChange, controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { listAll, type ListOptions } from '../../lookup.js';
import { asList, commaList } from '../../options.js';
import { shownState } from '../../output/summary.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import type { Session, SessionOf } from '../../session.js';
import { readText } from '../../text-file.js';
import { addSiteWithExtras, type WordpressOptions } from './add-with-extras.js';
import { addCronJobs } from './cron/cron-jobs.js';
import { addDomainOwnership } from './domain-ownership.js';
import { siteOf, sitesPage, type SiteState } from './lookup/find-site.js';
import { addHtaccess } from './htaccess/htaccess.js';
import { addHttps } from '../https/https.js';
import { addCompare } from '../site-imports/compare/compare.js';
import { addImports } from '../site-imports/imports.js';
import { addLogs } from './logs/logs.js';
import { addMoves } from '../storage/moves.js';
import { addCaches } from './php/caches.js';
import { type PhpOptions, phpSpecOf, withPhpFlags } from './php/site-php.js';
import { addRequestRules, type RequestOptions, requestSpecOf, withRequestFlags } from './requests/requests.js';
import { addSettingFlags, settingSpecOf } from './setting-flags.js';
import { addShell } from './shell/shell.js';
import { addUploadAccounts } from './uploads/upload-accounts.js';
import { addVerify } from './verify.js';
import { byteSize, sizeText } from '../../output/sizes.js';
import { addWordpress } from './wordpress/wordpress.js';
import { showSite } from './show-site.js';

type Site = Schemas['SiteView'];

const COLUMNS: readonly Column<Site>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'DOMAIN', cell: ({ title, spec }) => more(title, spec.domains.length - 1) },
  { heading: 'STATE', cell: ({ spec, status }) => (spec.state === 'active' ? shownState(status) : spec.state) },
  { heading: 'USED', cell: ({ status }) => sizeText(status.usedBytes) },
  { heading: 'QUOTA', cell: ({ spec }) => (spec.quotaBytes === 0 ? 'none' : sizeText(spec.quotaBytes)) },
  { heading: 'STORE', cell: ({ spec }) => spec.store },
  { heading: 'ADDRESS', cell: ({ status }) => status.publicAddresses },
  { heading: 'FORECAST', cell: ({ status }) => status.forecast?.text ?? '' },
];

const more = (text: string, others: number): string => (others === 0 ? text : `${text} +${others}`);

interface SiteOptions extends ControlledOptions, PhpOptions, RequestOptions, WordpressOptions {
  readonly user?: string;
  readonly account?: string;
  readonly domains?: string[];
  readonly store?: string;
  readonly quota?: number;
  readonly address?: string;
  readonly certificate?: string;
  readonly key?: string;
  readonly redirect?: boolean;
  readonly httpOnly?: boolean;
  readonly removeCertificate?: boolean;
  readonly withDatabase?: boolean;
  readonly withUploadAccount?: boolean;
}

/** Adds `sites list | show | add | update | suspend | resume | remove | restore | purge | move | import | verify`. */
export function addSites(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = program.command('sites').alias('site').description('manage hosted web sites');

  asList(noun.command('list'))
    .description('list the sites with their disk usage')
    .addOption(new Option('--state <state>', 'filter by state').choices(['active', 'suspended', 'archived']))
    .action(async ({ state, ...options }: ListOptions & { state?: SiteState }, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(sitesPage(session, state), options), COLUMNS);
    });

  noun
    .command('show <site>')
    .description('show a site, given by name or domain, with its databases, logins and backups')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      await showSite(session, (await siteOf(session, name)).body);
    });

  const add = noun
    .command('add <domain...>')
    .description('create a site with these domains')
    .option('--user <name>', "login name of the site's user (default: derived from the domain)")
    .option('--store <name>', "the store for the site's files")
    .option('--with-database', 'also create a database and its user, and show the password once')
    .option('--with-upload-account', 'also create an SFTP account, and show the password once')
    .option(
      '--with-wordpress <archive>',
      'also create a database, and install WordPress from a path such as ./wordpress.zip, or from the import directory',
    )
    .option('--admin-email <address>', 'mail address of the admin of WordPress');
  withSiteFlags(add).action(async (domains: string[], options: SiteOptions, command: Command) => {
    const session = sessionOf(command);
    const { user, store } = options;
    const spec = { ...specOf(options), domains, ...(store === undefined ? {} : { store }) };
    const body = { ...(user === undefined ? {} : { name: user }), spec };
    const {
      withDatabase: hasDatabase = options.withWordpress !== undefined,
      withUploadAccount: hasUploadAccount = false,
    } = options;
    if (hasDatabase || hasUploadAccount)
      return addSiteWithExtras(session, body, { hasDatabase, hasUploadAccount }, options);
    const params = { header: idempotent(), query: controlledQuery(options) };
    await reportChange(session, unwrap(await session.api.POST('/api/v1/sites', { params, body })).body, options);
  });

  const update = noun
    .command('update <site>')
    .description('change a site')
    .option('--domains <domains>', "replace the site's domains with this comma-separated list", commaList);
  withSiteFlags(update)
    .optionsGroup('HTTPS:')
    .option('--http-only', 'remove the certificate and serve HTTP only')
    .option('--remove-certificate', 'remove the uploaded certificate, so that automatic HTTPS takes over')
    .action(async (name: string, options: SiteOptions, command: Command) => {
      const { domains, httpOnly, removeCertificate } = options;
      const spec = {
        ...(httpOnly === true ? { automaticHttps: 'disabled' as const } : {}),
        ...specOf(options),
        ...(domains === undefined ? {} : { domains }),
        ...(httpOnly === true || removeCertificate === true ? { certificate: null } : {}),
      };
      if (Object.keys(spec).length === 0)
        throw new UsageError('Specify at least one setting to change, such as --quota 20G.');
      await change(sessionOf(command), name, spec, options);
    });

  const states = [
    ['suspend', 'suspended', 'suspend sites; visitors see a suspension page'],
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
    .description('delete sites; their files are archived until you purge them')
    .action(async (names: string[], options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { body, etag } = await siteOf(session, name);
        const answer = await session.api.DELETE('/api/v1/sites/{id}', {
          params: { path: { id: body.id }, header: { 'If-Match': etag }, query: controlledQuery(options) },
        });
        await reportChange(session, unwrap(answer).body, options);
      });
    });

  asControlledChange(noun.command('restore <site>'))
    .description('restore a deleted site with its files')
    .action(async (name: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      const { body } = await siteOf(session, name, 'archived');
      const params = { path: { id: body.id }, header: idempotent(), query: controlledQuery(options) };
      await reportChange(
        session,
        unwrap(await session.api.POST('/api/v1/sites/{id}/restore', { params })).body,
        options,
      );
    });

  asControlledChange(noun.command('purge <site>'))
    .description('permanently delete the files and databases of a deleted site')
    .requiredOption('--confirm <name>', 'repeat the site name to confirm')
    .action(async (name: string, options: ControlledOptions & { confirm: string }, command: Command) => {
      const session = sessionOf(command);
      const { body } = await siteOf(session, name, 'archived');
      const params = { path: { id: body.id }, header: idempotent(), query: controlledQuery(options) };
      const { confirm } = options;
      const answer = await session.api.POST('/api/v1/sites/{id}/purge', { params, body: { confirm } });
      await reportChange(session, unwrap(answer).body, options);
    });

  addDomainOwnership(noun, sessionOf);

  noun.commandsGroup('Content and access:');
  addWordpress(noun, sessionOf, prompt);
  addUploadAccounts(noun, sessionOf, prompt);
  addShell(noun, sessionOf);
  addCronJobs(noun, sessionOf, prompt);

  noun.commandsGroup('Serving:');
  addHttps(noun, sessionOf);
  addRequestRules(noun, sessionOf, prompt);
  addCaches(noun, sessionOf);

  noun.commandsGroup('Troubleshooting:');
  addLogs(noun, sessionOf);
  addVerify(noun, sessionOf);
  addHtaccess(noun, sessionOf);

  noun.commandsGroup('Imports and moves:');
  addImports(noun, sessionOf);
  addCompare(noun, sessionOf);
  addMoves(noun, sessionOf);
  noun.addHelpText(
    'after',
    '\nSee also the commands "files", "databases", "mail", "dns" and "backups" of directorate.',
  );
}

/** Adds the flags that `add` and `update` share, in groups. */
function withSiteFlags(command: Command): Command {
  command
    .option('--account <name>', "the account that owns the site; '' for none")
    .option('--quota <size>', 'disk quota, such as 10G; 0 for no limit', byteSize)
    .option('--address <address>', 'the virtual IP on which the site is served');
  addSettingFlags(command);
  command
    .optionsGroup('HTTPS:')
    .option('--certificate <file>', 'PEM file with the certificate and its chain')
    .option('--key <file>', 'PEM file with the private key')
    .option('--redirect', 'redirect HTTP to HTTPS')
    .optionsGroup('Web server:');
  return asControlledChange(withPhpFlags(withRequestFlags(command)).optionsGroup('Applying the change:'));
}

function specOf(options: SiteOptions): Omit<Schemas['SiteSpecPatch'], 'domains'> {
  const { quota, address, certificate, key, redirect } = options;
  if (certificate === undefined && (key !== undefined || redirect !== undefined)) {
    throw new UsageError(
      '--key and --redirect require --certificate. For an automatic certificate, use --automatic-https redirect.',
    );
  }
  return {
    ...(options.account === undefined ? {} : { account: options.account || null }),
    ...(quota === undefined ? {} : { quotaBytes: quota }),
    ...(address === undefined ? {} : { virtualIp: address }),
    ...settingSpecOf(options),
    ...phpSpecOf(options),
    ...requestSpecOf(options),
    ...(certificate === undefined
      ? {}
      : {
          certificate: {
            chain: readText(certificate),
            ...(key === undefined ? {} : { key: readText(key) }),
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
  await reportChange(session, unwrap(answer).body, options);
}

import { randomBytes } from 'node:crypto';
import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { asChange, changeQuery, idempotent, reportChange, type ChangeOptions } from '../../../change.js';
import { UsageError } from '../../../exit-codes.js';
import type { Prompt } from '../../../prompt.js';
import type { Session, SessionOf } from '../../../session.js';
import { isLocalPath, uploadSource } from '../files/transfers.js';
import { siteOf } from '../lookup/find-site.js';

const PASSWORD_BYTES = 18;

type Installation = Omit<Schemas['InstallWordpress'], 'adminPassword'>;
type InstallOptions = Omit<Installation, 'source' | 'databasePassword' | 'usesPageCache'> &
  ChangeOptions & { readonly pageCache?: boolean };

export const generatePassword = (): string => randomBytes(PASSWORD_BYTES).toString('base64url');

/** Uploads the archive to an app server if it is on this computer. Returns its name in the import directory. */
export async function provideArchive(session: Session, source: string, options: ChangeOptions): Promise<string> {
  if (!isLocalPath(source)) return source;
  const { items } = unwrap(await session.api.GET('/api/v1/nodes', { params: { query: { role: 'app-server' } } })).body;
  const node = items.find(({ status }) => status.state === 'up') ?? items[0];
  if (node === undefined) throw new UsageError('WordPress needs a node with the role app-server.');
  return uploadSource(session, source, node.name, options);
}

/** Starts the installation, and prints the password that it generates for the admin of WordPress. */
export async function installWordpress(
  session: Session,
  id: string,
  installation: Installation,
  options: ChangeOptions,
): Promise<void> {
  const body = { adminName: 'admin', ...installation, adminPassword: generatePassword() };
  const params = { path: { id }, header: idempotent(), query: changeQuery(options) };
  const answer = unwrap(await session.api.POST('/api/v1/sites/{id}/wordpress', { params, body })).body;
  if (answer.operation === null) {
    session.printer.note('The archive and the database were found. Nothing was changed.');
    return;
  }
  session.printer.note(`WordPress: user ${body.adminName}, password ${body.adminPassword}`);
  await reportChange(session, answer, options);
}

/** Adds `sites install-wordpress`. */
export function addWordpress(noun: Command, sessionOf: SessionOf, prompt: Prompt): void {
  asChange(noun.command('install-wordpress <site> <archive>'))
    .description(
      'install WordPress from a path such as ./wordpress.zip, or from the import directory; asks for the database password',
    )
    .requiredOption('--database <name>', 'an empty database of the site')
    .option('--database-user <name>', 'its user (default: the name of the database)')
    .requiredOption('--admin-email <address>', 'mail address of the admin of WordPress')
    .option('--admin-name <name>', 'login name of the admin of WordPress (default: admin)')
    .option('--title <text>', "title of the blog (default: the site's domain)")
    .option('--no-page-cache', 'turn the page cache off instead of on')
    .action(
      async (
        name: string,
        archive: string,
        { wait = false, dryRun = false, pageCache, ...fields }: InstallOptions,
        command: Command,
      ) => {
        const session = sessionOf(command);
        const { id } = (await siteOf(session, name)).body;
        const databasePassword = await prompt.secret('Database password: ');
        const source = await provideArchive(session, archive, { dryRun });
        const installation = { ...fields, usesPageCache: pageCache !== false, source, databasePassword };
        await installWordpress(session, id, installation, { wait, dryRun });
      },
    );
}

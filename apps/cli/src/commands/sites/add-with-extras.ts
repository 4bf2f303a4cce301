import { type Schemas, unwrap } from '#libs/api-client';
import { SFTP_PORT } from '#libs/contracts';
import { type NewSiteBody, planSiteWithExtras, type SiteExtras } from '#libs/kinds';
import { controlledQuery, type ControlledOptions, idempotent, reportChange } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import type { Session } from '../../session.js';
import { generatePassword, installWordpress, provideArchive } from './wordpress/wordpress.js';

export interface WordpressOptions {
  /** The name of the archive. */
  readonly withWordpress?: string;
  readonly adminEmail?: string;
  readonly pageCache?: boolean;
}

/** Creates a site together with a database or an upload account in one change, and prints their passwords. */
export async function addSiteWithExtras(
  session: Session,
  body: NewSiteBody & Schemas['CreateSite'],
  extras: SiteExtras,
  options: ControlledOptions & WordpressOptions,
): Promise<void> {
  const { api, printer } = session;
  const { withWordpress: archive, adminEmail = '' } = options;
  if (archive !== undefined && !adminEmail.includes('@'))
    throw new UsageError('--with-wordpress needs --admin-email with a mail address.');
  const trial = { header: idempotent(), query: { ...controlledQuery(options), dryRun: true } };
  const site = unwrap(await api.POST('/api/v1/sites', { params: trial, body })).body.object;
  if (site === null) throw new Error('The API did not return the new site');
  const isNeeded = archive !== undefined && options.dryRun !== true;
  const source = isNeeded ? await provideArchive(session, archive, options) : archive;
  const { changeSet, database, uploadAccount } = planSiteWithExtras(body, site.name, extras, generatePassword);
  const params = { header: idempotent(), query: controlledQuery(options) };
  const answer = unwrap(await api.POST('/api/v1/change-sets/apply', { params, body: changeSet })).body;
  // The passwords come first, because the objects exist even if waiting for the nodes fails.
  if (answer.operation !== null) {
    printer.note('Save these passwords now, because they are not shown again.');
    if (database !== null) {
      const { name, password } = database;
      printer.note(`Database: host localhost, database ${name}, user ${name}, password ${password}`);
    }
    if (uploadAccount !== null) {
      const { name, password } = uploadAccount;
      printer.note(
        `SFTP: host ${site.status.publicAddresses.join(' or ')}, port ${SFTP_PORT}, user ${site.name}.${name}, password ${password}`,
      );
    }
  }
  if (source === undefined || database === null || answer.operation === null) {
    await reportChange(session, answer, options);
    return;
  }
  const installation = {
    source,
    adminEmail,
    database: database.name,
    databasePassword: database.password,
    usesPageCache: options.pageCache !== false,
  };
  try {
    await installWordpress(session, answer.object?.items[0]?.objectId ?? '', installation, options);
  } catch (error) {
    printer.note(
      `The site ${site.name} was created. If WordPress is missing, use "directorate sites install-wordpress".`,
    );
    throw error;
  }
}

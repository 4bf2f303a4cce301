import { randomBytes } from 'node:crypto';
import { type Schemas, unwrap } from '#libs/api-client';
import { SFTP_PORT } from '#libs/contracts';
import { type NewSiteBody, planSiteWithExtras, type SiteExtras } from '#libs/kinds';
import { controlledQuery, type ControlledOptions, idempotent, reportChange } from '../../change.js';
import type { Session } from '../../session.js';

const PASSWORD_BYTES = 18;

const generatePassword = (): string => randomBytes(PASSWORD_BYTES).toString('base64url');

/** Creates a site together with a database or an upload account in one change, and prints their passwords. */
export async function addSiteWithExtras(
  session: Session,
  body: NewSiteBody & Schemas['CreateSite'],
  extras: SiteExtras,
  options: ControlledOptions,
): Promise<void> {
  const { api, printer } = session;
  const trial = { header: idempotent(), query: { ...controlledQuery(options), dryRun: true } };
  const site = unwrap(await api.POST('/api/v1/sites', { params: trial, body })).body.object;
  if (site === null) throw new Error('The API did not return the new site');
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
        `SFTP: host ${site.spec.virtualIp}, port ${SFTP_PORT}, user ${site.name}.${name}, password ${password}`,
      );
    }
  }
  await reportChange(session, answer, options);
}

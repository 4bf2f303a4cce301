import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { type NewSiteBody, planSiteWithExtras, type SiteExtras } from '#libs/kinds';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { oneTimePassword } from '../../ui/secret/one-time-password.js';
import { SecretDialog } from '../../ui/secret/secret-dialog.js';

const t = texts.sites.extras;

export interface NewSite {
  readonly id: string;
  /** The logins that were generated for the site, by label. */
  readonly secrets: Readonly<Record<string, string>>;
}

export interface SavedSite {
  readonly operation: Schemas['OperationView'] | null;
  readonly site: NewSite | null;
}

/** Creates a site and its extras in one change. A dry run checks only the site, because the extras have no fields. */
export async function createSite(
  body: NewSiteBody & Schemas['CreateSite'],
  extras: SiteExtras,
  dryRun: boolean,
): Promise<SavedSite> {
  const hasExtras = extras.hasDatabase || extras.hasUploadAccount;
  const params = { query: { dryRun: dryRun || hasExtras } };
  const { operation, object } = await answerOf(api.POST('/api/v1/sites', { params, body }));
  if (object === null || dryRun || !hasExtras) return { operation, site: object && { id: object.id, secrets: {} } };

  const { changeSet, database, uploadAccount } = planSiteWithExtras(body, object.name, extras, oneTimePassword);
  const applied = await answerOf(api.POST('/api/v1/change-sets/apply', { body: changeSet }));
  const secrets = {
    ...(database && { [t.databaseName]: database.name, [t.databasePassword]: database.password }),
    ...(uploadAccount && {
      [t.uploadLogin]: `${object.name}.${uploadAccount.name}`,
      [t.uploadPassword]: uploadAccount.password,
    }),
  };
  return { operation: applied.operation, site: { id: applied.object?.items[0]?.objectId ?? '', secrets } };
}

export function NewSiteSecrets({ site, onClose }: { site: NewSite; onClose: () => void }): ReactElement {
  return (
    <SecretDialog title={t.title} why={t.why} secrets={site.secrets} onClose={onClose}>
      {t.databaseName in site.secrets && <p>{t.databaseHost}</p>}
    </SecretDialog>
  );
}

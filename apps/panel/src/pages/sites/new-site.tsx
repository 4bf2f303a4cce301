import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { type NewSiteBody, planSiteWithExtras, type SiteExtras } from '#libs/kinds';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { oneTimePassword } from '../../ui/secret/one-time-password.js';
import { SecretDialog } from '../../ui/secret/secret-dialog.js';
import { NewSiteAddresses } from './new-site-addresses.js';
import { installWordpress, type WordpressChoice } from './wordpress/wordpress.js';

const t = texts.sites.extras;

export interface NewSite {
  readonly id: string;
  /** The logins that were generated for the site, by label. */
  readonly secrets: Readonly<Record<string, string>>;
  /** Why the installation of WordPress did not start. */
  readonly wordpressError?: Error;
}

export interface SavedSite {
  readonly operation: Schemas['OperationView'] | null;
  readonly site: NewSite | null;
}

/** Creates a site and its extras in one change. A dry run checks only the site. */
export async function createSite(
  body: NewSiteBody & Schemas['CreateSite'],
  extras: SiteExtras & { readonly wordpress: WordpressChoice | null },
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
  const id = applied.object?.items[0]?.objectId ?? '';
  if (extras.wordpress === null || database === null) return { operation: applied.operation, site: { id, secrets } };
  try {
    const login = { database: database.name, databasePassword: database.password };
    const started = await installWordpress(id, { ...extras.wordpress, ...login });
    return { operation: started.operation, site: { id, secrets: { ...started.secrets, ...secrets } } };
  } catch (error) {
    // The site exists now, so its passwords must still be shown.
    return { operation: applied.operation, site: { id, secrets, wordpressError: error as Error } };
  }
}

export function NewSiteSecrets({ site, onClose }: { site: NewSite; onClose: () => void }): ReactElement {
  return (
    <SecretDialog
      title={t.title}
      why={t.why}
      secrets={site.secrets}
      above={<NewSiteAddresses siteId={site.id} hasWordpress={texts.wordpress.adminName in site.secrets} />}
      onClose={onClose}
    >
      {t.databaseName in site.secrets && <p>{t.databaseHost}</p>}
      {site.wordpressError !== undefined && (
        <>
          <p>{texts.wordpress.notInstalled}</p>
          <ProblemCard error={site.wordpressError} />
        </>
      )}
    </SecretDialog>
  );
}

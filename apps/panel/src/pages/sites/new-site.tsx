import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { type NewSiteBody, planSiteWithExtras, type SiteExtras, type SiteWithExtras } from '#libs/kinds';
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

type Extras = SiteExtras & { readonly wordpress: WordpressChoice | null };
type SiteBody = NewSiteBody & Schemas['CreateSite'];

/** Returns a function that creates a site and its extras in one change. A dry run checks only the site. */
export function useCreateSite(): (body: SiteBody, extras: Extras, dryRun: boolean) => Promise<SavedSite> {
  // A request that is repeated after a lost answer must have the same passwords.
  const [plans] = useState(() => new Map<string, SiteWithExtras>());
  const [adminPassword] = useState(oneTimePassword);
  return async (body, extras, dryRun) => {
    const key = JSON.stringify([body, extras]);
    const planned = dryRun ? undefined : plans.get(key);
    if (planned !== undefined) return applyPlan(planned, extras, adminPassword);
    const hasExtras = extras.hasDatabase || extras.hasUploadAccount;
    const params = { query: { dryRun: dryRun || hasExtras } };
    const { operation, object } = await answerOf(api.POST('/api/v1/sites', { params, body }));
    if (object === null || dryRun || !hasExtras) return { operation, site: object && { id: object.id, secrets: {} } };
    const plan = planSiteWithExtras(body, object.name, extras, oneTimePassword);
    plans.set(key, plan);
    return applyPlan(plan, extras, adminPassword);
  };
}

async function applyPlan(
  { changeSet, database, uploadAccount }: SiteWithExtras,
  extras: Extras,
  adminPassword: string,
): Promise<SavedSite> {
  const siteName = String(changeSet.items[0]?.body['name']);
  const applied = await answerOf(api.POST('/api/v1/change-sets/apply', { body: changeSet }));
  const secrets = {
    ...(database && { [t.databaseName]: database.name, [t.databasePassword]: database.password }),
    ...(uploadAccount && {
      [t.uploadLogin]: `${siteName}.${uploadAccount.name}`,
      [t.uploadPassword]: uploadAccount.password,
    }),
  };
  const id = applied.object?.items[0]?.objectId ?? '';
  if (extras.wordpress === null || database === null) return { operation: applied.operation, site: { id, secrets } };
  try {
    const login = { database: database.name, databasePassword: database.password, adminPassword };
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

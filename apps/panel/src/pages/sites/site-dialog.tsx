import { Checkbox } from '@patternfly/react-core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { DEFAULT_SITE_SETTINGS, SITE_SETTINGS } from '#libs/kinds';
import { useOwnAccount } from '../../api/accounts.js';
import { answerOf, api } from '../../api/client.js';
import { storesQuery } from '../../api/hosting.js';
import { addressesQuery } from '../../api/machines.js';
import { useMay } from '../../api/session.js';
import { useTwoEditors } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { useTags } from '../../ui/dialogs/use-tags.js';
import { bytesIn } from '../../ui/space.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { useCreateSite, type NewSite, type SavedSite } from './new-site.js';
import { Missing, useMissing } from './prerequisites.js';
import { useSiteSettings } from './use-site-settings.js';
import { VirtualIpField } from './virtual-ip-field.js';
import { DEFAULT_WORDPRESS, isComplete, WordpressFields, type WordpressChoice } from './wordpress/wordpress.js';

const t = texts.sites;
const GIB = 1024 ** 3;
const listOf = (text: string): string[] => text.split(/[\s,;]+/).filter((one) => one !== '');

/** Builds select options that start with an empty value, which stands for the default. */
const optionsOf = (otherwise: string, values: readonly string[]): [string, string][] => [
  ['', otherwise],
  ...values.map((one): [string, string] => [one, one]),
];

interface SiteDialogProps {
  /** The site to edit, or null to create one. */
  readonly site: Schemas['SiteView'] | null;
  readonly onClose: () => void;
  readonly onMade?: (site: NewSite) => void;
}

/** Creates or edits a site. Only the domains are required; every other setting has a default. */
export function SiteDialog({ site, onClose, onMade }: SiteDialogProps): ReactElement {
  const [domains, setDomains] = useState(site?.spec.domains.join(', ') ?? '');
  const [quota, setQuota] = useState(
    site === null || site.spec.quotaBytes === 0 ? '' : String(site.spec.quotaBytes / GIB),
  );
  const [php, setPhp] = useState(site?.spec.php ?? DEFAULT_SITE_SETTINGS.php);
  const settings = useSiteSettings('site', site);
  const [automaticHttps, setAutomaticHttps] = useState(
    site?.spec.automaticHttps ?? DEFAULT_SITE_SETTINGS.automaticHttps,
  );
  const [extras, setExtras] = useState({ hasDatabase: false, hasUploadAccount: false });
  const [wordpress, setWordpress] = useState<WordpressChoice | null>(null);
  const hasDatabase = extras.hasDatabase || wordpress !== null;
  const [account, setAccount] = useState(site?.spec.account ?? '');
  const [name, setName] = useState('');
  const [tags, tagsInput] = useTags(site);
  const createSite = useCreateSite();
  const [store, setStore] = useState('');
  const [virtualIp, setVirtualIp] = useState(site?.spec.virtualIp ?? '');
  // A user who only has a grant for this site may not change the quota or the virtual IP, because those settings affect
  // shared resources.
  const mayShare = useMay('sites:write');
  const hasDiskLimit = (useOwnAccount()?.status.usage.diskMegabytes.limit ?? null) !== null;
  const stores = useQuery({ ...storesQuery, enabled: mayShare }).data?.items ?? [];
  const addresses = useQuery({ ...addressesQuery, enabled: mayShare }).data?.items ?? [];
  const missing = useMissing(mayShare);
  const isBlocked = site === null && (missing.store || missing.address || (hasDatabase && missing.database));
  const queries = useQueryClient();
  const { trackOperation } = useToasts();
  const quotaBytes = quota.trim() === '' ? 0 : bytesIn(quota);
  // Without a quota, a new site in an account gets a share of the account's disk space.
  const sendsQuota = (mayShare || hasDiskLimit) && (site !== null || quota.trim() !== '');
  const common = {
    ...settings.spec,
    domains: listOf(domains),
    php,
    automaticHttps,
    ...(sendsQuota && quotaBytes !== null ? { quotaBytes } : {}),
    ...(mayShare ? { account: account.trim() || null } : {}),
    ...(mayShare && virtualIp !== '' ? { virtualIp } : {}),
  };
  const { dialog, patchOf } = useTwoEditors(site, { tags, spec: common });
  const isNewIp = mayShare && virtualIp !== '' && !addresses.some(({ spec }) => spec.address === virtualIp);
  const addition = isNewIp ? { createAddress: true } : {};
  const save = async (attempt: Attempt): Promise<SavedSite> => {
    if (site === null)
      return createSite(
        {
          ...(name.trim() !== '' && { name: name.trim() }),
          tags,
          ...addition,
          spec: { ...common, ...(store === '' ? {} : { store }) },
        },
        { ...extras, hasDatabase, wordpress },
        attempt.dryRun,
      );
    const { params, body } = patchOf(attempt);
    const { operation } = await answerOf(api.PATCH('/api/v1/sites/{id}', { params, body: { ...body, ...addition } }));
    return { operation, site: null };
  };
  return (
    <FormDialog
      {...dialog}
      title={site === null ? t.addTitle : t.editTitle(site.title)}
      submit={t.save}
      isFit={
        !isBlocked && common.domains.length > 0 && quotaBytes !== null && (wordpress === null || isComplete(wordpress))
      }
      send={save}
      trial={save}
      onDone={(saved) => {
        trackOperation(saved.operation);
        void queries.invalidateQueries({ queryKey: ['sites'] });
        void queries.invalidateQueries({ queryKey: ['grants'] });
        if (saved.site !== null) onMade?.(saved.site);
      }}
      onClose={onClose}
    >
      {site === null &&
        (['appServer', 'store', 'address'] as const).map((what) => missing[what] && <Missing key={what} what={what} />)}
      <TextField
        label={t.domains}
        help={t.domainsHelp}
        value={domains}
        onChange={setDomains}
        pointer="/spec/domains"
        placeholder="shop.example"
        isRequired
        autoFocus
      />
      {(mayShare || hasDiskLimit) && (
        <TextField
          label={t.quotaGib}
          help={hasDiskLimit ? texts.accounts.quotaHelp : t.quotaHelp}
          value={quota}
          fault={quotaBytes === null ? texts.storage.noSize : null}
          onChange={setQuota}
          pointer="/spec/quotaBytes"
          placeholder="10"
        />
      )}
      <Checkbox
        id="site-php"
        label={t.phpOn}
        isChecked={php}
        isDisabled={wordpress !== null}
        onChange={(_event, checked) => setPhp(checked)}
      />
      {site === null && mayShare && (
        <>
          <Checkbox
            id="site-database"
            label={t.extras.database}
            isChecked={hasDatabase}
            isDisabled={wordpress !== null}
            onChange={(_event, checked) => setExtras({ ...extras, hasDatabase: checked })}
          />
          <Checkbox
            id="site-upload-account"
            label={t.extras.uploadAccount}
            isChecked={extras.hasUploadAccount}
            onChange={(_event, hasUploadAccount) => setExtras({ ...extras, hasUploadAccount })}
          />
          <Checkbox
            id="site-wordpress"
            label={texts.wordpress.install}
            isChecked={wordpress !== null}
            onChange={(_event, checked) => {
              setWordpress(checked ? DEFAULT_WORDPRESS : null);
              if (checked) setPhp(true);
            }}
          />
          {hasDatabase && missing.database && <Missing what="database" />}
          {wordpress !== null && <WordpressFields choice={wordpress} onChange={setWordpress} />}
        </>
      )}
      <Choice
        label={texts.https.mode}
        help={texts.https.modeHelp}
        value={automaticHttps}
        onChange={setAutomaticHttps}
        options={SITE_SETTINGS.automaticHttps.choices.map((mode) => [mode, texts.https.modes[mode]] as const)}
      />
      {missing.authority && automaticHttps !== 'disabled' && !site?.spec.certificate && <Missing what="authority" />}
      <MoreSettings>
        {settings.switches}
        {settings.inputs}
        {site === null && mayShare && (
          <TextField {...texts.rareSettings.site.name} pointer="/name" value={name} onChange={setName} />
        )}
        {mayShare && (
          <TextField
            label={texts.accounts.siteAccount}
            help={texts.accounts.siteAccountHelp}
            value={account}
            onChange={setAccount}
            pointer="/spec/account"
          />
        )}
        {site === null && stores.length > 1 && (
          <Choice
            label={t.store}
            pointer="/spec/store"
            value={store}
            onChange={setStore}
            options={optionsOf(
              t.defaultStore,
              stores.map(({ name }) => name),
            )}
          />
        )}
        {mayShare && (
          <VirtualIpField
            label={t.virtualIp}
            pointer="/spec/virtualIp"
            value={virtualIp}
            onChange={setVirtualIp}
            options={optionsOf(
              t.firstIp,
              addresses.filter(({ spec }) => spec.purpose === 'virtual-ip').map(({ spec }) => spec.address),
            ).filter(([address]) => site === null || address !== '')}
          />
        )}
        {tagsInput}
      </MoreSettings>
    </FormDialog>
  );
}

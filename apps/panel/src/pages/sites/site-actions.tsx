import { Button } from '@patternfly/react-core';
import { ExternalLinkAltIcon } from '@patternfly/react-icons';
import type { IAction } from '@patternfly/react-table';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { siteToRevive } from '../../api/hosting.js';
import { useRight } from '../../api/rights.js';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { MoreActions } from './more-actions.js';
import { SiteChangeDialog, type SiteChange } from './site-change.js';
import { buildSiteUrl } from './site-facts.js';
import { useHasWordpress } from './wordpress/use-has-wordpress.js';

type Site = Schemas['SiteView'];
const t = texts.sites;
const NEW_TAB = { component: 'a', target: '_blank', rel: 'noreferrer' } as const;

function SiteLinks({ site }: { site: Site }): ReactElement {
  const url = buildSiteUrl(site);
  const hasWordpress = useHasWordpress(site);
  return (
    <>
      <Button {...NEW_TAB} href={url} icon={<ExternalLinkAltIcon />} iconPosition="end">
        {texts.sitePage.open}
      </Button>
      {hasWordpress && (
        <Button {...NEW_TAB} href={`${url}wp-admin/`} variant="secondary">
          {texts.sitePage.wordpressAdmin}
        </Button>
      )}
    </>
  );
}

/** The links to a site, and the menu of the actions on the site as a whole. */
export function SiteActions({ site }: { site: Site }): ReactElement {
  const [asked, setAsked] = useState<SiteChange | null>(null);
  const mayChange = useRight('sites:write', siteToRevive(site)).may;
  const isOperator = useRight('sites:write').may;
  const isCustomer = useIsCustomer();
  const { state } = site.spec;
  const { accountState, isSuspendedWithAccount } = site.status;
  const toItem = (what: SiteChange, title: string): IAction => ({
    title,
    isDanger: what === 'remove' || what === 'purge',
    onClick: () => setAsked(what),
  });
  const moving = site.status.move === null ? {} : { isAriaDisabled: true, description: texts.moves.onItsWay };
  const items = [
    toItem('edit', t.edit),
    ...(isOperator ? [toItem('import', texts.siteImports.open)] : []),
    ...(isOperator && state === 'active' ? [toItem('compare', texts.siteComparison.open)] : []),
    ...(isCustomer ? [] : [{ ...toItem('move', texts.moves.move), ...moving }]),
    { isSeparator: true },
    ...(state === 'active' || isSuspendedWithAccount ? [toItem('suspend', t.suspend)] : []),
    toItem('remove', t.remove),
  ];
  const revival = state === 'archived' ? 'restore' : 'resume';
  const isHeldByAccount = accountState === 'terminated' || (accountState === 'suspended' && revival === 'resume');
  return (
    <>
      {state === 'active' && <SiteLinks site={site} />}
      {state !== 'active' && mayChange && !isHeldByAccount && (
        <Button onClick={() => setAsked(revival)}>{t[revival]}</Button>
      )}
      {mayChange && <MoreActions items={state === 'archived' ? [toItem('purge', t.purge)] : items} />}
      {asked !== null && <SiteChangeDialog what={asked} site={site} onClose={() => setAsked(null)} />}
    </>
  );
}

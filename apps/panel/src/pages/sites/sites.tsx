import './site.css';
import { Button, Switch } from '@patternfly/react-core';
import { GlobeIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useOwnAccount } from '../../api/accounts.js';
import { storesQuery } from '../../api/hosting.js';
import { useIsCustomer, useMay } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { MissingPackages } from '../../ui/missing-packages.js';
import { useUrlChoice } from '../../ui/url-parameter.js';
import { AreaAlarms } from '../../ui/area-alarms.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import { UsageCard } from '../accounts/usage-card.js';
import { AddSite } from './add-site.js';
import { BulkActions } from './bulk-actions.js';
import { ReleaseDomain } from './domain-ownership.js';
import { OPERATOR_COLUMNS, OWNER_COLUMNS } from './site-columns.js';
import { RollingApply } from './rolling-apply.js';
import { useSiteList } from './site-list.js';

type Site = Schemas['SiteView'];
const t = texts.sites;

const wordsOf = ({ name, tags, spec }: Site): string[] => [name, ...spec.domains, ...tags, spec.store, spec.virtualIp];

const TICKS = {
  all: texts.moves.chooseAll,
  labelOf: ({ title }: Site) => texts.moves.choose(title),
  actions: (chosen: readonly Site[], clear: () => void) => <BulkActions sites={chosen} onDone={clear} />,
};

/** The empty state. If there is no store yet, it links to the storage page instead of offering to add a site. */
function NoSites({ hasStore, add }: { hasStore: boolean; add: ReactElement }): ReactElement {
  return (
    <Nothing title={t.empty} icon={GlobeIcon}>
      <p>{hasStore ? t.emptyWhy : t.noStore}</p>
      <div className="empty-action">{hasStore ? add : <Link to="/storage">{t.toStorage}</Link>}</div>
    </Nothing>
  );
}

/** The Sites page. */
export function SitesPage(): ReactElement {
  const [which, setWhich] = useUrlChoice('which', ['deleted']);
  const isArchive = which !== null;
  const [isAdding, setAdding] = useState(false);
  const navigate = useNavigate();
  const endAdding = (siteId: string | null): void => {
    setAdding(false);
    if (siteId !== null) void navigate({ to: '/sites/$siteId', params: { siteId } });
  };
  const isCustomer = useIsCustomer();
  const isOperator = useMay('sites:write');
  const account = useOwnAccount();
  const stores = useQuery({ ...storesQuery, enabled: !isCustomer });
  const { query: sites, isSearched, partial } = useSiteList(isArchive);
  const isBare = !isCustomer && !isArchive && !isSearched && sites.data?.items.length === 0;
  const add = (
    <ActionButton scope="sites:write" onClick={() => setAdding(true)}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page
      title={t.title}
      actions={
        account?.spec.state === 'active' ? (
          <Button onClick={() => setAdding(true)}>{t.add}</Button>
        ) : isBare || isCustomer || sites.data === undefined ? undefined : (
          <>
            {add}
            <RollingApply />
            <ReleaseDomain />
          </>
        )
      }
    >
      {!isCustomer && <MissingPackages />}
      {!isCustomer && <AreaAlarms of={['/storage', '/sites']} />}
      {account !== undefined && (
        <div className="stack">
          <UsageCard account={account} />
        </div>
      )}
      <div className="toolbar">
        <Switch
          id="archived"
          label={t.archived}
          isChecked={isArchive}
          onChange={(_event, isOn) => setWhich(isOn ? 'deleted' : null)}
        />
      </div>
      <Loaded query={sites}>
        {({ items }) => {
          if (isBare) return <NoSites hasStore={(stores.data?.items.length ?? 1) > 0} add={add} />;
          if (items.length === 0 && !isSearched) return <Nothing title={isArchive ? t.nothing : t.empty} />;
          return (
            <div className="site-list">
              <ColumnTable
                label={t.title}
                columns={isCustomer ? OWNER_COLUMNS : OPERATOR_COLUMNS}
                rows={items}
                keyOf={({ id }) => id}
                find={t.filter}
                wordsOf={wordsOf}
                partial={partial}
                ticks={isArchive || !isOperator ? undefined : TICKS}
              />
            </div>
          );
        }}
      </Loaded>
      {isAdding && <AddSite onClose={endAdding} />}
    </Page>
  );
}

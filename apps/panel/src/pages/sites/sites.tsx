import { Button, Switch } from '@patternfly/react-core';
import { GlobeIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { useOwnAccount } from '../../api/accounts.js';
import { storesQuery } from '../../api/hosting.js';
import { useIsCustomer } from '../../api/session.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { MissingPackages } from '../../ui/missing-packages.js';
import { useUrlChoice } from '../../ui/url-parameter.js';
import { AreaAlarms } from '../../ui/area-alarms.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { space } from '../../ui/space.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { healthColumn } from '../../ui/table/common-columns.js';
import { UsageCard } from '../accounts/usage-card.js';
import { MoveDialog } from '../storage/moves/move-dialog.js';
import { RollingApply } from './rolling-apply.js';
import { type NewSite, NewSiteSecrets } from './new-site.js';
import { SiteDialog } from './site-dialog.js';
import { siteHealth } from './site-health.js';
import { useSiteList } from './site-list.js';

type Site = Schemas['SiteView'];
const t = texts.sites;

const servingOf = ({ status }: Site): number =>
  status.nodes.filter(({ state }) => state === 'serving' || state === 'suspended').length;
const wordsOf = ({ name, tags, spec }: Site): string[] => [name, ...spec.domains, ...tags];

const COLUMNS: readonly Column<Site>[] = [
  {
    heading: t.site,
    isProse: true,
    value: ({ title }) => title,
    cell: ({ id, title, spec, status }) => (
      <>
        <Link to="/sites/$siteId" params={{ siteId: id }}>
          <strong>{title}</strong>
        </Link>
        {spec.domains.length > 1 && <span className="soft"> +{spec.domains.length - 1}</span>}
        {status.move !== null && <span className="soft"> {texts.moves.movesTo(status.move.store)}</span>}
      </>
    ),
  },
  healthColumn(siteHealth),
  { heading: t.nodes, value: servingOf, cell: (site) => t.served(servingOf(site), site.status.nodes.length) },
  {
    heading: t.used,
    value: ({ status }) => status.usedBytes ?? -1,
    cell: ({ spec, status }) => {
      const used = status.usedBytes === null ? '–' : space(status.usedBytes);
      return (
        <>
          {spec.quotaBytes === 0 ? used : t.of(used, space(spec.quotaBytes))}
          {status.forecast !== null && <span className="soft"> {status.forecast.text}</span>}
        </>
      );
    },
  },
  { heading: t.store, value: ({ spec }) => spec.store },
  { heading: t.virtualIp, value: ({ spec }) => spec.virtualIp },
];

function MoveChosen({ sites, onBegun }: { sites: readonly Site[]; onBegun: () => void }): ReactElement {
  const [isMoving, setMoving] = useState(false);
  return (
    <>
      <ActionButton
        scope="sites:write"
        variant="secondary"
        blocked={sites.length === 0 ? texts.moves.chooseFirst : null}
        onClick={() => setMoving(true)}
      >
        {texts.moves.move}
      </ActionButton>
      {isMoving && <MoveDialog what={{ sites }} onClose={() => setMoving(false)} onBegun={onBegun} />}
    </>
  );
}

const TICKS = {
  all: texts.moves.chooseAll,
  labelOf: ({ title }: Site) => texts.moves.choose(title),
  actions: (chosen: readonly Site[], clear: () => void) => <MoveChosen sites={chosen} onBegun={clear} />,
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

/** The Hosting → Sites page. */
export function SitesPage(): ReactElement {
  const [which, setWhich] = useUrlChoice('which', ['deleted']);
  const isArchive = which !== null;
  const [isAdding, setAdding] = useState(false);
  const [newSite, setNewSite] = useState<NewSite | null>(null);
  const navigate = useNavigate();
  const openSite = ({ id: siteId }: NewSite): void => void navigate({ to: '/sites/$siteId', params: { siteId } });
  const isCustomer = useIsCustomer();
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
      about={t.about}
      actions={
        account?.spec.state === 'active' ? (
          <Button onClick={() => setAdding(true)}>{t.add}</Button>
        ) : isBare || isCustomer || sites.data === undefined ? undefined : (
          <>
            {add}
            <RollingApply />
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
          if (items.length === 0 && !isSearched) return <Nothing title={t.nothing} />;
          return (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={items}
              keyOf={({ id }) => id}
              find={t.filter}
              wordsOf={wordsOf}
              partial={partial}
              ticks={isArchive || isCustomer ? undefined : TICKS}
            />
          );
        }}
      </Loaded>
      {isAdding && (
        <SiteDialog
          site={null}
          onClose={() => setAdding(false)}
          onMade={(site) => (Object.keys(site.secrets).length === 0 ? openSite(site) : setNewSite(site))}
        />
      )}
      {newSite !== null && <NewSiteSecrets site={newSite} onClose={() => openSite(newSite)} />}
    </Page>
  );
}

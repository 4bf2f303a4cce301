import { Checkbox, SearchInput, Switch, Toolbar, ToolbarContent, ToolbarItem } from '@patternfly/react-core';
import { GlobeIcon } from '@patternfly/react-icons';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { sitesQuery, storesQuery } from '../api/hosting.js';
import { texts } from '../texts/index.js';
import { ActionButton } from '../ui/action-button.js';
import { useAddressed } from '../ui/addressed.js';
import { WORST_FIRST } from '../ui/shown-state.js';
import { useSorting } from '../ui/sorting.js';
import { Loaded, Nothing, Page } from '../ui/page.js';
import { space } from '../ui/space.js';
import { StateLabel } from '../ui/state-label.js';
import { MoveDialog } from './sites/moves/move-dialog.js';
import { SiteDialog } from './sites/site-dialog.js';
import { RollingApply } from './sites/rolling-apply.js';

type Site = Schemas['SiteView'];
const t = texts.sites;

const COLUMNS: Readonly<Record<number, (site: Site) => string | number>> = {
  1: ({ title }) => title,
  2: ({ status }) => WORST_FIRST.indexOf(status.state),
  4: ({ status }) => status.usedBytes ?? -1,
  5: ({ spec }) => spec.virtualIp,
};
const BY_STATE = 2;

interface SiteRowProps {
  readonly site: Site;
  readonly isChosen: boolean;
  /** Absent: nothing can be done with several of these. */
  readonly onChoose: ((isChosen: boolean) => void) | undefined;
}

function SiteRow({ site, isChosen, onChoose }: SiteRowProps): ReactElement {
  const { id, title, spec, status } = site;
  const served = status.nodes.filter(({ state }) => state === 'serving' || state === 'suspended').length;
  const used = status.usedBytes === null ? '–' : space(status.usedBytes);
  return (
    <Tr>
      {onChoose !== undefined && (
        <Td className="tick">
          <Checkbox
            id={`choose-${id}`}
            aria-label={texts.moves.choose(title)}
            isChecked={isChosen}
            onChange={(_event, checked) => onChoose(checked)}
          />
        </Td>
      )}
      <Td dataLabel={t.site}>
        <Link to="/sites/$siteId" params={{ siteId: id }}>
          <strong>{title}</strong>
        </Link>
        {spec.domains.length > 1 && <span className="soft"> +{spec.domains.length - 1}</span>}
        {status.move !== null && <span className="soft"> {texts.moves.movesTo(status.move.store)}</span>}
      </Td>
      <Td dataLabel={texts.common.state}>
        <StateLabel state={status.state} /> {status.state !== 'up' && <span className="soft">{status.reason}</span>}
      </Td>
      <Td dataLabel={t.nodes}>{t.served(served, status.nodes.length)}</Td>
      <Td dataLabel={t.used}>
        {spec.quotaBytes === 0 ? used : t.of(used, space(spec.quotaBytes))}
        {status.forecast !== null && <span className="soft"> {status.forecast.text}</span>}
      </Td>
      <Td dataLabel={t.virtualIp}>{spec.virtualIp}</Td>
    </Tr>
  );
}

function SitesTable({ sites, isArchive }: { sites: readonly Site[]; isArchive: boolean }): ReactElement {
  const [ticked, setTicked] = useState<ReadonlySet<string>>(new Set());
  const [isMoving, setMoving] = useState(false);
  const { headOf, sorted } = useSorting(COLUMNS, BY_STATE);
  const chosen = sites.filter(({ id }) => ticked.has(id));
  const choose = (id: string, isChosen: boolean): void =>
    setTicked((before) => new Set([...before].filter((one) => one !== id).concat(isChosen ? id : [])));
  return (
    <>
      <Table aria-label={t.title} variant="compact">
        <Thead>
          <Tr>
            {!isArchive && (
              <Td className="tick">
                <Checkbox
                  id="choose-all"
                  aria-label={texts.moves.chooseAll}
                  isChecked={chosen.length === sites.length ? true : chosen.length === 0 ? false : null}
                  onChange={(_event, checked) => setTicked(new Set(checked ? sites.map(({ id }) => id) : []))}
                />
              </Td>
            )}
            <Th {...headOf(1)}>{t.site}</Th>
            <Th {...headOf(2)}>{texts.common.state}</Th>
            <Th>{t.nodes}</Th>
            <Th {...headOf(4)}>{t.used}</Th>
            <Th {...headOf(5)}>{t.virtualIp}</Th>
          </Tr>
        </Thead>
        <Tbody>
          {sorted(sites).map((site) => (
            <SiteRow
              key={site.id}
              site={site}
              isChosen={ticked.has(site.id)}
              onChoose={isArchive ? undefined : (isChosen) => choose(site.id, isChosen)}
            />
          ))}
        </Tbody>
      </Table>
      {!isArchive && (
        <div className="table-foot">
          <ActionButton
            scope="sites:write"
            variant="secondary"
            blocked={chosen.length === 0 ? texts.moves.chooseFirst : null}
            onClick={() => setMoving(true)}
          >
            {texts.moves.move}
          </ActionButton>
        </div>
      )}
      {isMoving && (
        <MoveDialog what={{ sites: chosen }} onClose={() => setMoving(false)} onBegun={() => setTicked(new Set())} />
      )}
    </>
  );
}

/** Why there is nothing, and what comes first. */
function NoSites({ hasStore, add }: { hasStore: boolean; add: ReactElement }): ReactElement {
  return (
    <Nothing title={t.empty} icon={GlobeIcon}>
      <p>{hasStore ? t.emptyWhy : t.noStore}</p>
      <div className="empty-action">{hasStore ? add : <Link to="/storage">{t.toStorage}</Link>}</div>
    </Nothing>
  );
}

/** Hosting → Sites. */
export function SitesPage(): ReactElement {
  const [q, setQ] = useAddressed('find');
  const [isArchive, setArchive] = useState(false);
  const [isAdding, setAdding] = useState(false);
  const navigate = useNavigate();
  const stores = useQuery(storesQuery);
  const sites = useQuery(sitesQuery({ q: q.trim(), state: isArchive ? 'archived' : null }));
  const isBare = q === '' && !isArchive && sites.data?.items.length === 0;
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
        isBare ? undefined : (
          <>
            {add}
            <RollingApply />
          </>
        )
      }
    >
      <Toolbar>
        <ToolbarContent>
          <ToolbarItem>
            <SearchInput
              aria-label={t.filter}
              placeholder={t.filter}
              value={q}
              onChange={(_event, value) => setQ(value)}
              onClear={() => setQ('')}
            />
          </ToolbarItem>
          <ToolbarItem alignSelf="center">
            <Switch
              id="archived"
              label={t.archived}
              isChecked={isArchive}
              onChange={(_event, checked) => setArchive(checked)}
            />
          </ToolbarItem>
        </ToolbarContent>
      </Toolbar>
      <Loaded query={sites}>
        {({ items }) => {
          if (isBare) return <NoSites hasStore={(stores.data?.items.length ?? 1) > 0} add={add} />;
          if (items.length === 0) return <Nothing title={t.nothing} />;
          return <SitesTable sites={items} isArchive={isArchive} />;
        }}
      </Loaded>
      {isAdding && (
        <SiteDialog
          site={null}
          onClose={() => setAdding(false)}
          onMade={(siteId) => void navigate({ to: '/sites/$siteId', params: { siteId } })}
        />
      )}
    </Page>
  );
}

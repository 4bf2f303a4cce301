import { Button, Tab, Tabs, TabTitleText } from '@patternfly/react-core';
import { Link, useNavigate } from '@tanstack/react-router';
import { useMemo, useState, type ReactElement } from 'react';
import { CollectButton } from '../../changes/pending.js';
import { BulkDelete, BulkEdit } from '../../load-balancing/bulk.js';
import { RunningDrains } from '../../load-balancing/drains/drains.js';
import { namesOf, useNodes, useServices, type Service } from '../../load-balancing/queries.js';
import { ServersTable } from '../../load-balancing/servers/servers-table.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { useUrlChoice } from '../../ui/url-parameter.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import { type Column, stateColumn } from '../../ui/table/columns.js';
import { BalancingNotice, BalancingSwitch } from './director-settings/balancing-switch.js';
import { SpareLabel, WorksLabel } from '../../ui/availability.js';

const t = texts.services;
const WORST_FIRST = ['down', 'waiting', 'unknown', 'partial', 'degraded', 'starting', 'working', 'off'] as const;
const STATE_NAMES = { ...texts.availability.states, degraded: texts.availability.hasFailedServers };

/** A service that works despite a failed server is listed before those without any fault. */
const stateOf = ({ status: { availability, state } }: Service): (typeof WORST_FIRST)[number] =>
  availability.state === 'working' && state === 'degraded' ? state : availability.state;

const COLUMNS: readonly Column<Service>[] = [
  {
    heading: texts.common.name,
    value: ({ name }) => name,
    cell: ({ id, name }) => (
      <Link to="/services/$id" params={{ id }}>
        <strong>{name}</strong>
      </Link>
    ),
  },
  { heading: t.key, value: ({ key }) => key },
  {
    ...stateColumn(texts.common.state, WORST_FIRST, STATE_NAMES, stateOf),
    isProse: true,
    cell: ({ status: { availability, state, reason } }) => (
      <div title={reason}>
        <WorksLabel state={availability.state} /> <SpareLabel availability={availability} />
        <div className="soft">{availability.reason || (state !== 'up' && reason)}</div>
      </div>
    ),
  },
  { heading: t.scheduler, value: ({ spec }) => spec.scheduler },
  {
    heading: texts.persistence.label,
    value: ({ spec }) => spec.persistence?.timeoutSeconds ?? 0,
    cell: ({ spec }) => texts.persistence.short(spec.persistence?.timeoutSeconds ?? 0),
  },
  {
    heading: t.servers,
    value: ({ status: { servers } }) => servers.up - servers.total,
    cell: ({ status: { servers } }) => texts.dashboard.of(servers.up, servers.total),
  },
  { heading: t.connections, value: ({ status }) => status.activeConnections },
];

/** Lists the real servers of all services in one table. */
function AllServers({ services }: { services: readonly Service[] }): ReactElement {
  const nodes = useNodes();
  const nodeNames = useMemo(() => namesOf(nodes.data?.items ?? []), [nodes.data]);
  const servers = useMemo(() => services.flatMap(({ realServers }) => realServers), [services]);
  const owners = useMemo(
    () => new Map(services.flatMap((service) => service.realServers.map(({ id }) => [id, service] as const))),
    [services],
  );
  return (
    <div className="below">
      <ServersTable servers={servers} nodeNames={nodeNames} owners={owners} />
    </div>
  );
}

function WithChosen({ services, onDone }: { services: readonly Service[]; onDone: () => void }): ReactElement {
  const [dialog, setDialog] = useState<'delete' | 'edit' | null>(null);
  const button = {
    scope: 'services:write',
    variant: 'secondary',
    blocked: services.length === 0 ? t.chooseFirst : null,
  } as const;
  const bulk = { services, onDone, onClose: () => setDialog(null) };
  return (
    <>
      <ActionButton {...button} onClick={() => setDialog('edit')}>
        {t.editChosen}
      </ActionButton>
      <ActionButton {...button} isDanger onClick={() => setDialog('delete')}>
        {t.deleteChosen}
      </ActionButton>
      {services.length > 0 && (
        <Button variant="link" isInline onClick={onDone}>
          {t.chosen(services.length)}
        </Button>
      )}
      {dialog === 'delete' && <BulkDelete {...bulk} />}
      {dialog === 'edit' && <BulkEdit {...bulk} />}
    </>
  );
}

export function ServicesPage(): ReactElement {
  const services = useServices();
  const navigate = useNavigate();
  const [tab, setTab] = useUrlChoice('list', ['servers']);
  const add = (
    <ActionButton scope="services:write" onClick={() => void navigate({ to: '/services/new' })}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page
      title={t.title}
      about={t.about}
      actions={
        <>
          {add}
          <CollectButton />
          <BalancingSwitch />
        </>
      }
    >
      <BalancingNotice />
      <RunningDrains />
      <Loaded query={services}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty}>
              <p>{t.emptyWhy}</p>
              {add}
            </Nothing>
          ) : (
            <Tabs
              activeKey={tab ?? 'services'}
              onSelect={(_event, key) => setTab(key === 'servers' ? key : null)}
              aria-label={t.title}
              mountOnEnter
              unmountOnExit
            >
              <Tab eventKey="services" title={<TabTitleText>{t.tabs.services}</TabTitleText>}>
                <div className="below">
                  <ColumnTable
                    label={t.title}
                    columns={COLUMNS}
                    rows={items}
                    keyOf={({ id }) => id}
                    find={t.filter}
                    wordsOf={({ tags }) => tags}
                    ticks={{
                      all: t.chooseAll,
                      labelOf: ({ name }) => t.choose(name),
                      actions: (chosen, clear) => <WithChosen services={chosen} onDone={clear} />,
                    }}
                  />
                </div>
              </Tab>
              <Tab eventKey="servers" title={<TabTitleText>{t.tabs.servers}</TabTitleText>}>
                <AllServers services={items} />
              </Tab>
            </Tabs>
          )
        }
      </Loaded>
    </Page>
  );
}

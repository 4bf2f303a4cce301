import {
  DescriptionList,
  DescriptionListDescription,
  DescriptionListGroup,
  DescriptionListTerm,
  Tab,
  Tabs,
  TabTitleText,
} from '@patternfly/react-core';
import type { IAction } from '@patternfly/react-table';
import { useMutation } from '@tanstack/react-query';
import { Link, useNavigate, useParams } from '@tanstack/react-router';
import { useMemo, useState, type ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { useRight } from '../../api/rights.js';
import { useChanges, useTrackOperation } from '../../changes/changes.js';
import { Connections } from '../../load-balancing/connections.js';
import { DeleteService } from '../../load-balancing/dialogs/delete-service.js';
import { DrainDialog } from '../../load-balancing/drains/drain-dialog.js';
import { RunningDrains } from '../../load-balancing/drains/drains.js';
import { ProbeDialog } from '../../load-balancing/checks/probe-dialog.js';
import { endpointOf, namesOf, useNodes, useService, type Server, type Service } from '../../load-balancing/queries.js';
import { AddServer, EditServer, RemoveServer } from '../../load-balancing/servers/server-dialogs.js';
import { ServersTable } from '../../load-balancing/servers/servers-table.js';
import { EditService } from '../../load-balancing/dialogs/service-dialogs.js';
import { Traffic } from '../../load-balancing/traffic.js';
import { Comparison, Why } from '../../load-balancing/why.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { useUrlChoice } from '../../ui/url-parameter.js';
import { ObjectPage } from '../../ui/object-page.js';
import { Nothing } from '../../ui/page.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { shownReason } from '../../ui/shown-state.js';
import { SpareLabel, WorksLabel } from '../../ui/availability.js';

const t = texts.service;
/** The tabs that can appear in the URL. The default tab, "servers", is shown when the URL names none. */
const TABS = ['why', 'comparison', 'traffic', 'connections'] as const;

type Dialog =
  | { readonly kind: 'edit-service' | 'delete-service' | 'add-server' }
  | { readonly kind: 'edit-server' | 'remove-server' | 'drain' | 'probe'; readonly server: Server };

interface DialogsProps {
  readonly service: Service;
  readonly dialog: Dialog | null;
  readonly onClose: () => void;
}

function describePool(pool: Service['status']['pool']): string {
  if (pool === null) return texts.states.unknown;
  return pool.servesCachedPages === true ? t.cachedPool : t.pools[pool.state];
}

function Dialogs({ service, dialog, onClose }: DialogsProps): ReactElement | null {
  const navigate = useNavigate();
  if (dialog === null) return null;
  if ('server' in dialog) {
    const { server } = dialog;
    const props = { service, server, onClose };
    if (dialog.kind === 'edit-server') return <EditServer {...props} />;
    if (dialog.kind === 'remove-server') return <RemoveServer {...props} />;
    if (dialog.kind === 'probe') return <ProbeDialog {...props} />;
    const subject = { virtualServiceId: service.id, realServerId: server.id };
    return (
      <DrainDialog
        subject={subject}
        name={endpointOf(server)}
        pinned={server.status.persistentConnections}
        persistenceSeconds={service.spec.persistence?.timeoutSeconds ?? 0}
        onClose={onClose}
      />
    );
  }
  if (dialog.kind === 'edit-service') return <EditService service={service} onClose={onClose} />;
  if (dialog.kind === 'add-server') return <AddServer service={service} onClose={onClose} />;
  return <DeleteService service={service} onClose={onClose} onDeleted={() => void navigate({ to: '/services' })} />;
}

function Facts({ service }: { service: Service }): ReactElement {
  const { key, kernelKey, spec, status } = service;
  const [check] = spec.health.checks;
  const facts = [
    [texts.services.key, key],
    ...(kernelKey === key ? [] : [[t.kernelKey, kernelKey] as const]),
    [texts.services.scheduler, spec.scheduler],
    [texts.persistence.label, texts.persistence.short(spec.persistence?.timeoutSeconds ?? 0)],
    [t.check, check === undefined ? texts.common.none : t.checkText(check.kind, check.rise, check.fall)],
    [texts.services.servers, texts.dashboard.of(status.servers.up, status.servers.total)],
    [texts.services.connections, String(status.activeConnections)],
    [t.poolState, describePool(status.pool)],
    [t.newPerSecond, status.traffic === null ? '–' : String(status.traffic.connectionsPerSecond)],
    [t.counted, status.traffic === null ? '–' : status.traffic.totals.connections.toLocaleString()],
  ] as const;
  return (
    <DescriptionList isCompact className="facts">
      {facts.map(([term, description]) => (
        <DescriptionListGroup key={term}>
          <DescriptionListTerm>{term}</DescriptionListTerm>
          <DescriptionListDescription>{description}</DescriptionListDescription>
        </DescriptionListGroup>
      ))}
    </DescriptionList>
  );
}

function useServerActions(service: Service | undefined, open: (dialog: Dialog) => void) {
  const object = { resource: 'virtual-service', id: service?.id ?? '' } as const;
  const write = useRight('services:write', object);
  const drain = useRight(['services:write', 'services:drain'], object);
  const { make } = useChanges();
  const state = useMutation({
    mutationFn: ({ server, adminState }: { server: Server; adminState: 'enabled' | 'disabled' }) =>
      make({
        resource: 'real-server',
        action: 'update',
        virtualServiceId: object.id,
        id: server.id,
        revision: server.revision,
        body: { spec: { adminState } },
      }),
  });
  const actionsOf = (server: Server): IAction[] => {
    const isEnabled = server.spec.adminState === 'enabled';
    const item = (title: string, { needs }: { needs: string | null }, onClick: () => void): IAction => ({
      title,
      onClick,
      ...(needs === null ? {} : { isAriaDisabled: true, tooltipProps: { content: needs } }),
    });
    return [
      item(t.server.edit, write, () => open({ kind: 'edit-server', server })),
      item(t.server.probe, write, () => open({ kind: 'probe', server })),
      { isSeparator: true },
      item(t.server.drain, drain, () => open({ kind: 'drain', server })),
      item(isEnabled ? t.server.disable : t.server.enable, drain, () =>
        state.mutate({ server, adminState: isEnabled ? 'disabled' : 'enabled' }),
      ),
      { isSeparator: true },
      item(t.server.remove, write, () => open({ kind: 'remove-server', server })),
    ];
  };
  return { actionsOf, may: drain.may, error: state.error };
}

function Body({ service, open }: { service: Service; open: (dialog: Dialog) => void }): ReactElement {
  const [tab, setTab] = useUrlChoice('tab', TABS);
  const nodes = useNodes();
  const nodeNames = useMemo(() => namesOf(nodes.data?.items ?? []), [nodes.data]);
  const { actionsOf, may, error } = useServerActions(service, open);
  const { id, status, realServers } = service;
  const tabs = {
    servers:
      realServers.length === 0 ? (
        <Nothing title={t.noServers}>{t.noServersWhy}</Nothing>
      ) : (
        <ServersTable servers={realServers} nodeNames={nodeNames} {...(may ? { actionsOf } : {})} />
      ),
    why: <Why service={service} />,
    comparison: <Comparison id={id} servers={realServers.length} />,
    traffic: <Traffic service={service} />,
    connections: <Connections serviceId={id} />,
  };
  return (
    <div className="stack">
      <p>
        <WorksLabel state={status.availability.state} /> <SpareLabel availability={status.availability} />{' '}
        {status.availability.reason || shownReason(status)}
      </p>
      {error !== null && <ProblemCard error={error} />}
      <RunningDrains concerns={({ servers }) => servers.some(({ virtualServiceId }) => virtualServiceId === id)} />
      <Facts service={service} />
      <Tabs
        activeKey={tab ?? 'servers'}
        onSelect={(_event, next) => setTab(TABS.find((one) => one === next) ?? null)}
        aria-label={service.name}
        mountOnEnter
        unmountOnExit
      >
        {(Object.keys(tabs) as (keyof typeof tabs)[]).map((key) => (
          <Tab key={key} eventKey={key} title={<TabTitleText>{t.tabs[key]}</TabTitleText>}>
            <div className="tab-body">{tabs[key]}</div>
          </Tab>
        ))}
      </Tabs>
    </div>
  );
}

export function ServicePage(): ReactElement {
  const { id } = useParams({ from: '/services/$id' });
  const service = useService(id);
  const trackOperation = useTrackOperation();
  const [dialog, setDialog] = useState<Dialog | null>(null);
  const zero = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/virtual-services/{id}/zero', { params: { path: { id } } })),
    onSuccess: ({ operation }) => trackOperation(operation),
  });
  const object = { resource: 'virtual-service', id } as const;
  const actions = (
    <>
      <ActionButton scope="services:write" object={object} onClick={() => setDialog({ kind: 'add-server' })}>
        {t.addServer}
      </ActionButton>
      <ActionButton
        scope={'services:write'}
        object={object}
        variant={'secondary'}
        onClick={() => setDialog({ kind: 'edit-service' })}
      >
        {t.edit}
      </ActionButton>
      <ActionButton scope={'services:write'} object={object} variant={'secondary'} onClick={() => zero.mutate()}>
        {t.zero}
      </ActionButton>
      <ActionButton
        scope={'services:write'}
        object={object}
        variant={'secondary'}
        isDanger={true}
        onClick={() => setDialog({ kind: 'delete-service' })}
      >
        {t.delete}
      </ActionButton>
    </>
  );
  return (
    <ObjectPage
      query={service}
      kind="service"
      parent={{ to: '/services', text: texts.services.title }}
      nameOf={({ name }) => name}
      actions={() => actions}
      deleted={{ why: t.goneWhy, link: <Link to="/revisions">{t.toRevisions}</Link> }}
    >
      {(data) => (
        <>
          {zero.error !== null && <ProblemCard error={zero.error} />}
          <Dialogs service={data} dialog={dialog} onClose={() => setDialog(null)} />
          <Body service={data} open={setDialog} />
        </>
      )}
    </ObjectPage>
  );
}

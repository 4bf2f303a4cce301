import { Card, CardBody, CardHeader, CardTitle, DescriptionList, Label } from '@patternfly/react-core';
import { ServerGroupIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { nodesQuery } from '../../api/machines.js';
import { ifMatch } from '../../api/outdated.js';
import { redundancyGroupsQuery, writerRolesQuery } from '../../api/redundancy.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { AreaAlarms } from '../../ui/area-alarms.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { Fact } from '../../ui/fact.js';
import { hasItems, Loaded, Nothing, Page } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { GroupDialog } from './group-dialog.js';
import { IdentityCopies } from './identity-copies.js';
import { Preflight } from './preflight.js';
import { RoleState } from './role-state.js';

type Group = Schemas['RedundancyGroupView'];
type Asked = { readonly what: 'add' } | { readonly what: 'edit' | 'remove'; readonly group: Group };
const t = texts.redundancyGroups;

function Holder({ name }: { name: string }): ReactElement | null {
  const role = useQuery(writerRolesQuery).data?.items.find((one) => one.kind === 'identity' && one.name === name);
  if (role === undefined) return null;
  return (
    <>
      <Link to="/redundancy/takeover">{role.holder?.name ?? texts.writerRoles.nobody}</Link> <RoleState role={role} />
    </>
  );
}

const columnsWith = (nameOf: (nodeId: string) => string): Column<Schemas['IdentityView']>[] => [
  { heading: t.identity, value: ({ name }) => name, cell: ({ name }) => <strong>{name}</strong> },
  { heading: t.regular, value: ({ nodeId }) => nameOf(nodeId) },
  { heading: t.runsOn, cell: ({ name }) => <Holder name={name} /> },
  { heading: t.addresses, value: ({ addresses }) => addresses.join(', ') },
  { heading: t.services, value: ({ services }) => services.join(', ') || '–' },
  { heading: t.store, value: ({ store }) => store ?? '–' },
  { heading: t.priority, value: ({ priority }) => priority },
];

function GroupCard({ group, setAsked }: { group: Group; setAsked: (asked: Asked) => void }): ReactElement {
  const { name, spec, status } = group;
  const nodes = useQuery(nodesQuery).data?.items;
  const nameOf = (nodeId: string): string =>
    nodes === undefined ? '' : (nodes.find(({ id }) => id === nodeId)?.name ?? t.lostNode);
  const actions = (['edit', 'remove'] as const).map((what) => (
    <ActionButton
      key={what}
      scope="cluster:write"
      variant="link"
      size="sm"
      isDanger={what === 'remove'}
      aria-label={`${t[what]} ${name}`}
      onClick={() => setAsked({ what, group })}
    >
      {t[what]}
    </ActionButton>
  ));
  return (
    <Card isCompact className="wrap">
      <CardHeader actions={{ actions, hasNoOffset: true }}>
        <CardTitle component="h2">{name}</CardTitle>
      </CardHeader>
      <CardBody>
        {spec.description !== '' && <p className="soft">{spec.description}</p>}
        <ColumnTable
          label={name}
          prefix={`${name}-`}
          columns={columnsWith(nameOf)}
          rows={spec.identities}
          keyOf={(one) => one.name}
        />
        <DescriptionList isCompact isAutoFit className="below">
          <Fact term={t.standbys}>
            {spec.standbyIds.map(nameOf).join(', ')} {spec.isPreloaded && <Label isCompact>{t.preloaded}</Label>}{' '}
            {spec.spreadsOverSurvivors && <Label isCompact>{t.spreads}</Label>}
          </Fact>
          <Fact term={t.fallback}>
            {spec.fallback === 'manual' ? t.fallbacks.manual : t.afterStable(spec.stableSeconds)}
          </Fact>
          <Fact term={t.preflight}>
            <Preflight checks={status.checks} />
          </Fact>
        </DescriptionList>
        {status.identities.map((identity) => (
          <IdentityCopies key={identity.name} groupId={group.id} identity={identity} />
        ))}
      </CardBody>
    </Card>
  );
}

function RemoveDialog({ group: { id, name, revision }, onClose }: { group: Group; onClose: () => void }): ReactElement {
  const trackOperation = useTrackOperation();
  const params = { path: { id }, header: ifMatch({ revision }) };
  return (
    <ConfirmDialog
      isDanger
      title={t.removeTitle(name)}
      about={t.removeWhy}
      submit={t.remove}
      typeName={name}
      send={() => answerOf(api.DELETE('/api/v1/redundancy-groups/{id}', { params }))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    />
  );
}

/** The High availability → Groups page. */
export function RedundancyGroupsPage(): ReactElement {
  const groups = useQuery(redundancyGroupsQuery);
  const [asked, setAsked] = useState<Asked | null>(null);
  const close = (): void => setAsked(null);
  const add = (
    <ActionButton scope="cluster:write" onClick={() => setAsked({ what: 'add' })}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={hasItems(groups) ? add : undefined}>
      <AreaAlarms of={['/redundancy/takeover', '/redundancy/groups']} />
      <Loaded query={groups}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty} icon={ServerGroupIcon}>
              <p>{t.emptyWhy}</p>
              <div className="empty-action">{add}</div>
            </Nothing>
          ) : (
            <div className="stack">
              {items.map((group) => (
                <GroupCard key={group.id} group={group} setAsked={setAsked} />
              ))}
            </div>
          )
        }
      </Loaded>
      {asked?.what === 'add' && <GroupDialog present={null} onClose={close} />}
      {asked?.what === 'edit' && (
        <GroupDialog
          present={groups.data?.items.find(({ id }) => id === asked.group.id) ?? asked.group}
          onClose={close}
        />
      )}
      {asked?.what === 'remove' && <RemoveDialog group={asked.group} onClose={close} />}
    </Page>
  );
}

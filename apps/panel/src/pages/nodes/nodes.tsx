import { ServerIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link, useNavigate } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { maintenancesQuery, nodesQuery } from '../../api/machines.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import type { Maintenance } from '../../ui/maintenance/countdown.js';
import { MaintenanceChip } from '../../ui/maintenance/maintenance-chip.js';
import { hasItems, Loaded, Nothing, Page } from '../../ui/page.js';
import { shownNodeState } from '../../ui/shown-state.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { healthColumn, agoColumn } from '../../ui/table/common-columns.js';
import { describeHoldings } from './holdings.js';
import { NodeActions } from './node-actions.js';
import { PendingNodes } from './pending-nodes.js';
import { Sizing } from './sizing.js';

type Node = Schemas['NodeView'];
const t = texts.nodes;
const MAX_VIRTUAL_IPS = 2;

const memoryOf = ({ status: { resources } }: Node): number | null =>
  resources && Math.round(100 * (1 - resources.memoryFreeBytes / resources.memoryBytes));

const columnsWith = (maintenances: readonly Maintenance[]): Column<Node>[] => [
  {
    heading: texts.common.name,
    isProse: true,
    value: ({ name }) => name,
    cell: ({ id, name, spec }) => {
      const maintenance = maintenances.find(({ nodeId }) => nodeId === id);
      return (
        <>
          <Link to="/nodes/$nodeId" params={{ nodeId: id }}>
            <strong>{name}</strong>
          </Link>{' '}
          {maintenance !== undefined && <MaintenanceChip maintenance={maintenance} />}
          {spec.addresses.map(({ address }) => (
            <div key={address} className="soft">
              {address}
            </div>
          ))}
        </>
      );
    },
  },
  healthColumn((node) =>
    node.spec.maintenance && node.status.state === 'up'
      ? { state: 'off', reason: texts.states.resting }
      : { state: shownNodeState(node), reason: node.status.reason },
  ),
  {
    heading: t.roles,
    isProse: true,
    value: ({ spec }) => spec.roles.map((role) => texts.node.roleNames[role]).join(', '),
  },
  { heading: t.holds, isProse: true, value: ({ status }) => describeHoldings(status.holds, MAX_VIRTUAL_IPS) },
  {
    heading: t.load,
    value: ({ status }) => status.resources?.loadPerProcessor ?? -1,
    cell: ({ status }) => status.resources?.loadPerProcessor?.toFixed(2) ?? '–',
  },
  {
    heading: texts.node.memory,
    value: (node) => memoryOf(node) ?? -1,
    cell: (node) => {
      const percent = memoryOf(node);
      return percent === null ? '–' : texts.common.used(percent);
    },
  },
  { heading: t.connections, value: ({ status }) => status.connections },
  agoColumn(t.seen, ({ status }) => status.at),
];

function NodeTable({ nodes }: { nodes: readonly Node[] }): ReactElement {
  const maintenances = useQuery(maintenancesQuery).data?.items ?? [];
  return (
    <ColumnTable
      label={t.table}
      columns={columnsWith(maintenances)}
      rows={nodes}
      keyOf={({ id }) => id}
      find={t.find}
      wordsOf={({ spec, status, tags }) => [
        status.hostname,
        ...spec.addresses.map(({ address }) => address),
        ...spec.roles,
        ...tags,
        ...status.holds.map(({ name }) => name),
      ]}
      ticks={{
        all: t.selectAll,
        labelOf: ({ name }) => t.select(name),
        actions: (chosen, clear) => <NodeActions nodes={chosen} onDone={clear} />,
      }}
    />
  );
}

/** The Nodes page. */
export function NodesPage(): ReactElement {
  const nodes = useQuery(nodesQuery);
  const navigate = useNavigate();
  const add = (
    <ActionButton scope="nodes:write" onClick={() => void navigate({ to: '/nodes/add' })}>
      {t.add}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={hasItems(nodes) ? add : undefined}>
      <PendingNodes />
      <Loaded query={nodes}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty} icon={ServerIcon}>
              <p>{t.emptyWhy}</p>
              <div className="empty-action">{add}</div>
            </Nothing>
          ) : (
            <>
              <Sizing />
              <NodeTable nodes={items} />
            </>
          )
        }
      </Loaded>
    </Page>
  );
}

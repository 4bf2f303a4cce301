import { Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement, ReactNode } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { servicesQuery } from '../../../api/machines.js';
import { texts } from '../../../texts/index.js';
import { Loaded, Nothing } from '../../../ui/page.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { healthColumn } from '../../../ui/table/common-columns.js';
import { AddToServices } from './add-to-services.js';
import { Programs } from './programs.js';

const t = texts.node;
const s = texts.services;

interface Named {
  readonly serviceId: string;
  readonly name: string;
  readonly key: string;
}

const NAMED: readonly Column<Named>[] = [
  {
    heading: texts.common.name,
    value: ({ name }) => name,
    cell: ({ serviceId, name }) => (
      <Link to="/services/$id" params={{ id: serviceId }}>
        {name}
      </Link>
    ),
  },
  { heading: s.key, value: ({ key }) => key },
];

function Part({ title, children }: { title: string; children: ReactNode }): ReactElement {
  return (
    <Card isCompact>
      <CardTitle component="h2">{title}</CardTitle>
      <CardBody>{children}</CardBody>
    </Card>
  );
}

/** Lists the services that the node balances as a director, and those that it serves as a real server. */
function VirtualServices({
  nodeId,
  all,
}: {
  nodeId: string;
  all: readonly Schemas['VirtualServiceView'][];
}): ReactElement {
  const directed = all
    .filter(({ status }) => status.directorId === nodeId)
    .map(({ id, name, key, status }) => ({ serviceId: id, name, key, status }));
  const served = all.flatMap(({ id, name, key, realServers }) =>
    realServers.filter(({ spec }) => spec.nodeId === nodeId).map((server) => ({ ...server, serviceId: id, name, key })),
  );
  return (
    <>
      {directed.length > 0 && (
        <Part title={t.directed}>
          <ColumnTable<(typeof directed)[number]>
            label={t.directed}
            columns={[...NAMED, healthColumn(({ status }) => status)]}
            rows={directed}
            keyOf={({ serviceId }) => serviceId}
            find={texts.table.find}
            prefix="balanced-"
          />
        </Part>
      )}
      {served.length > 0 && (
        <Part title={t.balanced}>
          <ColumnTable<(typeof served)[number]>
            label={t.balanced}
            columns={[
              ...NAMED,
              healthColumn(({ status }) => status),
              { heading: t.wantedState, value: ({ spec }) => spec.adminState },
              { heading: t.weight, value: ({ spec }) => spec.weight },
              { heading: s.connections, value: ({ status }) => status.activeConnections },
            ]}
            rows={served}
            keyOf={({ id }) => id}
            find={texts.table.find}
          />
        </Part>
      )}
      {directed.length + served.length === 0 && (
        <Part title={t.balanced}>
          <Nothing title={t.balancedEmpty}>{t.balancedEmptyWhy}</Nothing>
        </Part>
      )}
    </>
  );
}

/** Shows the node's virtual services and the programs that run on it. */
export function NodeServices({ node }: { node: Schemas['NodeView'] }): ReactElement {
  const services = useQuery(servicesQuery);
  return (
    <div className="stack">
      <Loaded query={services}>{({ items }) => <VirtualServices nodeId={node.id} all={items} />}</Loaded>
      <AddToServices node={node} />
      <Part title={t.own}>
        <Programs node={node} />
      </Part>
    </div>
  );
}

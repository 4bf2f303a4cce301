import { Card, CardBody, CardTitle, Label } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { servicesQuery } from '../../api/machines.js';
import { texts } from '../../texts/index.js';
import { Loaded, Nothing } from '../../ui/page.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import { healthColumn } from '../../ui/table/common-columns.js';

const t = texts.node;
const s = texts.services;
const PROGRAMS = { running: 'success', failed: 'danger', stopped: 'warning' } as const;

function Balanced({ nodeId }: { nodeId: string }): ReactElement {
  const services = useQuery(servicesQuery);
  return (
    <Loaded query={services}>
      {({ items }) => {
        const rows = items.flatMap(({ id, name, key, realServers }) =>
          realServers
            .filter(({ spec }) => spec.nodeId === nodeId)
            .map((server) => ({ ...server, serviceId: id, name, key })),
        );
        if (rows.length === 0) return <Nothing title={t.balancedEmpty}>{t.balancedEmptyWhy}</Nothing>;
        return (
          <ColumnTable<(typeof rows)[number]>
            label={t.balanced}
            columns={[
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
              healthColumn(({ status }) => status),
              { heading: t.wantedState, value: ({ spec }) => spec.adminState },
              { heading: t.weight, value: ({ spec }) => spec.weight },
              { heading: s.connections, value: ({ status }) => status.activeConnections },
            ]}
            rows={rows}
            keyOf={({ id }) => id}
            find={texts.table.find}
          />
        );
      }}
    </Loaded>
  );
}

function Programs({ services }: { services: Schemas['NodeStatusView']['services'] }): ReactElement {
  if (services.length === 0) return <p className="soft">{t.ownEmpty}</p>;
  return (
    <ul className="lines">
      {services.map(({ name, state, detail }) => (
        <li key={name}>
          <Label isCompact variant="outline" status={PROGRAMS[state]}>
            {state}
          </Label>
          <span className="grow">
            <strong>{name}</strong> {detail}
          </span>
        </li>
      ))}
    </ul>
  );
}

/** What the node does for whom. */
export function NodeServices({ node }: { node: Schemas['NodeView'] }): ReactElement {
  return (
    <div className="stack">
      <Card isCompact>
        <CardTitle component="h2">{t.balanced}</CardTitle>
        <CardBody>
          <Balanced nodeId={node.id} />
        </CardBody>
      </Card>
      <Card isCompact>
        <CardTitle component="h2">{t.own}</CardTitle>
        <CardBody>
          <Programs services={node.status.services} />
        </CardBody>
      </Card>
    </div>
  );
}

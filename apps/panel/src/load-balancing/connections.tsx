import { Button } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import { texts } from '../texts/index.js';
import { formatEndpoint } from '../ui/endpoint.js';
import { Loaded } from '../ui/page.js';
import { ColumnTable } from '../ui/table/column-table.js';
import type { Column } from '../ui/table/columns.js';

type Connection = Schemas['ConnectionView'];

const t = texts.connections;
const LIMIT = 500;

const COLUMNS: readonly Column<Connection>[] = [
  { heading: t.client, value: ({ clientAddress, clientPort }) => formatEndpoint(clientAddress, clientPort) },
  {
    heading: t.server,
    value: ({ realServerAddress, realServerPort }) => formatEndpoint(realServerAddress, realServerPort),
  },
  { heading: t.state, value: ({ state, clientPort }) => (clientPort === 0 ? t.persistence : state) },
  { heading: t.expires, value: ({ expiresSeconds }) => expiresSeconds },
];

/** The connections of a service in the director's kernel. Reading them is costly, so the list is not polled. */
export function Connections({ serviceId }: { serviceId: string }): ReactElement {
  const query = useQuery({
    queryKey: ['connections', serviceId],
    queryFn: () => answerOf(api.GET('/api/v1/connections', { params: { query: { serviceId, limit: LIMIT } } })),
    refetchOnWindowFocus: false,
    retry: false,
    meta: { isStill: true },
  });
  return (
    <Loaded query={query}>
      {({ items, directorName, isTruncated }) => (
        <div className="stack">
          <div className="try-now">
            <Button variant="secondary" isLoading={query.isFetching} onClick={() => void query.refetch()}>
              {t.refresh}
            </Button>
            <span className="soft grow">{(isTruncated ? t.first : t.all)(items.length, directorName)}</span>
          </div>
          {items.length > 0 && (
            <ColumnTable<Connection>
              label={t.title}
              columns={COLUMNS}
              rows={items}
              keyOf={(one) =>
                [one.protocol, one.clientAddress, one.clientPort, one.virtualAddress, one.virtualPort].join()
              }
              find={texts.table.find}
              prefix="connections-"
            />
          )}
        </div>
      )}
    </Loaded>
  );
}

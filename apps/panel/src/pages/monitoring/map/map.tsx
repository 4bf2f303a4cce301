import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { nodesQuery, servicesQuery, summaryQuery } from '../../../api/machines.js';
import { redundancyQuery } from '../../../api/redundancy.js';
import { texts } from '../../../texts/index.js';
import { Loaded, Nothing, Page } from '../../../ui/page.js';
import { Headline } from '../dashboard/visitors-card.js';
import { arrangeColumns } from './columns.js';
import type { MapNode } from './lane.js';
import { MapDrawing } from './map-drawing.js';
import { listNetworkLanes } from './network-lanes.js';
import { listServiceLanes } from './service-lanes.js';

const t = texts.clusterMap;

function ClusterMap({ nodes }: { nodes: readonly MapNode[] }): ReactElement {
  const summary = useQuery(summaryQuery);
  const redundancy = useQuery(redundancyQuery);
  const services = useQuery(servicesQuery).data?.items ?? [];
  return (
    <Loaded query={summary}>
      {(figures) => (
        <Loaded query={redundancy}>
          {({ status }) => {
            const lanes = [
              ...listNetworkLanes(nodes, status),
              ...listServiceLanes(nodes, figures.resources, services, status),
            ];
            return (
              <>
                <Headline summary={figures} isOutdated={summary.isError} />
                <MapDrawing columns={arrangeColumns(nodes, lanes)} lanes={lanes} />
              </>
            );
          }}
        </Loaded>
      )}
    </Loaded>
  );
}

/** The Nodes → Map page. */
export function MapPage(): ReactElement {
  const nodes = useQuery(nodesQuery);
  return (
    <Page title={t.title} about={t.about}>
      <Loaded query={nodes}>
        {({ items }) =>
          items.length > 0 ? (
            <ClusterMap nodes={items} />
          ) : (
            <Nothing title={t.empty}>
              <Link to="/nodes/add">{t.addNode}</Link>
            </Nothing>
          )
        }
      </Loaded>
    </Page>
  );
}

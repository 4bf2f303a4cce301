import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { clusterQuery, summaryQuery, nodesQuery, servicesQuery, alarmsQuery } from '../../../api/machines.js';
import { slowRedundancyQuery } from '../../../api/redundancy.js';
import { TopologyCard } from '../../../load-balancing/topology/topology-card.js';
import { texts } from '../../../texts/index.js';
import { Contained } from '../../../ui/broken.js';
import { useGathering, usePainted } from '../../../ui/later.js';
import { Loaded, Page } from '../../../ui/page.js';
import { ChecklistReminder } from '../checklist/reminder.js';
import { AttentionList } from './attention-list.js';
import { FirstRun } from './first-run.js';
import './dashboard.css';
import { LatestEvents } from './latest-events.js';
import { ServiceGrid } from './service-grid.js';
import { ClusterTiles } from './cluster-tiles.js';
import { ServingTiles } from './serving-tiles.js';
import { VisitorsCard } from './visitors-card.js';

/** The dashboard: first steps, what visitors get, problems, key figures, all services, and the path of packets. */
export function DashboardPage(): ReactElement {
  const sources = [
    useQuery(clusterQuery),
    useQuery(nodesQuery),
    useQuery(servicesQuery),
    useQuery(summaryQuery),
    useQuery(alarmsQuery),
    useQuery(slowRedundancyQuery),
  ] as const;
  const [{ data: cluster }, { data: nodes }, { data: services }, summary] = sources;
  const isWaiting = useGathering(sources.some(({ isFetched }) => !isFetched));
  const isTopPainted = usePainted(!isWaiting);
  const isKnown = cluster !== undefined && nodes !== undefined && services !== undefined;
  const isSetUp = cluster?.status.isSetUp === true;
  const hasNodes = (nodes?.items.length ?? 0) > 0;
  const hasServices = (services?.items.length ?? 0) > 0;
  const isFirstRun = isKnown && !(isSetUp && hasNodes && hasServices);
  return (
    <Page title={texts.nav.dashboard}>
      <div className="stack">
        {isWaiting && <p className="soft">{texts.common.loading}</p>}
        {!isWaiting && isFirstRun && <FirstRun isSetUp={isSetUp} hasNodes={hasNodes} hasServices={hasServices} />}
        {!isWaiting && (!isFirstRun || hasNodes) && (
          <>
            <Loaded query={summary}>{(data) => <VisitorsCard summary={data} isOutdated={summary.isError} />}</Loaded>
            <AttentionList isOutageShown={!['working', 'starting', 'off'].includes(summary.data?.state ?? 'off')} />
            <div className="tiles">
              {summary.isSuccess && <ServingTiles summary={summary.data} />}
              <ClusterTiles hasServices={hasServices} />
            </div>
            {isTopPainted && (
              <>
                <ChecklistReminder />
                {hasServices && <ServiceGrid />}
                <LatestEvents />
                <Contained>
                  <TopologyCard />
                </Contained>
              </>
            )}
          </>
        )}
      </div>
    </Page>
  );
}

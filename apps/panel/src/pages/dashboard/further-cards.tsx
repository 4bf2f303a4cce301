import type { ReactElement } from 'react';
import { TopologyCard } from '../../load-balancing/topology/topology-card.js';
import { LatestEvents } from './latest-events.js';
import { ServiceGrid } from './service-grid.js';

/** What stands below the first screen of the dashboard, and is loaded after it. */
export function FurtherCards(): ReactElement {
  return (
    <>
      <ServiceGrid />
      <LatestEvents />
      <TopologyCard />
    </>
  );
}

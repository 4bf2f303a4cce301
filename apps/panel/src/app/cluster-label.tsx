import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { alarmsQuery, clusterQuery, healthQuery } from '../api/machines.js';
import { texts } from '../texts/index.js';
import { isOutage } from '../ui/alarm-pages.js';
import { StateIcon } from '../ui/state-label.js';

const LOOK_MS = 10_000;

/** Which cluster this is, and how it is, on every page. */
export function ClusterLabel(): ReactElement | null {
  const name = useQuery(clusterQuery).data?.name ?? null;
  const balancing = useQuery({ ...healthQuery, refetchInterval: LOOK_MS }).data;
  const outage = useQuery({ ...alarmsQuery, refetchInterval: LOOK_MS }).data?.items.find(isOutage);
  const health = outage === undefined ? balancing : ({ state: 'down', reason: outage.message } as const);
  if (name === null) return null;
  return (
    <span className="cluster-name" title={health?.reason}>
      {health !== undefined && <StateIcon state={health.state} label={texts.shell.clusterIs(health.state)} />} {name}
    </span>
  );
}

import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { clusterQuery, healthQuery, summaryQuery } from '../api/machines.js';
import { texts } from '../texts/index.js';
import { AVAILABILITY_LOOKS } from '../ui/availability.js';
import { StateIcon } from '../ui/state-label.js';

const POLL_MS = 10_000;

/** Shows the cluster's name and health in the header of every page. */
export function ClusterLabel(): ReactElement | null {
  const name = useQuery(clusterQuery).data?.name ?? null;
  const health = useQuery({ ...healthQuery, refetchInterval: POLL_MS }).data;
  // The health is unknown while a node is silent, even if sites are already waiting for that node.
  const isUnknown = health?.state === 'unknown';
  const summary = useQuery({ ...summaryQuery, refetchInterval: POLL_MS, enabled: isUnknown }).data;
  if (name === null) return null;
  const state = isUnknown && AVAILABILITY_LOOKS[summary?.state ?? 'unknown'] === 'down' ? 'down' : health?.state;
  return (
    <span className="cluster-name" title={health?.reason}>
      {state !== undefined && <StateIcon state={state} label={texts.shell.clusterIs(state)} />} {name}
    </span>
  );
}

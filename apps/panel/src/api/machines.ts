import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from './client.js';
import { POLL_MS, paceFor, untilGone } from './pace.js';
import { allOf } from './pages.js';

export const nodesQuery = queryOptions({
  queryKey: ['nodes', 'all'],
  queryFn: allOf((query) => answerOf(api.GET('/api/v1/nodes', { params: { query } }))),
  refetchInterval: POLL_MS,
});

export const nodeQuery = (id: string) =>
  queryOptions({
    queryKey: ['nodes', id],
    queryFn: () => answerOf(api.GET('/api/v1/nodes/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state }) => untilGone(state, POLL_MS),
  });

export const sizingQuery = queryOptions({
  queryKey: ['nodes', 'sizing'],
  queryFn: () => answerOf(api.GET('/api/v1/sizing')),
  refetchInterval: 60_000,
});

export const maintenancesQuery = queryOptions({
  queryKey: ['maintenances'],
  queryFn: () => answerOf(api.GET('/api/v1/maintenances')),
  refetchInterval: POLL_MS,
});

export const servicesQuery = queryOptions<{ items: Schemas['VirtualServiceView'][] }>({
  queryKey: ['virtual-services', 'all'],
  queryFn: allOf((query) => answerOf(api.GET('/api/v1/virtual-services', { params: { query } }))),
  refetchInterval: ({ state }) =>
    paceFor(state.data?.items.reduce((sum, { realServers }) => sum + realServers.length, 0)),
});

export const addressesQuery = queryOptions({
  queryKey: ['addresses'],
  queryFn: allOf((query) => answerOf(api.GET('/api/v1/addresses', { params: { query } }))),
  refetchInterval: 10_000,
});

export const alarmsQuery = queryOptions({
  queryKey: ['alarms'],
  queryFn: allOf((query) => answerOf(api.GET('/api/v1/alarms', { params: { query } }))),
  refetchInterval: 5_000,
});

export const clusterQuery = queryOptions({
  queryKey: ['cluster'],
  queryFn: () => answerOf(api.GET('/api/v1/cluster')),
  staleTime: 5_000,
});

export const healthQuery = queryOptions({
  queryKey: ['health'],
  queryFn: () => answerOf(api.GET('/api/v1/health')),
  refetchInterval: POLL_MS,
});

export const summaryQuery = queryOptions<Schemas['HealthSummaryView']>({
  queryKey: ['health', 'summary'],
  queryFn: () => answerOf(api.GET('/api/v1/health/summary')),
  refetchInterval: POLL_MS,
});

export const operationsQuery = queryOptions({
  queryKey: ['operations', 'latest'],
  queryFn: () => answerOf(api.GET('/api/v1/operations', { params: { query: { limit: 20 } } })),
  refetchInterval: POLL_MS,
});

export const operationQuery = (id: string) =>
  queryOptions({
    queryKey: ['operations', id],
    queryFn: () => answerOf(api.GET('/api/v1/operations/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state }) => ((state.data?.finishedAt ?? null) === null ? untilGone(state, 500) : false),
  });

/** Options for components that only read the cached cluster health. The page header keeps it up to date. */
export const AS_KNOWN = { refetchInterval: false, refetchOnMount: false } as const;

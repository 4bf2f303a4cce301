import { queryOptions } from '@tanstack/react-query';
import { answerOf, api } from './client.js';

const POLL_MS = 2_000;
const ALL = { params: { query: { limit: 500 } } } as const;

export const redundancyQuery = queryOptions({
  queryKey: ['redundancy', 'status'],
  queryFn: () => answerOf(api.GET('/api/v1/redundancy')),
  refetchInterval: POLL_MS,
});
/** For the dashboard, which is open all day. Events refresh it at once. */
export const slowRedundancyQuery = queryOptions({ ...redundancyQuery, refetchInterval: 10_000 });
export const writerRolesQuery = queryOptions({
  queryKey: ['redundancy', 'roles'],
  queryFn: () => answerOf(api.GET('/api/v1/writer-roles', ALL)),
  refetchInterval: POLL_MS,
});
export const redundancyGroupsQuery = queryOptions({
  queryKey: ['redundancy', 'groups'],
  queryFn: () => answerOf(api.GET('/api/v1/redundancy-groups', ALL)),
  refetchInterval: 5_000,
});
export const managerPairQuery = queryOptions({
  queryKey: ['redundancy', 'manager-pair'],
  queryFn: () => answerOf(api.GET('/api/v1/manager-pair')),
  refetchInterval: POLL_MS,
});
export const rollingRunQuery = queryOptions({
  queryKey: ['rolling-run'],
  queryFn: () => answerOf(api.GET('/api/v1/rolling-run')),
  refetchInterval: POLL_MS,
});
export const haRunQuery = queryOptions({
  queryKey: ['high-availability', 'run'],
  queryFn: () => answerOf(api.GET('/api/v1/high-availability')),
  refetchInterval: POLL_MS,
});
export const haRequirementsQuery = queryOptions({
  queryKey: ['high-availability', 'requirements'],
  queryFn: () => answerOf(api.GET('/api/v1/high-availability/requirements')),
  refetchInterval: 10_000,
});
export const whatIfQuery = queryOptions({
  queryKey: ['redundancy', 'what-if'],
  queryFn: () => answerOf(api.GET('/api/v1/redundancy/what-if/nodes')),
  refetchInterval: 5_000,
});

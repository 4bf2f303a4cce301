import { useQuery, type UseQueryResult } from '@tanstack/react-query';
import { type Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import { nodesQuery, servicesQuery } from '../api/machines.js';
import { paceFor, untilGone } from '../api/pace.js';

export type Service = Schemas['VirtualServiceView'];
export type Server = Schemas['RealServerView'];

export const useServices = (): UseQueryResult<{ items: Service[] }> => useQuery(servicesQuery);

export const useService = (id: string): UseQueryResult<Service> =>
  useQuery({
    queryKey: ['virtual-services', id],
    queryFn: () => answerOf(api.GET('/api/v1/virtual-services/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state }) => untilGone(state, paceFor(state.data?.realServers.length)),
  });

/** Maps node IDs to node names. */
export const namesOf = (nodes: readonly Schemas['NodeView'][]): ReadonlyMap<string, string> =>
  new Map(nodes.map(({ id, name }) => [id, name]));

export const useTemplates = (): UseQueryResult<Schemas['ServiceTemplatesView']> =>
  useQuery({
    queryKey: ['service-templates'],
    queryFn: () => answerOf(api.GET('/api/v1/service-templates')),
    staleTime: Infinity,
  });

export const usePolicies = (): UseQueryResult<{ items: Schemas['PolicyView'][] }> =>
  useQuery({
    queryKey: ['policies'],
    queryFn: () => answerOf(api.GET('/api/v1/policies', { params: { query: { limit: 500 } } })),
  });

export const useSchedulers = (): UseQueryResult<Schemas['SchedulersView']> =>
  useQuery({ queryKey: ['schedulers'], queryFn: () => answerOf(api.GET('/api/v1/schedulers')) });

export const useVirtualIps = (): UseQueryResult<{ items: Schemas['AddressView'][] }> =>
  useQuery({
    queryKey: ['addresses', 'virtual-ips'],
    queryFn: () => answerOf(api.GET('/api/v1/addresses', { params: { query: { limit: 500, purpose: 'virtual-ip' } } })),
  });

export const useNodes = (): UseQueryResult<{ items: Schemas['NodeView'][] }> =>
  useQuery({ ...nodesQuery, refetchInterval: false });

export { endpointOf } from '../ui/endpoint.js';

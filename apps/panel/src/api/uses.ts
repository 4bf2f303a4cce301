import { useQuery } from '@tanstack/react-query';
import { answerOf, api } from './client.js';
import { useIsCustomer } from './session.js';

/** What a cluster is used for besides load balancing. */
export interface Uses {
  /** There is a store, without which there can be no site. */
  readonly hosting: boolean;
  /** A node is an SMS gateway. */
  readonly sms: boolean;
}

const POLL_MS = 15_000;

/** If a request fails, its feature counts as being in use, so that its pages stay in the menu. */
export function useUses(): Uses & { readonly isKnown: boolean } {
  const options = { refetchInterval: POLL_MS, enabled: !useIsCustomer() };
  const hosting = useQuery({
    ...options,
    queryKey: ['stores', 'any'],
    queryFn: async () =>
      (await answerOf(api.GET('/api/v1/stores', { params: { query: { limit: 1 } } }))).items.length > 0,
  });
  const sms = useQuery({
    ...options,
    queryKey: ['nodes', 'any gateway'],
    queryFn: async () =>
      (await answerOf(api.GET('/api/v1/nodes', { params: { query: { limit: 1, role: 'sms' } } }))).items.length > 0,
  });
  const isKnown = !options.enabled || (hosting.isFetched && sms.isFetched);
  return { hosting: hosting.data ?? true, sms: sms.data ?? true, isKnown };
}

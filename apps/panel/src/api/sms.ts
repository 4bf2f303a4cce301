import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from './client.js';

const LOOK_MS = 3_000;
const COUNT_MS = 30_000;
const ALL = { params: { query: { limit: 500 } } } as const;

export const smsStatusQuery = queryOptions({
  queryKey: ['sms', 'status'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/status')),
  refetchInterval: LOOK_MS,
});
export const smsBalanceQuery = queryOptions({
  queryKey: ['sms', 'balance'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/balance')),
  refetchInterval: COUNT_MS,
});
export const smsTakeoversQuery = queryOptions({
  queryKey: ['sms', 'takeovers'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/takeovers', { params: { query: { limit: 10 } } })),
  refetchInterval: COUNT_MS,
});
export const smsSettingsQuery = queryOptions({
  queryKey: ['sms', 'settings'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/settings')),
});
export const smsAccountsQuery = queryOptions({
  queryKey: ['sms', 'accounts'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/accounts', ALL)),
});
export const smsLinksQuery = queryOptions({
  queryKey: ['sms', 'links'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/links', ALL)),
});
export const smsRoutesQuery = queryOptions({
  queryKey: ['sms', 'routes'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/routes', ALL)),
});
export const smsKeywordsQuery = queryOptions({
  queryKey: ['sms', 'keywords'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/keywords', ALL)),
});
export const smsPairsQuery = queryOptions({
  queryKey: ['sms', 'pairs'],
  queryFn: () => answerOf(api.GET('/api/v1/sms-pairs', ALL)),
  refetchInterval: LOOK_MS,
});
export const smsBlockListsQuery = queryOptions({
  queryKey: ['sms', 'block-lists'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/block-lists', ALL)),
});
export const smsMessageQuery = (id: string) =>
  queryOptions({
    queryKey: ['sms', 'message', id],
    queryFn: () => answerOf(api.GET('/api/v1/sms/messages/{id}', { params: { path: { id } } })),
    refetchInterval: LOOK_MS,
  });

export const rebalanceSms = (): Promise<Schemas['SmsRebalanceView']> => answerOf(api.POST('/api/v1/sms/rebalances'));

/** What decides about messages, and says for how many it did. */
export const decideSms = (body: Schemas['DecideSmsMessages']): Promise<Schemas['DecidedSmsMessagesView']> =>
  answerOf(api.POST('/api/v1/sms/message-decisions', { body }));

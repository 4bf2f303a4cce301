import { queryOptions } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from './client.js';
import { kindQuery } from './kinds.js';
import { untilGone } from './pace.js';

const POLL_MS = 3_000;
const COUNT_MS = 30_000;

export const smsStatusQuery = queryOptions({
  queryKey: ['sms', 'status'],
  queryFn: () => answerOf(api.GET('/api/v1/sms/status')),
  refetchInterval: POLL_MS,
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
  refetchInterval: POLL_MS,
});
export const smsAccountsQuery = kindQuery<Schemas['SmsAccountView']>(kindOf('sms-account'));
export const smsLinksQuery = kindQuery<Schemas['SmsLinkView']>(kindOf('sms-link'));
export const smsRoutesQuery = kindQuery<Schemas['SmsRouteView']>(kindOf('sms-route'));
export const smsGroupsQuery = kindQuery<Schemas['SmsGroupView']>(kindOf('sms-group'));
export const smsMessageQuery = (id: string) =>
  queryOptions({
    queryKey: ['sms', 'message', id],
    queryFn: () => answerOf(api.GET('/api/v1/sms/messages/{id}', { params: { path: { id } } })),
    refetchInterval: ({ state }) => untilGone(state, POLL_MS),
  });

export const rebalanceSms = (): Promise<Schemas['SmsRebalanceView']> => answerOf(api.POST('/api/v1/sms/rebalances'));

/** Resends or cancels messages. The response says how many were affected. */
export const decideSms = (body: Schemas['DecideSmsMessages']): Promise<Schemas['DecidedSmsMessagesView']> =>
  answerOf(api.POST('/api/v1/sms/message-decisions', { body }));

import { useQuery } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { type Log, usePaged } from '../../../api/pages.js';

export type Activity = Schemas['SiteActivityView'];

const POLL_MS = 3000;

const fetchActivity = (id: string, query: { limit?: number; cursor?: string }) =>
  answerOf(api.GET('/api/v1/sites/{id}/activity', { params: { path: { id }, query } }));

/** The first page of a site's operations. */
export const useRecentActivity = (siteId: string) =>
  useQuery({ queryKey: ['site-activity', siteId], queryFn: () => fetchActivity(siteId, {}), refetchInterval: POLL_MS });

export const useAllActivity = (siteId: string): Log<Activity> =>
  usePaged(['site-activity', siteId, 'all'], (query) => fetchActivity(siteId, query), { refetchInterval: POLL_MS });

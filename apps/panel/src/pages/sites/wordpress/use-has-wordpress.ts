import { useQuery } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';

/** Recognises WordPress by the cron job that its installation adds. */
export function useHasWordpress({ id, spec }: Schemas['SiteView']): boolean {
  const { data } = useQuery({
    queryKey: ['cron-job', 'wordpress', id],
    queryFn: () => answerOf(api.GET('/api/v1/cron-jobs', { params: { query: { site: id, q: 'wp-cron', limit: 1 } } })),
    enabled: spec.php,
  });
  return spec.php && data?.items.length === 1;
}

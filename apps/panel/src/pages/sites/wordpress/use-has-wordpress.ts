import { useQuery } from '@tanstack/react-query';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { siteInAnyState } from '../../../api/hosting.js';
import { useRight } from '../../../api/rights.js';

const LOGIN_SCRIPT = 'wp-login.php';

/** Recognises WordPress by the cron job that its installation adds, or else by its login script. */
export function useHasWordpress({ id, spec }: Schemas['SiteView']): boolean {
  const { data } = useQuery({
    queryKey: ['cron-job', 'wordpress', id],
    queryFn: () => answerOf(api.GET('/api/v1/cron-jobs', { params: { query: { site: id, q: 'wp-cron', limit: 1 } } })),
    enabled: spec.php,
  });
  const { may } = useRight('sites:write', siteInAnyState(id));
  const query = { path: `html/${spec.documentRoot}`.replace(/\/$/, ''), search: LOGIN_SCRIPT };
  const files = useQuery({
    queryKey: ['wordpress-files', id, query],
    queryFn: () => answerOf(api.GET('/api/v1/sites/{id}/files', { params: { path: { id }, query } })),
    enabled: may && data?.items.length === 0,
    // Each request starts a process on an app server.
    staleTime: Infinity,
    retry: false,
    meta: { isStill: true },
  }).data?.entries;
  return spec.php && (data?.items.length === 1 || files?.some(({ name }) => name === LOGIN_SCRIPT) === true);
}

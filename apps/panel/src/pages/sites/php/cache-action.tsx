import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { useSiteChange } from './use-site-change.js';

interface CacheAction {
  readonly button: ReactElement;
  /** Why the last request failed. */
  readonly problem: ReactElement | null;
}

export const CACHE_REQUESTS = {
  'purge-cache': (id: string) => api.POST('/api/v1/sites/{id}/purge-cache', { params: { path: { id } } }),
  'restart-php': (id: string) => api.POST('/api/v1/sites/{id}/restart-php', { params: { path: { id } } }),
};

/** Provides the button that purges a site's page cache or restarts its PHP. */
export function useCacheAction(
  site: Schemas['SiteView'],
  action: keyof typeof CACHE_REQUESTS,
  label: string,
): CacheAction {
  const request = useMutation({
    mutationFn: () => answerOf(CACHE_REQUESTS[action](site.id)),
    onSuccess: useSiteChange(),
  });
  return {
    button: (
      <ActionButton
        scope="sites:write"
        object={grantedSite(site)}
        variant="secondary"
        isLoading={request.isPending}
        onClick={() => request.mutate()}
      >
        {label}
      </ActionButton>
    ),
    problem: request.error === null ? null : <ProblemCard error={request.error} />,
  };
}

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

/** Provides the button that purges a site's page cache or restarts its PHP. */
export function useCacheAction(
  site: Schemas['SiteView'],
  action: 'purge-cache' | 'restart-php',
  label: string,
): CacheAction {
  const request = useMutation({
    mutationFn: () => answerOf(api.POST(`/api/v1/sites/{id}/${action}`, { params: { path: { id: site.id } } })),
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

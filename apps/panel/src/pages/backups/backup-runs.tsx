import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { grantedSite, siteInAnyState } from '../../api/hosting.js';
import { useRight } from '../../api/rights.js';
import { texts } from '../../texts/index.js';
import { Ago } from '../../ui/time.js';
import { UndoRestore } from './undo-restore.js';

const POLL_MS = 2000;
const VARIANTS = { running: 'info', succeeded: 'success', failed: 'danger', cancelled: 'warning' } as const;

/** The results of the latest restores and extra backups. A customer has no list of operations to find them in. */
export function BackupRuns({ site }: { site: Schemas['SiteView'] }): ReactElement {
  const { may } = useRight('sites:write', siteInAnyState(site.id));
  const mayUndo = useRight('sites:write', grantedSite(site)).may;
  const { data } = useQuery({
    queryKey: ['backup-runs', site.id],
    queryFn: () => answerOf(api.GET('/api/v1/sites/{id}/backups/runs', { params: { path: { id: site.id } } })),
    enabled: may,
    refetchInterval: (query) => (query.state.data?.runs.some(({ state }) => state === 'running') ? POLL_MS : false),
  });
  return (
    <>
      {data?.runs.map(({ operationId, title, state, createdAt, messages }) => (
        <Alert key={operationId} isInline variant={VARIANTS[state]} component="p" title={title}>
          {[...new Set(messages)].map((message) => (
            <p key={message} className="backup-paths">
              {message}
            </p>
          ))}
          <p className="soft">
            {texts.siteBackups.states[state]} <Ago at={createdAt} />
          </p>
        </Alert>
      ))}
      {data?.canUndo === true && mayUndo && <UndoRestore site={site} />}
    </>
  );
}

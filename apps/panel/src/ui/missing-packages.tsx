import { Alert } from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../api/client.js';
import { nodesQuery } from '../api/machines.js';
import { texts } from '../texts/index.js';
import { ActionButton } from './action-button.js';
import { ProblemCard } from './problem-card.js';
import { useToasts } from './toasts/toasts.js';

const t = texts.missingPackages;
const SHOWN_NODES = 5;

/** Names the Debian packages that these nodes lack, and offers to install them. */
export function MissingPackagesOn({ nodes }: { nodes: readonly Schemas['NodeView'][] }): ReactElement | null {
  const lacking = nodes.filter(({ status }) => status.fresh && status.missingPackages.length > 0);
  const { trackOperation } = useToasts();
  const install = useMutation({
    mutationFn: async () => {
      for (const { id } of lacking) {
        const answer = await answerOf(api.POST('/api/v1/nodes/{id}/install-packages', { params: { path: { id } } }));
        trackOperation(answer.operation);
      }
    },
  });
  if (lacking.length === 0) return null;
  return (
    <Alert isInline className="above" component="h2" variant="warning" title={t.title}>
      <ul className="lines above">
        {lacking.slice(0, SHOWN_NODES).map(({ id, name, status }) => (
          <li key={id}>{t.needs(name, status.missingPackages.join(', '))}</li>
        ))}
        {lacking.length > SHOWN_NODES && <li>{t.more(lacking.length - SHOWN_NODES)}</li>}
      </ul>
      <ActionButton
        scope="nodes:write"
        variant="secondary"
        isLoading={install.isPending}
        onClick={() => install.mutate()}
      >
        {t.install}
      </ActionButton>
      {install.error !== null && <ProblemCard error={install.error} />}
    </Alert>
  );
}

/** The same for all nodes. */
export const MissingPackages = (): ReactElement => <MissingPackagesOn nodes={useQuery(nodesQuery).data?.items ?? []} />;

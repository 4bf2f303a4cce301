import { Alert, List, ListItem, Spinner } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../texts/index.js';

const t = texts.siteBackups;

interface RestorePlanProps {
  /** Identifies the request, so that the plan is read again when the user changes it. */
  readonly request: readonly unknown[];
  readonly dryRun: () => Promise<{ readonly plan: readonly Schemas['MachinePlanView'][] | null }>;
}

/** Lists what a restore would change. */
export function RestorePlan({ request, dryRun }: RestorePlanProps): ReactElement {
  const { data, error } = useQuery({
    queryKey: ['restore-plan', ...request],
    queryFn: dryRun,
    gcTime: 0,
    refetchOnWindowFocus: false,
    retry: false,
    meta: { isStill: true },
  });
  if (error !== null) return <Alert isInline isPlain variant="warning" component="p" title={error.message} />;
  if (data === undefined) {
    return (
      <p className="soft" role="status">
        <Spinner size="sm" aria-hidden /> {t.planning}
      </p>
    );
  }
  const lines = (data.plan ?? []).flatMap(({ steps }) => steps.map(({ command }) => command));
  return (
    <section aria-label={t.plan} className="backup-paths">
      <strong>{t.plan}</strong>
      <List>
        {[...new Set(lines)].map((line) => (
          <ListItem key={line}>{line}</ListItem>
        ))}
      </List>
    </section>
  );
}

import { useMutation } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { siteInAnyState } from '../../api/hosting.js';
import { usePolledTrial } from '../../load-balancing/wizard/use-trial.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { StateLabel } from '../../ui/state-label.js';

const t = texts.sites;

/** Asks a director to request the site from every node, because a node's status may differ from what visitors get. */
export function SiteTest({ siteId: id }: { siteId: string }): ReactElement {
  const begin = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/proof', { params: { path: { id } } })),
  });
  const trial = usePolledTrial(begin.data?.object ?? null);
  const visit = begin.data?.object?.visit;
  const isRunning = begin.isPending || (trial !== null && trial.finishedAt === null);
  return (
    <div className="stack">
      <div className="try-now">
        <ActionButton
          scope="sites:write"
          object={siteInAnyState(id)}
          variant="secondary"
          isLoading={isRunning}
          onClick={() => begin.mutate()}
        >
          {t.prove}
        </ActionButton>
        <span className="soft grow" role="status">
          {isRunning && t.fetching}
          {!isRunning && trial !== null && t.fetched(trial.passing, trial.servers.length, trial.directorName)}
        </span>
      </div>
      {begin.error !== null && !isRunning && <ProblemCard error={begin.error} onRetry={() => begin.mutate()} />}
      {trial !== null && !isRunning && (
        <ul className="lines" aria-label={t.prove}>
          {trial.servers.map(({ name, state, reason }) => (
            <li key={name}>
              <strong>{name}</strong> <StateLabel state={state === 'would-pass' ? 'up' : 'down'} />{' '}
              <span className="soft">{reason}</span>
            </li>
          ))}
          {visit !== undefined && (
            <li>
              <strong>{t.virtualIp}</strong> <StateLabel state={visit.state} />{' '}
              <span className="soft">{visit.reason}</span>
            </li>
          )}
        </ul>
      )}
    </div>
  );
}

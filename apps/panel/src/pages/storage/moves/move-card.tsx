import { Card, CardBody, CardTitle, Progress } from '@patternfly/react-core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { operationQuery } from '../../../api/machines.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { StepIcon } from '../../../ui/operations/operation-state.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { useToasts } from '../../../ui/toasts/toasts.js';

type Phase = Schemas['SiteMovePhase'];
type Stage = keyof typeof t.stages;
const t = texts.moves;
const STAGES = ['copying', 'pausing', 'switching', 'resuming'] as const satisfies readonly Stage[];
/**
 * The `finishing` phase is shown as part of the pause, because the last changes are copied while the site is paused.
 */
const stageOf = (phase: Phase): number =>
  STAGES.findIndex((stage) => stage === (phase === 'finishing' ? 'pausing' : phase));

interface MoveCardProps {
  readonly site: Schemas['SiteView'];
  readonly move: Schemas['SiteMoveView'];
}

/** Shows the current stage and progress of a site move, with a button to cancel it while that is still possible. */
export function MoveCard({ site, move }: MoveCardProps): ReactElement {
  const { id, name, title, spec } = site;
  const { data: operation } = useQuery(operationQuery(move.operationId));
  const queries = useQueryClient();
  const { notify } = useToasts();
  const cancelMove = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/move/cancel', { params: { path: { id } } })),
    onSuccess: () => {
      notify(t.stayed(title, spec.store));
      void queries.invalidateQueries({ queryKey: ['sites'] });
    },
  });
  const now = stageOf(move.phase);
  const detail = operation?.steps.find((step) => step.name === `move:${name}`)?.detail ?? null;
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.card(move.store)}</CardTitle>
      <CardBody>
        <div className="stack">
          <Progress aria-label={t.progress} value={operation?.percent ?? 0} size="sm" />
          <ol className="lines step-list" aria-live="polite">
            {STAGES.map((stage, at) => (
              <li key={stage}>
                <StepIcon state={at < now ? 'succeeded' : at === now ? 'running' : 'pending'} />
                <span className="grow">
                  {t.stages[stage]}
                  {at === now && <div className="soft">{detail}</div>}
                </span>
              </li>
            ))}
          </ol>
          {now < 0 && <p>{t.waits}</p>}
          <p className="soft">{t.stayWhy}</p>
          {cancelMove.error !== null && <ProblemCard error={cancelMove.error} />}
          <div className="page-actions">
            <ActionButton
              scope="sites:write"
              object={grantedSite(site)}
              variant="secondary"
              isLoading={cancelMove.isPending}
              blocked={move.phase === 'resuming' ? t.tooLate : null}
              onClick={() => cancelMove.mutate()}
            >
              {t.stay}
            </ActionButton>
            <Link to="/operations/$operationId" params={{ operationId: move.operationId }}>
              {t.operation}
            </Link>
          </div>
        </div>
      </CardBody>
    </Card>
  );
}

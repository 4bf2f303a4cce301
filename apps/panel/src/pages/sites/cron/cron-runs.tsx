import {
  Alert,
  Button,
  CodeBlock,
  CodeBlockCode,
  Modal,
  ModalBody,
  ModalFooter,
  ModalHeader,
} from '@patternfly/react-core';
import { useMutation, useQuery } from '@tanstack/react-query';
import { useId, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { useIsCustomer } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import type { ShownState } from '../../../ui/shown-state.js';
import { StateLabel } from '../../../ui/state-label.js';
import { ExactTime } from '../../../ui/time.js';

type Run = Schemas['CronRunView'];

const t = texts.cron;
const POLL_MS = 2_000;
const SHOWN: Readonly<Record<Run['state'], ShownState>> = {
  running: 'applying',
  succeeded: 'up',
  failed: 'down',
  'timed-out': 'down',
  lost: 'down',
  skipped: 'degraded',
  missed: 'degraded',
  stopped: 'degraded',
};

export function RunLabel({ state }: { state: Run['state'] }): ReactElement {
  return <StateLabel state={SHOWN[state]} text={t.states[state]} />;
}

function Output({ run: { state, output } }: { run: Run }): ReactElement | null {
  if (state === 'running' && output === '') return null;
  if (state === 'lost' || state === 'skipped') return <p className="soft">{t.reasons[state]}</p>;
  if (output === null || output === '') return <p className="soft">{output === null ? t.hiddenOutput : t.noOutput}</p>;
  return (
    <CodeBlock>
      <CodeBlockCode>{output}</CodeBlockCode>
    </CodeBlock>
  );
}

function RunEntry({ run }: { run: Run }): ReactElement {
  const { state, dueAt, trigger, node, exitStatus, durationMs } = run;
  const isCustomer = useIsCustomer();
  const facts = [
    trigger === 'request' ? t.onRequest : null,
    node === null || isCustomer ? null : t.onNode(node),
    exitStatus === null ? null : t.exitStatus(exitStatus),
    durationMs === null ? null : t.took(durationMs),
  ];
  return (
    <article>
      <p className="try-now">
        <RunLabel state={state} />
        <ExactTime at={dueAt} />
        <span className="soft">{facts.filter((fact) => fact !== null).join(', ')}</span>
      </p>
      <Output run={run} />
    </article>
  );
}

/** The last runs of a cron job with their output, and the buttons that run and stop the job. */
export function CronRunsDialog({ job, onClose }: { job: Schemas['CronJobView']; onClose: () => void }): ReactElement {
  const id = useId();
  const params = { path: { id: job.id } };
  const runs = useQuery({
    queryKey: ['cron-runs', job.id],
    queryFn: () => answerOf(api.GET('/api/v1/cron-jobs/{id}/runs', { params })),
    refetchInterval: POLL_MS,
  });
  const request = useMutation({ mutationFn: () => answerOf(api.POST('/api/v1/cron-jobs/{id}/runs', { params })) });
  const stop = useMutation({ mutationFn: () => answerOf(api.POST('/api/v1/cron-jobs/{id}/stop', { params })) });
  const isRunning = runs.data?.items.some(({ state }) => state === 'running') === true;
  const requestedAt = request.data?.object?.status.runRequestedAt;
  const isAwaited = requestedAt !== undefined && runs.data?.items.some(({ dueAt }) => dueAt === requestedAt) !== true;
  return (
    <Modal isOpen variant="medium" onClose={onClose} aria-labelledby={id}>
      <ModalHeader title={t.runsOf(job.name)} labelId={id} />
      <ModalBody tabIndex={0} aria-label={t.runs}>
        {request.error !== null && <ProblemCard error={request.error} />}
        {stop.error !== null && <ProblemCard error={stop.error} />}
        {isAwaited && <Alert isInline isPlain isLiveRegion component="h2" variant="info" title={t.requested} />}
        <Loaded query={runs}>
          {({ items }) => (
            <div className="cron-runs">
              {items.length === 0 && <p className="soft">{t.noRuns}</p>}
              {items.map((run) => (
                <RunEntry key={`${run.dueAt} ${run.trigger}`} run={run} />
              ))}
            </div>
          )}
        </Loaded>
      </ModalBody>
      <ModalFooter>
        <ActionButton
          scope="sites:write"
          object={grantedSite({ id: job.siteId })}
          blocked={job.status.blockedBy}
          isLoading={request.isPending}
          onClick={() => request.mutate()}
        >
          {t.runNow}
        </ActionButton>
        {isRunning && (
          <ActionButton
            scope="sites:write"
            object={grantedSite({ id: job.siteId })}
            variant="secondary"
            isLoading={stop.isPending}
            onClick={() => stop.mutate()}
          >
            {t.stop}
          </ActionButton>
        )}
        <Button variant="link" onClick={onClose}>
          {t.close}
        </Button>
      </ModalFooter>
    </Modal>
  );
}

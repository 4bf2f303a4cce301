import { Alert, Title } from '@patternfly/react-core';
import { SyncAltIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { rollingRunQuery } from '../../../api/redundancy.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { inPanelWords } from '../../../ui/advice.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { OperationState } from '../../../ui/operations/operation-state.js';
import { Loaded, Nothing, Page } from '../../../ui/page.js';
import { ResumeDialog } from './resume-dialog.js';
import { currentStep, RunSteps } from './run-steps.js';
import { StartDialog } from './start-dialog.js';

type Run = Schemas['RollingRunView'];
type Dialog = Run['kind'] | 'cancel' | 'resume';
const t = texts.rolling;

function RunProgress({ run, open }: { run: Run; open: (dialog: Dialog) => void }): ReactElement {
  const { kind, state, version, failure, operationId, isCancelling } = run;
  return (
    <div className="stack">
      <div>
        <Title headingLevel="h2">
          {t.kinds[kind]} {version !== null && t.toVersion(version)} <OperationState state={state} />
        </Title>
        <p className="soft">
          {t.startedBy(run.startedBy.userName)}.{' '}
          {operationId !== null && (
            <Link to="/operations/$operationId" params={{ operationId }}>
              {t.log}
            </Link>
          )}
        </p>
      </div>
      {isCancelling && <Alert isInline component="h3" variant="info" title={t.cancelling} />}
      {state === 'failed' && failure !== null && (
        <Alert isInline component="h3" variant="danger" title={failure.message}>
          {inPanelWords(failure)}
        </Alert>
      )}
      <RunSteps run={run} />
      <div className="page-actions">
        {(state === 'failed' || state === 'cancelled') && (
          <ActionButton scope="cluster:write" onClick={() => open('resume')}>
            {t.resume}
          </ActionButton>
        )}
        {(state === 'failed' || (state === 'running' && !isCancelling)) && (
          <ActionButton scope="cluster:write" variant="secondary" onClick={() => open('cancel')}>
            {t.cancel}
          </ActionButton>
        )}
      </div>
    </div>
  );
}

/** The Nodes → Reboots and upgrades page. */
export function RollingPage(): ReactElement {
  const latest = useQuery(rollingRunQuery);
  const [dialog, setDialog] = useState<Dialog | null>(null);
  const run = latest.data?.run ?? null;
  const ends = { onDone: () => void latest.refetch(), onClose: () => setDialog(null) };
  const starts = (['reboot', 'upgrade'] as const).map((kind) => (
    <ActionButton
      key={kind}
      scope="cluster:write"
      variant="secondary"
      blocked={run?.state === 'running' ? t.busy : null}
      onClick={() => setDialog(kind)}
    >
      {t.open[kind]}
    </ActionButton>
  ));
  return (
    <Page title={t.title} about={t.about} actions={starts}>
      <Loaded query={latest}>
        {() =>
          run === null ? (
            <Nothing title={t.none} icon={SyncAltIcon}>
              <p>{t.noneWhy}</p>
            </Nothing>
          ) : (
            <RunProgress run={run} open={setDialog} />
          )
        }
      </Loaded>
      {(dialog === 'reboot' || dialog === 'upgrade') && <StartDialog kind={dialog} {...ends} />}
      {dialog === 'resume' && run !== null && <ResumeDialog nodeName={currentStep(run)?.name ?? ''} {...ends} />}
      {dialog === 'cancel' && (
        <ConfirmDialog
          title={t.cancel}
          about={run?.state === 'failed' ? t.dismissWhy : t.cancelWhy}
          submit={t.cancel}
          send={() => answerOf(api.POST('/api/v1/rolling-run/cancel'))}
          {...ends}
        />
      )}
    </Page>
  );
}

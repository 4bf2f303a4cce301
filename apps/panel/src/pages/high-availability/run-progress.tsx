import { Alert, Title } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { OperationState } from '../../ui/operations/operation-state.js';
import { Tick } from '../redundancy/rolling-runs/run-options.js';
import { Remarks } from '../../ui/remarks.js';
import { Steps } from './steps.js';
import { inPanelWords } from '../../ui/advice.js';

const t = texts.twoServers;

function NewAddress({ address }: { address: string }): ReactElement | null {
  const url = Object.assign(new URL(location.href), { hostname: address.includes(':') ? `[${address}]` : address });
  if (url.origin === location.origin) return null;
  return (
    <Alert isInline component="h2" variant="warning" title={t.moves}>
      {t.movesWhy} <a href={url.href}>{url.origin}</a>.
    </Alert>
  );
}

export function RunProgress({ run, onChange }: { run: Schemas['HaRunView']; onChange: () => void }): ReactElement {
  const { title, state, steps, failure, managerMove } = run;
  const [dialog, setDialog] = useState<'resume' | 'cancel' | null>(null);
  const [skipDrill, setSkipDrill] = useState(false);
  const ends = { onDone: onChange, onClose: () => setDialog(null) };
  // After the run, a DNS name may already lead to the new address.
  const isMoving =
    managerMove !== null && (state !== 'succeeded' || location.hostname.replaceAll(/[[\]]/g, '') === managerMove.from);
  return (
    <div className="stack">
      <div>
        <Title headingLevel="h2">
          {title} <OperationState state={state} />
        </Title>
        <p className="soft" role="status">
          {t.progress(steps.filter((step) => step.state === 'done').length, steps.length)}
        </p>
      </div>
      {failure !== null && <Remarks variant="danger" title={failure.message} lines={[inPanelWords(failure)]} />}
      {state !== 'succeeded' && (
        <div className="page-actions">
          {state !== 'running' && (
            <ActionButton scope="cluster:write" onClick={() => setDialog('resume')}>{`${t.resume}…`}</ActionButton>
          )}
          {state !== 'cancelled' && (
            <ActionButton scope="cluster:write" variant="secondary" onClick={() => setDialog('cancel')}>
              {t.cancel}
            </ActionButton>
          )}
        </div>
      )}
      {isMoving && <NewAddress address={managerMove.to} />}
      <Steps run={run} />
      {dialog === 'resume' && (
        <FormDialog
          size="small"
          title={title}
          about={t.resumeWhy}
          submit={t.resume}
          send={() => answerOf(api.POST('/api/v1/high-availability/resume', { body: { skipDrill } }))}
          {...ends}
        >
          <Tick label={t.skipDrill} isChecked={skipDrill} onChange={setSkipDrill} />
        </FormDialog>
      )}
      {dialog === 'cancel' && (
        <ConfirmDialog
          title={t.cancel}
          about={t.cancelWhy}
          submit={t.cancel}
          send={() => answerOf(api.POST('/api/v1/high-availability/cancel'))}
          {...ends}
        />
      )}
    </div>
  );
}

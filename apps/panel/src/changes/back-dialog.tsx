import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { texts } from '../texts/index.js';
import { ConfirmDialog } from '../ui/dialogs/confirm-dialog.js';
import { Loaded } from '../ui/page.js';
import type { ChangeAnswer } from './edits.js';
import { Impact, KernelSteps } from './plan.js';
import { type BackAnswer, restore, undo, type Revision } from './revisions.js';

const t = texts.revisions;
const EFFECTS_SHOWN = 200;

interface BackDialogProps {
  readonly kind: 'undo' | 'restore';
  readonly revision: Revision;
  readonly onDone: (answer: ChangeAnswer) => void;
  readonly onClose: () => void;
}

function Effects({ effects }: Pick<BackAnswer, 'effects'>): ReactElement {
  if (effects.length === 0) return <p>{t.noEffect}</p>;
  const isLoss = effects.some(({ change }) => change === 'removed');
  return (
    <Alert variant={isLoss ? 'warning' : 'info'} isInline title={t.effects} component="h3">
      <ul>
        {effects.slice(0, EFFECTS_SHOWN).map(({ type, id, change, text }) => (
          <li key={`${type} ${id}`}>{change === 'removed' ? <strong>{text}</strong> : text}</li>
        ))}
        {effects.length > EFFECTS_SHOWN && <li>{t.moreEffects(effects.length - EFFECTS_SHOWN)}</li>}
      </ul>
    </Alert>
  );
}

/** Undoes or restores a revision, after saying what will change. */
export function BackDialog({ kind, revision, onDone, onClose }: BackDialogProps): ReactElement {
  const act = kind === 'undo' ? undo : restore;
  const trial = useQuery({
    queryKey: ['preview', kind, revision.number],
    queryFn: () => act(revision.number, { dryRun: true, confirmBlastRadius: true }),
    retry: false,
  });
  return (
    <ConfirmDialog
      title={kind === 'undo' ? t.undoTitle(revision.number) : t.restoreTitle(revision.number)}
      about={revision.title}
      size="medium"
      submit={kind === 'undo' ? t.undo : t.restore}
      isReady={trial.data !== undefined}
      isFit={!trial.isError}
      insist={{ codes: ['blast-radius'], text: texts.changes.insist }}
      send={({ over }) => act(revision.number, over !== null ? { confirmBlastRadius: true } : {})}
      onDone={onDone}
      onClose={onClose}
      impact={
        <Loaded query={trial}>
          {({ effects, impact }) => (
            <>
              <Effects effects={effects} />
              {impact !== null && impact.services.length > 0 && <Impact impact={impact} />}
            </>
          )}
        </Loaded>
      }
    >
      {trial.data?.hint !== undefined && <Alert isInline variant="info" component="p" title={trial.data.hint} />}
      {trial.data !== undefined && <KernelSteps plan={trial.data.plan ?? []} />}
    </ConfirmDialog>
  );
}

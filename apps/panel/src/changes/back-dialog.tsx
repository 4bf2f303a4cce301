import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { texts } from '../texts/index.js';
import { ConfirmDialog } from '../ui/dialogs/confirm-dialog.js';
import { Loaded } from '../ui/page.js';
import type { ChangeAnswer } from './edits.js';
import { Impact, KernelSteps } from './plan.js';
import { restore, undo, type Revision } from './revisions.js';

const t = texts.revisions;

interface BackDialogProps {
  readonly kind: 'undo' | 'restore';
  readonly revision: Revision;
  readonly onDone: (answer: ChangeAnswer) => void;
  readonly onClose: () => void;
}

/** Undoes or restores a revision, after showing the steps that the nodes would run. */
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
      impact={<Loaded query={trial}>{({ impact }) => impact !== null && <Impact impact={impact} />}</Loaded>}
    >
      {trial.data?.hint !== undefined && <Alert isInline variant="info" component="p" title={trial.data.hint} />}
      {trial.data !== undefined && <KernelSteps plan={trial.data.plan ?? []} />}
    </ConfirmDialog>
  );
}

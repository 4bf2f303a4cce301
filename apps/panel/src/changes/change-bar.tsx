import { Alert, AlertActionLink } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { lazy, Suspense, type ReactElement } from 'react';
import { useRight } from '../api/rights.js';
import { texts } from '../texts/index.js';
import { ProblemCard } from '../ui/problem-card.js';
import { useNow } from '../ui/time.js';
import { useTrackOperation } from './changes.js';
import { useCollecting } from './collecting.js';
import { confirm, countdown, undo, useRevisions, type Revision } from './revisions.js';

const t = texts.bar;
const PendingChanges = lazy(async () => ({ default: (await import('./pending.js')).PendingChanges }));
const TICK_MS = 1_000;

/** Counts down to the automatic rollback of a change, and offers to confirm it. */
function ToConfirm({ revision }: { revision: Revision }): ReactElement {
  const trackOperation = useTrackOperation();
  const now = useNow(TICK_MS);
  const keep = useMutation({ mutationFn: () => confirm(revision.number), onSuccess: () => trackOperation(null) });
  const back = useMutation({
    mutationFn: () => undo(revision.number, {}),
    onSuccess: ({ operation }) => trackOperation(operation),
  });
  const error = keep.error ?? back.error;
  return (
    <>
      <Alert
        isInline
        variant="warning"
        title={t.toConfirm(revision.title, countdown(revision.confirmBy ?? '', now))}
        actionLinks={
          <>
            <AlertActionLink onClick={() => keep.mutate()}>{t.confirm}</AlertActionLink>
            <AlertActionLink onClick={() => back.mutate()}>{t.rollBack}</AlertActionLink>
          </>
        }
      >
        {t.toConfirmWhy}
      </Alert>
      {error !== null && <ProblemCard error={error} />}
    </>
  );
}

/** The bar above every page that shows an unconfirmed change and the pending changes. */
export function ChangeBar(): ReactElement | null {
  const { may } = useRight('services:write');
  const [waiting] = useRevisions(1, 'unconfirmed').data?.items ?? [];
  const collecting = useCollecting();
  if (!may) return null;
  return (
    <div className="bars">
      {waiting !== undefined && <ToConfirm revision={waiting} />}
      <Suspense>{collecting !== null && <PendingChanges />}</Suspense>
    </div>
  );
}

import { Alert, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQueryClient } from '@tanstack/react-query';
import { useEffect, useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { ExactTime, useNow } from '../../../ui/time.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { managerQuery, type Manager } from './manager-query.js';

const t = texts.restart;
const POLL_MS = 1000;
const LATE_MS = 60_000;

/** Polls the manager until it reports a start time other than `formerAt`, which means that it has restarted. */
function Restarting({ formerAt, onBack }: { formerAt: string; onBack: () => void }): ReactElement {
  const queries = useQueryClient();
  const [beganMs] = useState(() => Date.now());
  const isLate = useNow(POLL_MS) - beganMs > LATE_MS;
  useEffect(() => {
    const leave = new AbortController();
    const pollManager = async (): Promise<void> => {
      const signal = AbortSignal.any([leave.signal, AbortSignal.timeout(5 * POLL_MS)]);
      const manager = await answerOf(api.GET('/api/v1/manager', { signal })).catch(() => null);
      if (leave.signal.aborted) return;
      if (manager === null || manager.status.startedAt === formerAt) {
        window.setTimeout(() => void pollManager(), POLL_MS);
        return;
      }
      queries.setQueryData(managerQuery.queryKey, manager);
      void queries.invalidateQueries();
      onBack();
    };
    void pollManager();
    return () => leave.abort();
  }, [formerAt, queries, onBack]);
  return (
    <Alert isInline role="status" variant={isLate ? 'warning' : 'info'} title={t.going}>
      {isLate ? t.late : t.goingWhy}
    </Alert>
  );
}

/** Offers to restart the manager if a supervisor would start it again. Otherwise it shows the command to run. */
export function RestartCard({ manager }: { manager: Manager }): ReactElement {
  const { startedAt, release, restart } = manager.status;
  const { notify } = useToasts();
  const [isAsked, setAsked] = useState(false);
  const [formerAt, setFormerAt] = useState<string | null>(null);
  const [onBack] = useState(() => () => {
    setFormerAt(null);
    notify(t.back);
  });
  return (
    <Card>
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        <div className="stack">
          <p>
            {t.running(release)} <ExactTime at={startedAt} />. {t.about}
          </p>
          {!restart.isOffered && (
            <p>
              {t.notOffered} <code>{restart.command}</code>
            </p>
          )}
          {restart.isOffered && formerAt === null && (
            <div>
              <ActionButton scope="cluster:write" variant="secondary" onClick={() => setAsked(true)}>
                {t.start}
              </ActionButton>
            </div>
          )}
          {formerAt !== null && <Restarting formerAt={formerAt} onBack={onBack} />}
        </div>
      </CardBody>
      {isAsked && (
        <ConfirmDialog
          title={t.confirm}
          submit={t.start}
          send={() => answerOf(api.POST('/api/v1/manager/restart'))}
          onDone={(answer) => setFormerAt(answer.startedAt)}
          onClose={() => setAsked(false)}
        >
          <p>{t.confirmWhy}</p>
        </ConfirmDialog>
      )}
    </Card>
  );
}

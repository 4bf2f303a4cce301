import { useMutation } from '@tanstack/react-query';
import { useEffect, useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { ExactTime } from '../../ui/time.js';

type Message = Schemas['QueuedMessageView'];

const t = texts.mail;

const COLUMNS: readonly Column<Message>[] = [
  { heading: t.arrived, value: ({ at }) => at, cell: ({ at }) => <ExactTime at={at} /> },
  { heading: t.sender, isProse: true, value: ({ sender }) => sender || t.bounce },
  { heading: t.recipients, isProse: true, value: ({ recipients }) => recipients.join(', ') },
  { heading: t.reason, isProse: true, value: ({ reason }) => reason },
];

/** Lists the messages that wait for delivery. */
export function MailQueue({ serviceId }: { serviceId: string }): ReactElement {
  const params = { path: { id: serviceId } };
  const [queue, setQueue] = useState<Schemas['MailQueueView']>();
  const [discarded, setDiscarded] = useState<Message | null>(null);
  const load = useMutation({
    mutationFn: (action: 'examine' | 'retry') =>
      answerOf(
        action === 'retry'
          ? api.POST('/api/v1/mail-services/{id}/queue/retry', { params, body: {} })
          : api.POST('/api/v1/mail-services/{id}/queue/examine', { params }),
      ),
    onSuccess: setQueue,
  });
  const { mutate } = load;
  useEffect(() => {
    mutate('examine');
  }, [mutate]);
  const button = { scope: 'sites:write', variant: 'secondary' } as const;
  const hasMessages = queue !== undefined && queue.total > 0;
  return (
    <>
      <div className="try-now">
        <ActionButton {...button} isLoading={load.isPending} onClick={() => load.mutate('examine')}>
          {t.refreshQueue}
        </ActionButton>
        {hasMessages && (
          <ActionButton {...button} onClick={() => load.mutate('retry')}>
            {t.retryAll}
          </ActionButton>
        )}
        <span className="soft grow" role="status">
          {queue !== undefined && t.queued(queue.total)}
        </span>
      </div>
      {load.error !== null && <ProblemCard error={load.error} />}
      {hasMessages && (
        <ColumnTable<Message>
          label={t.queue}
          columns={COLUMNS}
          rows={queue.messages}
          keyOf={({ queueId }) => queueId}
          buttons={(message) => (
            <ActionButton
              {...button}
              variant="link"
              size="sm"
              aria-label={t.discardOne(message.queueId)}
              onClick={() => setDiscarded(message)}
            >
              {t.discard}
            </ActionButton>
          )}
        />
      )}
      {discarded !== null && (
        <ConfirmDialog
          title={t.discardTitle}
          submit={t.discard}
          isDanger
          impact={<p>{t.discardWhy(discarded.recipients.join(', '))}</p>}
          send={() =>
            answerOf(
              api.POST('/api/v1/mail-services/{id}/queue/discard', { params, body: { queueId: discarded.queueId } }),
            )
          }
          onDone={setQueue}
          onClose={() => setDiscarded(null)}
        />
      )}
    </>
  );
}

import { useMutation, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { grantedSite } from '../../../api/hosting.js';
import { useIsCustomer } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { withHint } from '../../../ui/advice.js';
import { OperationState } from '../../../ui/operations/operation-state.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { Ago } from '../../../ui/time.js';
import type { Activity } from './use-activity.js';

const t = texts.siteActivity;

/** A title such as "Delete a mailbox" does not say which one. */
export const nameActivity = ({ title, objectName }: Activity): string =>
  objectName === null || title.split(' ').includes(objectName) ? title : `${title}: ${objectName}`;

export function ActivityResult({ activity: { notes, error } }: { activity: Activity }): ReactElement {
  return (
    <>
      {[...new Set(notes)].map((note) => (
        <p key={note} className="wrap">
          {note}
        </p>
      ))}
      {error !== null && <p className="wrap">{withHint(error.message, error)}</p>}
    </>
  );
}

/** Offers to cancel an operation while it waits for its turn, unless it is somebody else's. */
function CancelQueued({ siteId: id, activity }: { siteId: string; activity: Activity }): ReactElement | null {
  const queries = useQueryClient();
  const params = { path: { id, operationId: activity.id } };
  const cancel = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/sites/{id}/activity/{operationId}/cancel', { params })),
    onSettled: () => queries.invalidateQueries({ queryKey: ['site-activity', id] }),
  });
  if (cancel.error !== null && activity.state === 'running') return <ProblemCard error={cancel.error} />;
  if (!activity.isQueued || activity.userName === null) return null;
  return (
    <ActionButton
      scope="sites:write"
      object={grantedSite({ id })}
      variant="link"
      isInline
      isLoading={cancel.isPending}
      onClick={() => cancel.isPending || cancel.mutate()}
    >
      {texts.common.cancel}
    </ActionButton>
  );
}

export function ActivityList({
  siteId,
  items,
  label,
}: {
  siteId: string;
  items: readonly Activity[];
  label: string;
}): ReactElement {
  const isCustomer = useIsCustomer();
  if (items.length === 0) return <p className="soft">{t.none}</p>;
  return (
    <ul className="lines site-activity" aria-label={label}>
      {items.map((activity) => (
        <li key={activity.id}>
          <div className="try-now">
            <OperationState
              state={activity.isQueued ? 'queued' : activity.error?.code === 'cancelled' ? 'cancelled' : activity.state}
            />
            <strong className="grow">
              {isCustomer ? (
                nameActivity(activity)
              ) : (
                <Link to="/operations/$operationId" params={{ operationId: activity.id }}>
                  {nameActivity(activity)}
                </Link>
              )}
            </strong>
            <span className="soft">
              <Ago at={activity.createdAt} /> {activity.userName === null ? t.byOthers : t.by(activity.userName)}
            </span>
          </div>
          <ActivityResult activity={activity} />
          <CancelQueued siteId={siteId} activity={activity} />
        </li>
      ))}
    </ul>
  );
}

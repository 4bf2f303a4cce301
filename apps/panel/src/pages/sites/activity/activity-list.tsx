import { Link } from '@tanstack/react-router';
import type { ReactElement } from 'react';
import { useIsCustomer } from '../../../api/session.js';
import { texts } from '../../../texts/index.js';
import { withHint } from '../../../ui/advice.js';
import { OperationState } from '../../../ui/operations/operation-state.js';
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

export function ActivityList({ items, label }: { items: readonly Activity[]; label: string }): ReactElement {
  const isCustomer = useIsCustomer();
  if (items.length === 0) return <p className="soft">{t.none}</p>;
  return (
    <ul className="lines site-activity" aria-label={label}>
      {items.map((activity) => (
        <li key={activity.id}>
          <div className="try-now">
            <OperationState state={activity.state} />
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
        </li>
      ))}
    </ul>
  );
}

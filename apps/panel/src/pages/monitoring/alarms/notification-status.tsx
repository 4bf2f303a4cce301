import { Alert } from '@patternfly/react-core';
import { queryOptions, useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { exactly } from '../../../texts/times.js';

const t = texts.notification;

export const notificationQuery = queryOptions({
  queryKey: ['alarms', 'notification', 'status'],
  queryFn: () => answerOf(api.GET('/api/v1/alarms/notification')),
  refetchInterval: 15_000,
});

/** Shows a notice when alarms are not reaching people, because they are muted or a notification channel is failing. */
export function NotificationStatus(): ReactElement | null {
  const { data } = useQuery(notificationQuery);
  if (data === undefined) return null;
  const { mutedUntil, waiting } = data.status;
  return (
    <>
      {mutedUntil !== null && <Alert isInline component="p" variant="info" title={t.muted(exactly(mutedUntil))} />}
      {waiting
        .filter(({ fault }) => fault !== null)
        .map(({ way, to, since, fault }) => (
          <Alert
            key={`${way} ${to}`}
            isInline
            component="p"
            variant="warning"
            title={t.waiting(to, t.ways[way], exactly(since))}
          >
            {fault}
          </Alert>
        ))}
    </>
  );
}

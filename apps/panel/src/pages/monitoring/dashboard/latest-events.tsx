import { Button, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { texts } from '../../../texts/index.js';
import { Loaded } from '../../../ui/page.js';
import { Ago } from '../../../ui/time.js';

const t = texts.dashboard;

/**
 * Lists the latest events. While the pointer is over the list, new events are only counted, so that it does not jump.
 */
export function LatestEvents(): ReactElement {
  const [held, setHeld] = useState<string | null>(null);
  const events = useQuery({
    queryKey: ['events', 'latest'],
    queryFn: () => answerOf(api.GET('/api/v1/events', { params: { query: { limit: 40, brief: true } } })),
  });
  return (
    <Card isCompact>
      <CardTitle component="h2">{t.latest}</CardTitle>
      <CardBody>
        <Loaded query={events}>
          {({ items }) => {
            const newest = items[0]?.id;
            if (newest === undefined) return <p className="soft">{t.noEvents}</p>;
            const fresh =
              held === null
                ? 0
                : Math.max(
                    0,
                    items.findIndex(({ id }) => id === held),
                  );
            return (
              <>
                {fresh > 0 && (
                  <Button variant="link" isInline onClick={() => setHeld(null)}>
                    {t.paused(fresh)}
                  </Button>
                )}
                <ul className="lines" onMouseEnter={() => setHeld(newest)} onMouseLeave={() => setHeld(null)}>
                  {items.slice(fresh, fresh + 12).map(({ id, at, message, subject }) => (
                    <li key={id}>
                      <span className="grow">
                        {!message.includes(subject.name) && <strong>{subject.name} </strong>}
                        {message}
                      </span>
                      <Ago at={at} />
                    </li>
                  ))}
                </ul>
              </>
            );
          }}
        </Loaded>
      </CardBody>
    </Card>
  );
}

import { Alert, AlertActionLink, Button } from '@patternfly/react-core';
import { PauseIcon, PlayIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { usePaged } from '../../../api/pages.js';
import { texts } from '../../../texts/index.js';
import { Loaded, Nothing, Page } from '../../../ui/page.js';
import { SeverityLabel } from '../../../ui/severity-label.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { timeColumn } from '../../../ui/table/common-columns.js';
import { EventFilters, queryOf, useEventFilter, type EventFilter } from './event-filters.js';

type Event = Schemas['EventView'];
const t = texts.events;
const PAGE = 100;

/** Shows how many events have arrived since the list was paused. */
function NewEventsAlert({
  since,
  filter,
  onShow,
}: {
  since: string;
  filter: EventFilter;
  onShow: () => void;
}): ReactElement {
  const news = useQuery({
    queryKey: ['events', 'since', since, filter],
    queryFn: () =>
      answerOf(
        api.GET('/api/v1/events', { params: { query: { since, limit: PAGE, brief: true, ...queryOf(filter) } } }),
      ),
    refetchInterval: 5_000,
  });
  const count = news.data?.items.length ?? 0;
  const isMore = (news.data?.page.next ?? null) !== null;
  return (
    <Alert
      isInline
      isLiveRegion
      variant="info"
      className="above"
      title={isMore ? t.pausedMany(count) : t.paused(count)}
      actionLinks={<AlertActionLink onClick={onShow}>{t.resume}</AlertActionLink>}
    />
  );
}

const COLUMNS: readonly Column<Event>[] = [
  timeColumn(t.at, ({ at }) => at),
  {
    heading: t.severity,
    value: ({ severity }) => ['error', 'warning', 'info'].indexOf(severity),
    cell: ({ severity }) => <SeverityLabel severity={severity} />,
  },
  { heading: t.kind, value: ({ type }) => type },
  { heading: t.subject, value: ({ subject }) => subject.name },
  {
    heading: t.message,
    isProse: true,
    value: ({ message }) => message,
    cell: ({ message, steps }) => (
      <>
        {message}
        {steps.length > 0 && <pre className="log">{steps.join('\n')}</pre>}
      </>
    ),
  },
];

/** The event log. New events appear at the top. While the list is paused, they are only counted. */
export function EventsPage(): ReactElement {
  const [filter, setFilter] = useEventFilter();
  /** The ID of the newest event shown when the list was paused, or null while the list updates live. */
  const [pausedAt, setPausedAt] = useState<string | null>(null);
  const events = usePaged(
    ['events', 'list', filter],
    (page) => answerOf(api.GET('/api/v1/events', { params: { query: { ...page, brief: true, ...queryOf(filter) } } })),
    { enabled: pausedAt === null },
  );
  const shown = events.data?.items ?? [];
  const pause = (): void => setPausedAt(shown[0]?.id ?? '0');
  const resume = (): void => setPausedAt(null);
  const readOn = (): void => {
    // Pause when older events are loaded, so that new events do not move the rows that the user is reading.
    if (pausedAt === null) pause();
    events.readOn?.();
  };
  const isFiltered = Object.values(filter).some((value) => value !== null);
  return (
    <Page title={t.title} about={t.about}>
      <div className="toolbar" role="group" aria-label={t.filters}>
        <EventFilters
          filter={filter}
          onChange={(next) => {
            setFilter(next);
            resume();
          }}
        />
        <Button
          variant="secondary"
          icon={pausedAt === null ? <PauseIcon /> : <PlayIcon />}
          onClick={pausedAt === null ? pause : resume}
        >
          {pausedAt === null ? t.pause : t.follow}
        </Button>
      </div>
      {pausedAt !== null && <NewEventsAlert since={pausedAt} filter={filter} onShow={resume} />}
      <Loaded query={events}>
        {() =>
          shown.length === 0 ? (
            <Nothing title={isFiltered ? t.noMatch : t.empty}>{isFiltered ? t.noMatchWhy : t.emptyWhy}</Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={shown}
              keyOf={({ id }) => id}
              find={texts.table.find}
              older={{ ...events, readOn: events.readOn && readOn }}
            />
          )
        }
      </Loaded>
    </Page>
  );
}

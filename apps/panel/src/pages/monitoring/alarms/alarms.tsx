import { Content, ExpandableSection, ToggleGroup, ToggleGroupItem } from '@patternfly/react-core';
import { CheckCircleIcon } from '@patternfly/react-icons';
import { useMutation, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { usePaged } from '../../../api/pages.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { useUrlChoice } from '../../../ui/url-parameter.js';
import { Loaded, Nothing, Page } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { SeverityLabel } from '../../../ui/severity-label.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import { type Column, stateColumn } from '../../../ui/table/columns.js';
import { Ago } from '../../../ui/time.js';
import { NotificationDialog } from './notification-dialog.js';
import { NotificationStatus } from './notification-status.js';

type Alarm = Schemas['AlarmView'];
const t = texts.alarms;
const SEVERITIES = ['error', 'warning'] as const satisfies readonly Alarm['severity'][];

const COLUMNS: readonly Column<Alarm>[] = [
  stateColumn(
    texts.events.severity,
    [...SEVERITIES, 'cleared'],
    { ...texts.severities, cleared: t.cleared },
    ({ severity, clearedAt }) => (clearedAt === null ? severity : 'cleared'),
    ({ severity }) => <SeverityLabel severity={severity} />,
  ),
  { heading: t.code, value: ({ code }) => code },
  {
    heading: texts.events.message,
    isProse: true,
    value: ({ subject, message, affectedSites }) => `${subject.name} ${message} ${affectedSites?.text ?? ''}`,
    cell: ({ subject, message, affectedSites, hint, runbook }) => (
      <div>
        {message.includes(subject.name) ? null : <strong>{subject.name} </strong>}
        {message}
        <div>{affectedSites?.text}</div>
        <div className="soft">{hint}</div>
        <ExpandableSection toggleText={t.runbook} toggleAriaLabel={`${t.runbook}: ${subject.name}`}>
          <p>{runbook.meaning}</p>
          <p>{runbook.effect}</p>
          <Content component="ol">
            {runbook.steps.map((step) => (
              <Content component="li" key={step}>
                {step}
              </Content>
            ))}
          </Content>
        </ExpandableSection>
      </div>
    ),
  },
  {
    heading: t.last,
    value: ({ lastAt }) => Date.parse(lastAt),
    cell: ({ lastAt, occurrences }) => (
      <>
        <Ago at={lastAt} /> <span className="soft">{t.times(occurrences)}</span>
      </>
    ),
  },
];

function Acknowledge({ alarm, onAcknowledge }: { alarm: Alarm; onAcknowledge: () => void }): ReactElement {
  const { subject, clearedAt, acknowledgedBy } = alarm;
  return clearedAt !== null ? (
    <span className="soft">{t.cleared}</span>
  ) : acknowledgedBy === null ? (
    <ActionButton
      scope="alarms:write"
      size="sm"
      variant="secondary"
      aria-label={`${t.acknowledge}: ${subject.name}`}
      onClick={onAcknowledge}
    >
      {t.acknowledge}
    </ActionButton>
  ) : (
    <span className="soft">{t.acknowledged(acknowledgedBy.userName)}</span>
  );
}

export function AlarmsPage(): ReactElement {
  const queries = useQueryClient();
  const [isEditingNotifications, setEditingNotifications] = useState(false);
  const [which, setWhich] = useUrlChoice('which', ['all']);
  const state = which ?? 'raised';
  const alarms = usePaged(
    ['alarms', 'list', state],
    (page) => answerOf(api.GET('/api/v1/alarms', { params: { query: { ...page, state, limit: 500 } } })),
    { refetchInterval: 5_000 },
  );
  const acknowledge = useMutation({
    mutationFn: (id: string) => answerOf(api.POST('/api/v1/alarms/{id}/acknowledge', { params: { path: { id } } })),
    onSuccess: () => queries.invalidateQueries({ queryKey: ['alarms'] }),
  });
  return (
    <Page
      title={t.title}
      about={t.about}
      actions={
        <ActionButton scope="alarms:write" variant="secondary" onClick={() => setEditingNotifications(true)}>
          {texts.notification.open}
        </ActionButton>
      }
    >
      <NotificationStatus />
      {acknowledge.error !== null && <ProblemCard error={acknowledge.error} />}
      <div className="toolbar" role="group" aria-label={texts.events.filters}>
        <ToggleGroup aria-label={t.which}>
          <ToggleGroupItem text={t.raised} isSelected={state === 'raised'} onChange={() => setWhich(null)} />
          <ToggleGroupItem text={t.all} isSelected={state === 'all'} onChange={() => setWhich('all')} />
        </ToggleGroup>
      </div>
      <Loaded query={alarms}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.quiet} icon={CheckCircleIcon}>
              {t.quietWhy}
            </Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={items}
              keyOf={({ id }) => id}
              find={texts.table.find}
              older={alarms}
              isLog={false}
              buttons={(alarm) => <Acknowledge alarm={alarm} onAcknowledge={() => acknowledge.mutate(alarm.id)} />}
            />
          )
        }
      </Loaded>
      {isEditingNotifications && <NotificationDialog onClose={() => setEditingNotifications(false)} />}
    </Page>
  );
}

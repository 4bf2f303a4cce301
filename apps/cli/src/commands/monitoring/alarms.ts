import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { idempotent } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { listAll } from '../../lookup.js';
import { renderFields, safeText, type Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import { addNotification } from './notification.js';

const describeAlarm = ({ message, affectedSites }: Schemas['AlarmView']): string =>
  affectedSites ? `${message} ${affectedSites.text}` : message;

const COLUMNS: readonly Column<Schemas['AlarmView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'SEVERITY', cell: ({ severity }) => severity },
  { heading: 'SUBJECT', cell: ({ subject }) => subject.name },
  { heading: 'MESSAGE', cell: describeAlarm },
  { heading: 'SINCE', cell: ({ createdAt }) => createdAt },
  { heading: 'ACKNOWLEDGED BY', cell: ({ acknowledgedBy }) => acknowledgedBy?.userName },
  { heading: 'WHAT YOU CAN DO', cell: ({ hint }) => hint },
];

/** Adds `alarms list | show | acknowledge | notification`. */
export function addAlarms(program: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = program.command('alarms').description('inspect alarms and configure notifications');

  noun
    .command('list')
    .description('list the active alarms')
    .option('--all', 'include cleared alarms')
    .action(async (options: { readonly all?: boolean }, command: Command) => {
      const session = sessionOf(command);
      const state = options.all === true ? ('all' as const) : ('raised' as const);
      const alarms = await listAll(
        (query) => session.api.GET('/api/v1/alarms', { params: { query: { ...query, state } } }),
        {},
      );
      session.printer.list(alarms, COLUMNS);
    });

  noun
    .command('show <id>')
    .description('show an alarm with its runbook: meaning, impact and steps to take')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/alarms/{id}', { params: { path: { id } } }));
      session.printer.summary(body, renderAlarm(body));
    });

  noun
    .command('acknowledge <id>')
    .description('acknowledge an alarm, to show that someone is handling it')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/alarms/{id}/acknowledge', { params }));
      session.printer.summary(body, renderAlarm(body));
    });

  addNotification(noun, sessionOf, prompt);
}

function renderAlarm(alarm: Schemas['AlarmView']): string {
  const { id, code, severity, subject, hint, occurrences, runbook } = alarm;
  const { createdAt, lastAt, clearedAt, acknowledgedBy, acknowledgedAt } = alarm;
  return [
    safeText(`${severity}: ${describeAlarm(alarm)}`),
    '',
    renderFields({
      id,
      code,
      subject: `${subject.type} ${subject.name}`,
      raised: createdAt,
      occurrences: `${occurrences}, last at ${lastAt}`,
      acknowledged: acknowledgedBy === null ? false : `by ${acknowledgedBy.userName} at ${acknowledgedAt ?? '-'}`,
      cleared: clearedAt ?? false,
    }),
    '',
    safeText(`Meaning: ${runbook.meaning}`),
    safeText(`Impact: ${runbook.effect}`),
    safeText(`What to do: ${hint}`),
    ...runbook.steps.map((step, index) => safeText(`  ${index + 1}. ${step}`)),
  ].join('\n');
}

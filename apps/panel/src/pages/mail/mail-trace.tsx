import { TextInput } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import type { Column } from '../../ui/table/columns.js';
import { ExactTime } from '../../ui/time.js';

const t = texts.mail;

const COLUMNS: readonly Column<Schemas['MailLogLineView']>[] = [
  { heading: t.time, cell: ({ at }) => <ExactTime at={at} /> },
  { heading: t.node, cell: ({ node }) => node },
  { heading: t.line, isProse: true, cell: ({ text }) => <code className="fingerprint">{text}</code> },
];

/** Searches the mail logs of all nodes. */
export function MailTrace({ serviceId }: { serviceId: string }): ReactElement {
  const [text, setText] = useState('');
  const trace = useMutation({
    mutationFn: () =>
      answerOf(
        api.POST('/api/v1/mail-services/{id}/trace', {
          params: { path: { id: serviceId } },
          body: { text: text.trim() },
        }),
      ),
  });
  const rows = trace.data?.lines.map((line, index) => ({ ...line, key: String(index) }));
  return (
    <>
      <form
        className="try-now"
        onSubmit={(event) => {
          event.preventDefault();
          trace.mutate();
        }}
      >
        <span className="grow">
          <TextInput
            aria-label={t.traceText}
            placeholder={t.traceText}
            value={text}
            onChange={(_event, next) => setText(next)}
          />
        </span>
        <ActionButton scope="sites:write" variant="secondary" type="submit" isLoading={trace.isPending}>
          {t.trace}
        </ActionButton>
      </form>
      {trace.error !== null && <ProblemCard error={trace.error} />}
      {trace.data?.gaps.map((gap) => (
        <p key={gap}>{t.missingLog(gap)}</p>
      ))}
      {rows?.length === 0 && <p className="soft">{t.noTrace}</p>}
      {rows !== undefined && rows.length > 0 && (
        <ColumnTable label={t.traced} columns={COLUMNS} rows={rows} keyOf={({ key }) => key} />
      )}
    </>
  );
}

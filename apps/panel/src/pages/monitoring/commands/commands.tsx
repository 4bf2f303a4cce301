import { Label, ExpandableSection } from '@patternfly/react-core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { Link } from '@tanstack/react-router';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { usePaged } from '../../../api/pages.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { Loaded, Nothing, Page } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import { type Column, stateColumn } from '../../../ui/table/columns.js';
import { agoColumn } from '../../../ui/table/common-columns.js';
import { useToasts } from '../../../ui/toasts/toasts.js';
import { SendCommandDialog } from './send-command-dialog.js';

type Command = Schemas['CommandView'];
const t = texts.commands;
const OUTCOMES: Readonly<Record<string, 'success' | 'danger' | 'warning'>> = {
  succeeded: 'success',
  failed: 'danger',
  refused: 'danger',
  interrupted: 'warning',
};

function Outcome({ status: { outcome, error } }: Pick<Command, 'status'>): ReactElement | null {
  const status = OUTCOMES[outcome ?? ''];
  if (outcome === null || status === undefined) return null;
  return (
    <>
      <Label isCompact variant="outline" status={status}>
        {outcome}
      </Label>{' '}
      {error !== null && <span className="soft">{error.message}</span>}
    </>
  );
}

function Detail({ id }: { id: string }): ReactElement {
  const command = useQuery({
    queryKey: ['commands', id],
    queryFn: () => answerOf(api.GET('/api/v1/commands/{id}', { params: { path: { id } } })),
  });
  return (
    <Loaded query={command}>
      {({ spec, status }) => (
        <div className="columns">
          <pre className="log" tabIndex={0} aria-label={t.detail}>
            {JSON.stringify(spec.payload, null, 2)}
          </pre>
          <pre className="log" tabIndex={0} aria-label={t.result}>
            {JSON.stringify(status.result ?? null, null, 2)}
          </pre>
        </div>
      )}
    </Loaded>
  );
}

function CommandCell({ id, spec }: Command): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <ExpandableSection toggleText={spec.type} isExpanded={isOpen} onToggle={(_event, next) => setOpen(next)}>
      {isOpen && <Detail id={id} />}
    </ExpandableSection>
  );
}

const COLUMNS: readonly Column<Command>[] = [
  { heading: t.type, isProse: true, value: ({ spec }) => spec.type, cell: (command) => <CommandCell {...command} /> },
  {
    heading: t.node,
    value: ({ spec }) => spec.nodeName,
    cell: ({ spec }) => (
      <Link to="/nodes/$nodeId" params={{ nodeId: spec.nodeId }}>
        {spec.nodeName}
      </Link>
    ),
  },
  stateColumn(
    t.state,
    ['pending', 'sent', 'acknowledged', 'superseded', 'cancelled'],
    t.states,
    ({ status }) => status.state,
  ),
  {
    heading: t.outcome,
    isProse: true,
    value: ({ status }) => status.outcome ?? '',
    cell: ({ status }) => <Outcome status={status} />,
  },
  { heading: t.attempts, value: ({ status }) => status.attempts },
  {
    heading: t.operation,
    isProse: true,
    cell: ({ operationId }) => (
      <Link to="/operations/$operationId" params={{ operationId }}>
        {texts.toasts.show}
      </Link>
    ),
  },
  agoColumn(t.created, ({ createdAt }) => createdAt),
];

function Cancel({ id, status }: Command): ReactElement {
  const queries = useQueryClient();
  const { notify } = useToasts();
  const cancel = useMutation({
    mutationFn: () => answerOf(api.POST('/api/v1/commands/{id}/cancel', { params: { path: { id } } })),
    onSuccess: () => {
      notify(t.cancelled);
      return queries.invalidateQueries({ queryKey: ['commands'] });
    },
  });
  return (
    <>
      {status.state === 'pending' && (
        <ActionButton
          scope="commands:write"
          variant="link"
          size="sm"
          isLoading={cancel.isPending}
          onClick={() => cancel.mutate()}
        >
          {t.cancel}
        </ActionButton>
      )}
      {cancel.error !== null && (
        <div className="cell-words">
          <ProblemCard error={cancel.error} />
        </div>
      )}
    </>
  );
}

/** Lists the commands sent to each node, with their results. */
export function CommandsPage(): ReactElement {
  const [isSending, setSending] = useState(false);
  const commands = usePaged(
    ['commands', 'list'],
    (page) => answerOf(api.GET('/api/v1/commands', { params: { query: page } })),
    { refetchInterval: 2_000 },
  );
  const sendButton = (
    <ActionButton scope="commands:write" onClick={() => setSending(true)}>
      {t.ask}
    </ActionButton>
  );
  return (
    <Page title={t.title} about={t.about} actions={sendButton}>
      <Loaded query={commands}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty}>{t.emptyWhy}</Nothing>
          ) : (
            <ColumnTable
              label={t.title}
              columns={COLUMNS}
              rows={items}
              keyOf={({ id }) => id}
              find={texts.table.find}
              older={commands}
              buttons={(command) => <Cancel {...command} />}
            />
          )
        }
      </Loaded>
      {isSending && <SendCommandDialog onClose={() => setSending(false)} />}
    </Page>
  );
}

import { Button, Label, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import { Table, Tbody, Td, Th, Thead, Tr, type IAction } from '@patternfly/react-table';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { usePaged } from '../../api/pages.js';
import { useRight } from '../../api/rights.js';
import { BackDialog } from '../../changes/back-dialog.js';
import { useTrackOperation } from '../../changes/changes.js';
import { shownValue, type Revision } from '../../changes/revisions.js';
import { texts } from '../../texts/index.js';
import { Loaded, Nothing, Page } from '../../ui/page.js';
import { RowActions } from '../../ui/row-actions.js';
import { ColumnTable } from '../../ui/table/column-table.js';
import { type Column, stateColumn } from '../../ui/table/columns.js';
import { agoColumn } from '../../ui/table/common-columns.js';

const t = texts.revisions;
const STATUSES = { applied: 'info', unconfirmed: 'warning', confirmed: 'success' } as const;

type Dialog = { readonly kind: 'compare' | 'undo' | 'restore'; readonly revision: Revision };

/** Shows the differences between two revisions, field by field. */
function Differences({ from, to }: { from: number; to: number }): ReactElement {
  const comparison = useQuery({
    queryKey: ['revisions', from, 'compare', to],
    queryFn: () =>
      answerOf(
        api.GET('/api/v1/revisions/{number}/compare', { params: { path: { number: from }, query: { with: to } } }),
      ),
  });
  return (
    <Loaded query={comparison}>
      {({ objects }) =>
        objects.length === 0 ? (
          <p>{t.same}</p>
        ) : (
          <Table aria-label={t.compared(from, to)} variant="compact">
            <Thead>
              <Tr>
                <Th>{t.object}</Th>
                <Th>{t.field}</Th>
                <Th>{t.before(from)}</Th>
                <Th>{t.after(to)}</Th>
              </Tr>
            </Thead>
            <Tbody>
              {objects.flatMap(({ id, type, name, change, fields }) =>
                (fields.length === 0 ? [null] : fields).map((field) => (
                  <Tr key={`${id} ${field?.field ?? ''}`}>
                    <Td dataLabel={t.object}>
                      <strong>{name}</strong> <span className="soft">{type}</span>{' '}
                      <Label isCompact>{t.changes[change]}</Label>
                    </Td>
                    <Td dataLabel={t.field}>{field?.field}</Td>
                    <Td dataLabel={t.before(from)}>
                      <code>{shownValue(field?.before)}</code>
                    </Td>
                    <Td dataLabel={t.after(to)}>
                      <code>{shownValue(field?.after)}</code>
                    </Td>
                  </Tr>
                )),
              )}
            </Tbody>
          </Table>
        )
      }
    </Loaded>
  );
}

function ComparisonDialog({ revision, onClose }: { revision: Revision; onClose: () => void }): ReactElement {
  const { number, title, stages } = revision;
  return (
    <Modal isOpen variant="large" onClose={onClose} aria-labelledby="compare-title" aria-describedby="compare-body">
      <ModalHeader title={title} labelId="compare-title" />
      <ModalBody id="compare-body" tabIndex={0}>
        {[...stages, number].map((stage) => (
          <Differences key={stage} from={Math.max(0, stage - 1)} to={stage} />
        ))}
      </ModalBody>
      <ModalFooter>
        <Button onClick={onClose}>{texts.common.close}</Button>
      </ModalFooter>
    </Modal>
  );
}

function State({ state }: { state: Revision['state'] }): ReactElement {
  const status = state === 'rolled-back' || state === 'undone' ? undefined : STATUSES[state];
  return (
    <Label isCompact variant="outline" {...(status === undefined ? {} : { status })}>
      {t.states[state]}
    </Label>
  );
}

const isUndoable = ({ number, state }: Revision): boolean =>
  number > 0 && state !== 'undone' && state !== 'rolled-back';

const COLUMNS: readonly Column<Revision>[] = [
  { heading: t.number, value: ({ number }) => String(number) },
  {
    heading: t.what,
    isProse: true,
    value: ({ title, reason }) => `${title} ${reason ?? ''}`,
    cell: (revision) => (
      <>
        {revision.title} {revision.reason !== null && <span className="soft">{revision.reason}</span>}
      </>
    ),
  },
  stateColumn(
    texts.common.state,
    ['unconfirmed', 'rolled-back', 'undone', 'confirmed', 'applied'],
    t.states,
    ({ state }) => state,
    ({ state }) => <State state={state} />,
  ),
  { heading: t.by, value: ({ actor }) => actor.userName },
  agoColumn(t.when, ({ createdAt }) => createdAt),
];

export function RevisionsPage(): ReactElement {
  const revisions = usePaged(
    ['revisions', 'list'],
    (page) => answerOf(api.GET('/api/v1/revisions', { params: { query: page } })),
    { refetchInterval: 5_000 },
  );
  const write = useRight('services:write');
  const trackOperation = useTrackOperation();
  const [dialog, setDialog] = useState<Dialog | null>(null);
  const close = (): void => setDialog(null);
  const actionsOf = (revision: Revision): IAction[] => {
    const guarded = (title: string, kind: 'undo' | 'restore'): IAction => ({
      title,
      onClick: () => setDialog({ kind, revision }),
      ...(write.needs === null ? {} : { isAriaDisabled: true, tooltipProps: { content: write.needs } }),
    });
    return [
      { title: t.compare, onClick: () => setDialog({ kind: 'compare', revision }) },
      ...(isUndoable(revision) ? [guarded(t.undo, 'undo')] : []),
      guarded(t.restore, 'restore'),
    ];
  };
  return (
    <Page title={t.title} about={t.about}>
      {dialog !== null && dialog.kind !== 'compare' && (
        <BackDialog
          kind={dialog.kind}
          revision={dialog.revision}
          onDone={({ operation }) => trackOperation(operation)}
          onClose={close}
        />
      )}
      <Loaded query={revisions}>
        {({ items }) =>
          items.length === 0 ? (
            <Nothing title={t.empty}>{t.emptyWhy}</Nothing>
          ) : (
            <div className="stack">
              <ColumnTable
                label={t.title}
                columns={COLUMNS}
                rows={items}
                keyOf={({ number }) => String(number)}
                find={texts.table.find}
                older={revisions}
                menu={(revision) => <RowActions label={t.actionsOf(revision.number)} items={actionsOf(revision)} />}
              />
              {dialog?.kind === 'compare' && <ComparisonDialog revision={dialog.revision} onClose={close} />}
            </div>
          )
        }
      </Loaded>
    </Page>
  );
}

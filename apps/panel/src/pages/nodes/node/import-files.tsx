import { Button } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { importFilesQuery, importFileUrl } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';
import { Loaded } from '../../../ui/page.js';
import { space } from '../../../ui/space.js';
import { ColumnTable } from '../../../ui/table/column-table.js';
import type { Column } from '../../../ui/table/columns.js';
import { ExactTime } from '../../../ui/time.js';

type Entry = Schemas['FileEntryView'];

const t = texts.files;
const COLUMNS: readonly Column<Entry>[] = [
  { heading: t.name, isProse: true, cell: ({ name }) => name },
  { heading: t.size, cell: ({ kind, bytes }) => (kind === 'file' ? space(bytes) : '') },
  { heading: t.modified, cell: ({ modifiedAt }) => <ExactTime at={modifiedAt} /> },
];

/** Lists the archives and dumps on a node, for download and for deletion. */
export function NodeImportFiles({ nodeId: id }: { nodeId: string }): ReactElement {
  const listing = useQuery(importFilesQuery(id));
  const [toRemove, setToRemove] = useState<string | null>(null);
  const remove = (name: string): Promise<unknown> =>
    answerOf(api.POST('/api/v1/nodes/{id}/import-files/remove', { params: { path: { id } }, body: { paths: [name] } }));
  const renderButtons = ({ name, kind }: Entry): ReactElement => (
    <>
      {kind === 'file' && (
        <Button
          component="a"
          variant="link"
          size="sm"
          aria-label={t.actionTitle(t.download, [name])}
          href={importFileUrl(id, name)}
          download
        >
          {t.download}
        </Button>
      )}
      <Button
        variant="link"
        size="sm"
        isDanger
        aria-label={t.actionTitle(t.actions.remove, [name])}
        onClick={() => setToRemove(name)}
      >
        {t.actions.remove}
      </Button>
    </>
  );
  return (
    <div className="below stack">
      <p className="soft">{t.imports.about}</p>
      <Loaded query={listing}>
        {({ entries }) =>
          entries.length === 0 ? (
            <p>{t.empty}</p>
          ) : (
            <ColumnTable
              label={t.imports.title}
              columns={COLUMNS}
              rows={entries}
              keyOf={({ name }) => name}
              buttons={renderButtons}
            />
          )
        }
      </Loaded>
      {toRemove !== null && (
        <ConfirmDialog
          title={t.actionTitle(t.actions.remove, [toRemove])}
          about={t.imports.removeWhy}
          submit={t.actions.remove}
          isDanger
          send={() => remove(toRemove)}
          onDone={() => void listing.refetch()}
          onClose={() => setToRemove(null)}
        />
      )}
    </div>
  );
}

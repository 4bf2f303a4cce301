import { Button } from '@patternfly/react-core';
import { FolderIcon, OutlinedFileIcon } from '@patternfly/react-icons';
import { Table, Tbody, Td, Th, Thead, Tr } from '@patternfly/react-table';
import { type ReactElement, useState } from 'react';
import { texts } from '../../../texts/index.js';
import { RowMenu } from '../../../ui/row-menu.js';
import { space } from '../../../ui/space.js';
import { ExactTime } from '../../../ui/time.js';
import type { FileAction, FileEntry } from './directory.js';

interface FileTableProps {
  readonly entries: readonly FileEntry[];
  readonly onEnter: (name: string) => void;
  readonly onDownload: (name: string) => void;
  readonly onAction: (action: FileAction, entries: readonly FileEntry[]) => void;
}

const t = texts.files;
const BULK_ACTIONS = ['move', 'copy', 'mode', 'pack', 'remove'] as const;
const ARCHIVE = /\.(zip|7z|tar|tgz|tar ?(\(\d+\))?\.(gz|bz2|xz|zst))$/i;
const NOT_TEXT = /\.(zip|7z|tar|t?gz|bz2|xz|zst|jpe?g|png|gif|webp|avif|ico|pdf|mp[34]|woff2?|docx?|xlsx?)$/i;

const isEditable = ({ kind, name }: FileEntry): boolean => kind === 'file' && !NOT_TEXT.test(name);

function listActions(entry: FileEntry): FileAction[] {
  const actions: FileAction[] = ['rename', ...BULK_ACTIONS];
  if (isEditable(entry)) actions.unshift('edit');
  if (entry.kind === 'file' && ARCHIVE.test(entry.name)) actions.unshift('unpack');
  return actions;
}

/** One page of a directory. */
export function FileTable({ entries, onEnter, onDownload, onAction }: FileTableProps): ReactElement {
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const selected = entries.filter(({ name }) => ticked.includes(name));
  const open = (entry: FileEntry): void => {
    if (entry.kind === 'directory') onEnter(entry.name);
    else if (isEditable(entry)) onAction('edit', [entry]);
    else onDownload(entry.name);
  };
  const tick = (label: string, names: readonly string[]): ReactElement => (
    <Td className="file-tick">
      <input
        type="checkbox"
        aria-label={label}
        checked={names.every((name) => ticked.includes(name))}
        onChange={({ target }) =>
          setTicked(target.checked ? [...ticked, ...names] : ticked.filter((name) => !names.includes(name)))
        }
      />
    </Td>
  );
  const renderRow = (entry: FileEntry): ReactElement => {
    const { name, kind, linkTarget } = entry;
    const download = kind === 'other' ? [] : [{ title: t.download, onClick: () => onDownload(name) }];
    const actions = listActions(entry).map((one) => ({ title: t.actions[one], onClick: () => onAction(one, [entry]) }));
    const icon = kind === 'directory' ? <FolderIcon /> : <OutlinedFileIcon />;
    return (
      <Tr key={name}>
        {tick(t.select(name), [name])}
        <Td className="file-name">
          <Button variant="link" isInline icon={icon} isDisabled={kind === 'other'} onClick={() => open(entry)}>
            {name}
          </Button>
          {linkTarget !== null && <span className="soft"> {t.linkTo(linkTarget)}</span>}
        </Td>
        <Td modifier="nowrap">{kind === 'file' && space(entry.bytes)}</Td>
        <Td modifier="nowrap" className="file-detail">
          <ExactTime at={entry.modifiedAt} />
        </Td>
        <Td className="file-detail">{entry.mode}</Td>
        <Td isActionCell>
          <RowMenu name={name} items={[...download, ...actions]} />
        </Td>
      </Tr>
    );
  };
  return (
    <>
      <Table aria-label={t.entries} variant="compact" gridBreakPoint="" className="file-table">
        <Thead>
          <Tr>
            {tick(
              t.selectAll,
              entries.map(({ name }) => name),
            )}
            <Th>{t.name}</Th>
            <Th>{t.size}</Th>
            <Th className="file-detail">{t.modified}</Th>
            <Th className="file-detail">{t.mode}</Th>
            <Th screenReaderText={texts.common.actions} />
          </Tr>
        </Thead>
        <Tbody>{entries.map(renderRow)}</Tbody>
      </Table>
      {selected.length > 0 && (
        <div className="foot">
          <span role="status">{t.selected(selected.length)}</span>
          {BULK_ACTIONS.map((action) => (
            <Button
              key={action}
              variant="secondary"
              size="sm"
              isDanger={action === 'remove'}
              onClick={() => onAction(action, selected)}
            >
              {t.actions[action]}
            </Button>
          ))}
        </div>
      )}
    </>
  );
}

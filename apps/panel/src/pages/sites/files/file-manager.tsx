import { Breadcrumb, BreadcrumbItem, Button, Card, CardBody, CardTitle } from '@patternfly/react-core';
import { SyncAltIcon } from '@patternfly/react-icons';
import { keepPreviousData, useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useLocation, useRouter } from '@tanstack/react-router';
import { type DragEvent, type ReactElement, type ReactNode, useCallback, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { siteFileUrl, startDownload } from '../../../api/files.js';
import { siteInAnyState } from '../../../api/hosting.js';
import { useRight } from '../../../api/rights.js';
import { texts } from '../../../texts/index.js';
import { useDebounced } from '../../../ui/debounced.js';
import { FileButton } from '../../../ui/files/file-button.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { SearchField } from '../../../ui/table/search-field.js';
import { directoryQuery, joinPath, PAGE_ENTRIES } from './directory.js';
import { type LocalFile, placeFile, readDropped } from './dropped-files.js';
import { type AskedAction, FileDialog } from './file-dialogs.js';
import { FileTable } from './file-table.js';
import { UploadQueue } from './upload-queue.js';
import { UploadStatus } from './upload-status.js';
import './files.css';

interface DirectoryProps {
  readonly siteId: string;
  readonly path: string;
  readonly onEnter: (path: string) => void;
}

const t = texts.files;
const TYPING_MS = 250;

function Location({ path, onEnter }: DirectoryProps): ReactElement {
  const names = path === '' ? [] : path.split('/');
  return (
    <Breadcrumb aria-label={t.location} className="file-location">
      {[t.home, ...names].map((name, depth) => (
        <BreadcrumbItem key={depth} isActive={depth === names.length}>
          {depth === names.length ? (
            name
          ) : (
            <Button variant="link" isInline onClick={() => onEnter(names.slice(0, depth).join('/'))}>
              {name}
            </Button>
          )}
        </BreadcrumbItem>
      ))}
    </Breadcrumb>
  );
}

function Pager({
  offset,
  total,
  onChange,
}: {
  offset: number;
  total: number;
  onChange: (offset: number) => void;
}): ReactElement {
  const end = Math.min(total, offset + PAGE_ENTRIES);
  return (
    <div className="file-pager">
      {offset < total && <span className="soft">{t.range(offset + 1, end, total)}</span>}
      <Button variant="link" isDisabled={offset === 0} onClick={() => onChange(offset - PAGE_ENTRIES)}>
        {t.previous}
      </Button>
      <Button variant="link" isDisabled={end === total} onClick={() => onChange(end)}>
        {t.next}
      </Button>
    </div>
  );
}

function Directory({ siteId, path, onEnter }: DirectoryProps): ReactElement {
  const [{ typed, offset }, setView] = useState({ typed: '', offset: 0 });
  const [asked, setAsked] = useState<AskedAction | null>(null);
  const search = useDebounced(typed.trim(), TYPING_MS);
  const query = directoryQuery(siteId, { path, search, offset, limit: PAGE_ENTRIES });
  const listing = useQuery({ ...query, placeholderData: keepPreviousData });
  const queries = useQueryClient();
  const refresh = useCallback(() => void queries.invalidateQueries({ queryKey: ['site-files'] }), [queries]);
  const queue = UploadQueue.forSite(siteId);
  const closeDialog = (): void => {
    setAsked(null);
    refresh();
  };
  return (
    <>
      <div className="toolbar">
        <FileButton isMultiple onChoose={(files) => queue.add(files.map((file) => placeFile(path, file)))}>
          {t.upload}
        </FileButton>
        {(['newFile', 'newDirectory'] as const).map((action) => (
          <Button key={action} variant="secondary" onClick={() => setAsked({ action, entries: [] })}>
            {t[action]}
          </Button>
        ))}
        <SearchField label={t.search} value={typed} onChange={(text) => setView({ typed: text, offset: 0 })} />
        <Button variant="plain" icon={<SyncAltIcon />} aria-label={t.refresh} onClick={refresh} />
      </div>
      <UploadStatus queue={queue} onEnd={refresh} />
      <Loaded query={listing}>
        {({ entries, total }) => (
          <>
            {total === 0 && <p className="file-none">{search === '' ? t.empty : t.noMatch}</p>}
            {entries.length > 0 && (
              <FileTable
                entries={entries}
                onEnter={(name) => onEnter(joinPath(path, name))}
                onDownload={(name) => startDownload(siteFileUrl(siteId, joinPath(path, name)))}
                onAction={(action, selected) => setAsked({ action, entries: selected })}
              />
            )}
            {total > entries.length && (
              <Pager offset={offset} total={total} onChange={(next) => setView({ typed, offset: next })} />
            )}
          </>
        )}
      </Loaded>
      {asked !== null && <FileDialog {...asked} siteId={siteId} directory={path} onClose={closeDialog} />}
    </>
  );
}

function DropZone({ siteId, path, children }: DirectoryProps & { children: ReactNode }): ReactElement {
  const [isOver, setOver] = useState(false);
  const reading = useMutation({
    mutationFn: async (files: Promise<LocalFile[]>) => UploadQueue.forSite(siteId).add(await files),
  });
  const handleDrag = (event: DragEvent): void => {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    setOver(event.type === 'dragover');
    if (event.type === 'drop') reading.mutate(readDropped(path, event.dataTransfer));
  };
  return (
    <div className="file-drop" data-over={isOver} onDragOver={handleDrag} onDragLeave={handleDrag} onDrop={handleDrag}>
      {reading.error !== null && <ProblemCard error={reading.error} />}
      {children}
      <p className="soft below">{t.dropHint}</p>
    </div>
  );
}

/** Browses and changes the files of a site. The directory is in the URL, so that links and the Back button work. */
export function FileManager({ site }: { site: Schemas['SiteView'] }): ReactElement | null {
  const { may } = useRight('sites:write', siteInAnyState(site.id));
  const { history } = useRouter();
  const query = new URLSearchParams(useLocation().searchStr);
  const directory: DirectoryProps = {
    siteId: site.id,
    path: (query.get('directory') ?? 'html').replaceAll(/^\/|\/$/g, ''),
    // Without the slash, the router would read a name such as 2024 as a number.
    onEnter: (path) => history.push(`${window.location.pathname}?directory=/${encodeURIComponent(path)}`),
  };
  if (!may) return null;
  return (
    <Card isCompact component="section" aria-label={t.title} className="file-manager">
      <CardTitle component="h2">{t.title}</CardTitle>
      <CardBody>
        {site.spec.state === 'active' ? (
          <DropZone {...directory}>
            <Location {...directory} />
            <Directory key={`${site.id}/${directory.path}`} {...directory} />
          </DropZone>
        ) : (
          <p className="soft">{t.inactive}</p>
        )}
      </CardBody>
    </Card>
  );
}

import { Breadcrumb, BreadcrumbItem, Button, Checkbox, Spinner } from '@patternfly/react-core';
import { useInfiniteQuery } from '@tanstack/react-query';
import { type ReactElement, useId, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TextField } from '../../ui/dialogs/field.js';
import { ProblemCard } from '../../ui/problem-card.js';
import { space } from '../../ui/space.js';
import { ExactTime } from '../../ui/time.js';
import type { RestoreDialogProps } from './restore-dialog.js';

const t = texts.siteBackups;

/** Mail is restored by the mailbox, which is the directory `mail/DOMAIN/NAME`. */
function toMailbox(path: string): string | null {
  const [, domain, name] = /^mail\/([^/]+)\/([^/]+)$/.exec(path) ?? [];
  return name === undefined ? null : `${name}@${domain}`;
}

interface EntryProps {
  readonly entry: Schemas['BackupEntryView'];
  readonly path: string;
  readonly isChosen: boolean;
  readonly onChoose: (isChosen: boolean) => void;
  readonly onOpen: () => void;
}

function Entry({ entry, path, isChosen, onChoose, onOpen }: EntryProps): ReactElement {
  const id = useId();
  const { type, sizeBytes, modifiedAt } = entry;
  const mailbox = toMailbox(path);
  const name = mailbox ?? entry.name;
  return (
    <li>
      <Checkbox
        id={id}
        aria-label={t.select(name)}
        isDisabled={mailbox === null && path.split('/')[0] === 'mail'}
        isChecked={isChosen}
        onChange={(_, isOn) => onChoose(isOn)}
      />
      {type === 'directory' && mailbox === null ? (
        <Button variant="link" isInline onClick={onOpen}>
          {name}/
        </Button>
      ) : (
        <label htmlFor={id}>{name}</label>
      )}
      <span className="soft">
        {type !== 'directory' && `${type === 'link' ? t.link : space(sizeBytes)} · `}
        {modifiedAt !== null && <ExactTime at={modifiedAt} />}
      </span>
    </li>
  );
}

/** Lets the user walk through the directories of a backup, and restore the selected files and mailboxes. */
export function BrowseDialog({ site, backup, onClose }: RestoreDialogProps): ReactElement {
  const [names, setNames] = useState<readonly string[]>(['html']);
  const [typedPath, setTypedPath] = useState('');
  const [chosen, setChosen] = useState<readonly string[]>([]);
  const trackOperation = useTrackOperation();
  const params = { path: { id: site.id } };
  const directory = { backup: backup.name, path: names.join('/') };
  const listing = useInfiniteQuery({
    queryKey: ['backup-files', site.id, directory],
    queryFn: ({ pageParam: offset }) =>
      answerOf(api.POST('/api/v1/sites/{id}/backups/files/examine', { params, body: { ...directory, offset } })),
    initialPageParam: 0,
    getNextPageParam: ({ nextOffset }) => nextOffset,
    // A backup never changes, and each request makes a node read the repository.
    staleTime: Infinity,
    retry: false,
    meta: { isStill: true },
  });
  const entries = listing.data?.pages.flatMap((page) => page.entries) ?? [];
  const total = listing.data?.pages[0]?.total;
  const wanted = [...new Set([...chosen, typedPath.trim()])].filter((path) => path !== '');
  const paths = wanted.filter((path) => toMailbox(path) === null);
  const mailboxes = wanted.flatMap((path) => toMailbox(path) ?? []);
  const items = { ...(paths.length > 0 && { paths }), ...(mailboxes.length > 0 && { mailboxes }) };
  const body = { backup: backup.name, files: false, databases: [], ...items };
  return (
    <ConfirmDialog
      title={t.browseTitle(backup.name)}
      about={t.browseWhy}
      submit={t.restoreSelected}
      size="medium"
      isDanger
      isFit={wanted.length > 0}
      send={() => answerOf(api.POST('/api/v1/sites/{id}/backups/restore', { params, body }))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <Breadcrumb aria-label={t.directory}>
        {[site.name, ...names].map((name, depth) => (
          <BreadcrumbItem key={names.slice(0, depth).join('/')}>
            <Button variant="link" isInline onClick={() => setNames(names.slice(0, depth))}>
              {name}
            </Button>
          </BreadcrumbItem>
        ))}
      </Breadcrumb>
      <div className="backup-files" key={directory.path}>
        <ul aria-label={t.files}>
          {entries.map((entry) => {
            const path = [...names, entry.name].join('/');
            return (
              <Entry
                key={path}
                entry={entry}
                path={path}
                isChosen={chosen.includes(path)}
                onChoose={(isOn) => setChosen(isOn ? [...chosen, path] : chosen.filter((one) => one !== path))}
                onOpen={() => setNames([...names, entry.name])}
              />
            );
          })}
        </ul>
        {listing.isFetching && <Spinner size="md" aria-label={t.reading} />}
        {total === 0 && <p className="soft">{t.emptyDirectory}</p>}
        {listing.hasNextPage && !listing.isFetching && (
          <Button variant="link" onClick={() => void listing.fetchNextPage()}>
            {t.more((total ?? 0) - entries.length)}
          </Button>
        )}
        {listing.error !== null && <ProblemCard error={listing.error} onRetry={() => void listing.refetch()} />}
      </div>
      <TextField label={t.path} help={t.pathHelp} value={typedPath} onChange={setTypedPath} />
      <p className="backup-paths" role="status">
        {t.selected([...paths, ...mailboxes])}
      </p>
    </ConfirmDialog>
  );
}

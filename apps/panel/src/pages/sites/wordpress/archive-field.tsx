import { useQueries, useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect, useState } from 'react';
import { importFilesQuery } from '../../../api/files.js';
import { nodesQuery } from '../../../api/machines.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { ImportUpload } from '../../../ui/files/import-upload.js';

const t = texts.wordpress;
const ARCHIVE = /^(wordpress|latest).*\.(zip|tgz|tar\.gz)$/i;

/** Proposes the newest archive of WordPress that an app server has, or asks for an upload. */
export function ArchiveField({ value, onChange }: { value: string; onChange: (name: string) => void }): ReactElement {
  const servers = useQuery(nodesQuery).data?.items.filter(({ spec }) => spec.roles.includes('app-server')) ?? [];
  const node = servers.find(({ status }) => status.state === 'up') ?? servers[0];
  const listings = useQueries({ queries: servers.map(({ id }) => importFilesQuery(id)) });
  const [newest] = listings
    .flatMap(({ data }) => data?.entries ?? [])
    .filter(({ name }) => ARCHIVE.test(name))
    .toSorted((one, other) => other.modifiedAt.localeCompare(one.modifiedAt));
  const [isChosen, setChosen] = useState(false);
  const choose = (name: string): void => {
    setChosen(true);
    onChange(name);
  };
  useEffect(() => {
    if (!isChosen && newest !== undefined && newest.name !== value) onChange(newest.name);
  });
  return (
    <>
      <TextField label={t.source} help={t.sourceHelp} pointer="/source" value={value} onChange={choose} isRequired />
      <ImportUpload pointer="/source" nodeNames={[node?.name]} onChange={choose} />
    </>
  );
}

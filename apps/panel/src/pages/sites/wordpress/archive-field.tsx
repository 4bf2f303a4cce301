import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useEffect, useState } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { nodesQuery } from '../../../api/machines.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { ImportUpload } from '../../../ui/files/import-upload.js';

const t = texts.wordpress;

/** Proposes the newest archive of WordPress that an app server has, or asks for an upload. */
export function ArchiveField({ value, onChange }: { value: string; onChange: (name: string) => void }): ReactElement {
  const servers = useQuery(nodesQuery).data?.items.filter(({ spec }) => spec.roles.includes('app-server')) ?? [];
  const node = servers.find(({ status }) => status.state === 'up') ?? servers[0];
  const params = { path: { id: node?.id ?? '' } };
  const present = useQuery({
    queryKey: ['import-files', node?.id],
    queryFn: () => answerOf(api.GET('/api/v1/nodes/{id}/import-files', { params })),
    enabled: node !== undefined,
    gcTime: 0,
    meta: { isStill: true },
  }).data?.entries;
  const [isChosen, setChosen] = useState(false);
  const choose = (name: string): void => {
    setChosen(true);
    onChange(name);
  };
  useEffect(() => {
    if (isChosen || present === undefined) return;
    const archives = present.filter(({ name }) => /^(wordpress|latest)/i.test(name));
    choose(archives.toSorted((one, other) => other.modifiedAt.localeCompare(one.modifiedAt))[0]?.name ?? '');
  });
  return (
    <>
      <TextField label={t.source} help={t.sourceHelp} pointer="/source" value={value} onChange={choose} isRequired />
      <ImportUpload nodeName={node?.name} onChange={choose} />
    </>
  );
}

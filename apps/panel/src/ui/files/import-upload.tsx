import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { importFileUrl } from '../../api/files.js';
import { nodesQuery } from '../../api/machines.js';
import { SourceUpload } from './source-upload.js';

interface ImportUploadProps {
  readonly pointer: string;
  readonly nodeNames: readonly (string | null | undefined)[];
  readonly onChange: (name: string) => void;
}

/** Uploads an archive into the import directory of each of these nodes. */
export function ImportUpload({ nodeNames, ...field }: ImportUploadProps): ReactElement | null {
  const all = useQuery({ ...nodesQuery, refetchInterval: false }).data?.items ?? [];
  const nodes = all.filter(({ name }) => nodeNames.includes(name));
  if (nodes.length === 0) return null;
  return <SourceUpload {...field} urlsOf={(name) => nodes.map(({ id }) => importFileUrl(id, name))} />;
}

import { useQuery } from '@tanstack/react-query';
import type { ReactElement } from 'react';
import { importFileUrl } from '../../api/files.js';
import { nodesQuery } from '../../api/machines.js';
import { SourceUpload } from './source-upload.js';

interface ImportUploadProps {
  readonly nodeName: string | undefined;
  readonly onChange: (name: string) => void;
}

/** Uploads an archive into the import directory of a node. */
export function ImportUpload({ nodeName, onChange }: ImportUploadProps): ReactElement | null {
  const nodes = useQuery({ ...nodesQuery, refetchInterval: false }).data?.items;
  const node = nodes?.find(({ name }) => name === nodeName);
  return node === undefined ? null : (
    <SourceUpload urlOf={(name) => importFileUrl(node.id, name)} onChange={onChange} />
  );
}

import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useMemo, useState } from 'react';
import { api, taggedAnswerOf } from '../../../api/client.js';
import { describeProblem, siteFileUrl, uploadFile } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import { decodeText, encodeText, type TextFile, UnencodableCharacter } from './text-file.js';

interface StoredFile {
  /** Null if the file is too large to have a version. */
  readonly bytes: Uint8Array | null;
  readonly etag: string;
}

const t = texts.files;

async function readStored(id: string, path: string): Promise<StoredFile> {
  const params = { path: { id }, query: { path } };
  const call = api.GET('/api/v1/sites/{id}/files/content', { params, parseAs: 'stream' });
  const { answer, etag } = await taggedAnswerOf(call);
  if (etag !== '') return { bytes: new Uint8Array(await new Response(answer).arrayBuffer()), etag };
  await answer.cancel();
  return { bytes: null, etag };
}

function encodeOrExplain(text: string, file: TextFile): Uint8Array<ArrayBuffer> {
  try {
    return encodeText(text, file);
  } catch (error) {
    throw error instanceof UnencodableCharacter ? describeProblem(t.unencodable(error.message, file.encoding)) : error;
  }
}

/** Loads a text file, and holds the user's draft of it until it is saved. */
export function useEditing(siteId: string, path: string) {
  const queries = useQueryClient();
  const queryKey = ['site-file', siteId, path];
  // A refetch would take over another editor's version as the base, and the next save would overwrite their work.
  const still = { staleTime: 'static', gcTime: 0, meta: { isStill: true } } as const;
  const stored = useQuery({ queryKey, queryFn: () => readStored(siteId, path), ...still });
  const [encoding, setEncoding] = useState<string>();
  const [draft, setDraft] = useState<string | null>(null);
  const bytes = stored.data?.bytes;
  const file = useMemo(() => (bytes ? decodeText(bytes, encoding) : null), [bytes, encoding]);
  const saving = useMutation({
    mutationFn: async (replaces: string | undefined) => {
      if (file === null || draft === null) return;
      const next = encodeOrExplain(draft, file);
      const etag = await uploadFile(siteFileUrl(siteId, path), new Blob([next]), { replaces });
      queries.setQueryData<StoredFile>(queryKey, { bytes: etag === null ? null : next, etag: etag ?? '' });
    },
  });
  const isChanged = file !== null && draft !== null && draft !== file.text;
  return {
    stored,
    file,
    saving,
    isChanged,
    text: draft ?? file?.text ?? '',
    setDraft,
    save: (): void => {
      if (isChanged && !saving.isPending) saving.mutate(stored.data?.etag);
    },
    reload: async (): Promise<void> => {
      if ((await stored.refetch()).isSuccess) {
        setDraft(null);
        setEncoding(undefined);
      }
      saving.reset();
    },
    chooseEncoding: (name: string): void => {
      setDraft(null);
      setEncoding(name || undefined);
    },
  };
}

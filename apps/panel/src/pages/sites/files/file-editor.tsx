import { Alert, Button, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import { useMutation, useQuery, useQueryClient } from '@tanstack/react-query';
import { useBlocker } from '@tanstack/react-router';
import { type KeyboardEvent, type ReactElement, useId, useMemo, useState } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { api, taggedAnswerOf } from '../../../api/client.js';
import { describeProblem, siteFileUrl, uploadFile } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import { Choice } from '../../../ui/dialogs/choices.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { decodeText, encodeText, LEGACY_ENCODINGS, type TextFile, UnencodableCharacter } from './text-file.js';

interface FileEditorProps {
  readonly siteId: string;
  readonly path: string;
  readonly onClose: () => void;
}

interface StoredFile {
  /** Null if the file is too large to have a version. */
  readonly bytes: Uint8Array | null;
  readonly etag: string;
}

const t = texts.files;
const ENCODINGS = LEGACY_ENCODINGS.map((name): [string, string] => [name, name]);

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

function useEditing(siteId: string, path: string) {
  const queries = useQueryClient();
  const queryKey = ['site-file', siteId, path];
  // A refetch would take over another editor's version as the base, and the next save would overwrite their work.
  const still = { staleTime: 'static', gcTime: 0, meta: { isStill: true } } as const;
  const stored = useQuery({ queryKey, queryFn: () => readStored(siteId, path), ...still });
  const [encoding, setEncoding] = useState<string>(LEGACY_ENCODINGS[0]);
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
      if ((await stored.refetch()).isSuccess) setDraft(null);
      saving.reset();
    },
    chooseEncoding: (name: string): void => {
      setDraft(null);
      setEncoding(name);
    },
  };
}

function TextArea({ file, editing }: { file: TextFile; editing: ReturnType<typeof useEditing> }): ReactElement {
  const { text, isChanged, saving } = editing;
  const [line, setLine] = useState(1);
  const saveByKey = (event: KeyboardEvent): void => {
    if (event.key !== 's' || !(event.ctrlKey || event.metaKey)) return;
    event.preventDefault();
    editing.save();
  };
  return (
    <>
      <textarea
        className="file-text"
        aria-label={t.contents}
        autoFocus
        wrap="off"
        spellCheck={false}
        autoCapitalize="off"
        autoCorrect="off"
        value={text}
        onChange={({ target }) => editing.setDraft(target.value)}
        onSelect={({ currentTarget }) => setLine(text.slice(0, currentTarget.selectionStart).split('\n').length)}
        onKeyDown={saveByKey}
      />
      <p className="soft file-facts">
        <span>{[t.position(line), file.encoding.toUpperCase(), t.lineEnds[file.usualLineEnd]].join(' · ')}</span>
        <span role="status">{isChanged ? t.unsaved : saving.isSuccess && t.saved}</span>
      </p>
      {!file.encoding.startsWith('utf') && (
        <fieldset className="file-encoding" disabled={isChanged}>
          <Choice
            label={t.encoding}
            help={t.encodingHelp}
            value={file.encoding}
            options={ENCODINGS}
            onChange={editing.chooseEncoding}
          />
        </fieldset>
      )}
    </>
  );
}

/** Edits a text file. A failed save keeps both the file and the user's text. */
export function FileEditor({ siteId, path, onClose }: FileEditorProps): ReactElement {
  const id = useId();
  const editing = useEditing(siteId, path);
  const { stored, file, saving, isChanged } = editing;
  const [isLeaving, setLeaving] = useState(false);
  const warnOfChanges = (): boolean => {
    setLeaving(isChanged);
    return isChanged;
  };
  useBlocker({ shouldBlockFn: warnOfChanges, enableBeforeUnload: isChanged });
  const close = (): void => {
    if (!warnOfChanges()) onClose();
  };
  const isOvertaken = saving.error instanceof ApiProblem && saving.error.code === 'precondition-failed';
  return (
    <Modal isOpen variant="large" onClose={close} aria-labelledby={id}>
      <ModalHeader title={path} labelId={id} />
      <ModalBody>
        <Loaded query={stored}>
          {({ bytes }) =>
            file === null ? (
              <p>{bytes === null ? t.tooLarge : t.notText}</p>
            ) : (
              <TextArea file={file} editing={editing} />
            )
          }
        </Loaded>
      </ModalBody>
      <div className="dialog-error">
        {saving.error !== null && <ProblemCard error={saving.error} />}
        {isLeaving && isChanged && <Alert isInline isLiveRegion variant="warning" title={t.discardWhy} />}
      </div>
      <ModalFooter className="file-buttons">
        {isOvertaken && (
          <>
            <Button variant="danger" onClick={() => saving.mutate('*')}>
              {t.overwrite}
            </Button>
            <Button variant="secondary" onClick={() => void editing.reload()}>
              {t.reload}
            </Button>
          </>
        )}
        {!isOvertaken && file !== null && (
          <Button isAriaDisabled={!isChanged} isLoading={saving.isPending} onClick={editing.save}>
            {t.save}
          </Button>
        )}
        <Button variant="secondary" component="a" href={siteFileUrl(siteId, path)} download>
          {t.download}
        </Button>
        {isLeaving && isChanged ? (
          <Button variant="link" isDanger onClick={onClose}>
            {t.discard}
          </Button>
        ) : (
          <Button variant="link" onClick={close}>
            {t.close}
          </Button>
        )}
      </ModalFooter>
    </Modal>
  );
}

import { Alert, Button, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import { useBlocker } from '@tanstack/react-router';
import { type KeyboardEvent, type ReactElement, useId, useState } from 'react';
import { ApiProblem } from '#libs/api-client/browser';
import { siteFileUrl } from '../../../api/files.js';
import { texts } from '../../../texts/index.js';
import { Choice } from '../../../ui/dialogs/choices.js';
import { Loaded } from '../../../ui/page.js';
import { ProblemCard } from '../../../ui/problem-card.js';
import { LEGACY_ENCODINGS, type TextFile } from './text-file.js';
import { useEditing } from './use-editing.js';

interface FileEditorProps {
  readonly siteId: string;
  readonly path: string;
  readonly onClose: () => void;
}

const t = texts.files;
const ENCODINGS = [['', t.chooseEncoding] as const, ...LEGACY_ENCODINGS.map((name) => [name, name] as const)];

function EncodingChoice({ editing }: { editing: ReturnType<typeof useEditing> }): ReactElement {
  return (
    <fieldset className="file-encoding" disabled={editing.isChanged}>
      <Choice
        label={t.encoding}
        help={t.encodingHelp}
        value={editing.file?.encoding ?? ''}
        options={ENCODINGS}
        onChange={editing.chooseEncoding}
      />
    </fieldset>
  );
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
      {!file.encoding.startsWith('utf') && <EncodingChoice editing={editing} />}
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
          {({ bytes }) => {
            if (file !== null) return <TextArea file={file} editing={editing} />;
            if (bytes === null) return <p>{t.tooLarge}</p>;
            return bytes.includes(0) ? <p>{t.notText}</p> : <EncodingChoice editing={editing} />;
          }}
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

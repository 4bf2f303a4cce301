import { Button, Progress } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useContext, useEffect, useRef, useState } from 'react';
import { ApiProblem, toPlainFileName } from '#libs/api-client/browser';
import { uploadFile } from '../../api/files.js';
import { texts } from '../../texts/index.js';
import { EditedContext } from '../dialogs/faults.js';
import { ProblemCard } from '../problem-card.js';
import { FileButton } from './file-button.js';

interface SourceUploadProps {
  /** The field of the form that names the file. */
  readonly pointer: string;
  /** Returns one URL for each copy that is needed. */
  readonly urlsOf: (name: string) => readonly string[];
  /** Gets an empty name when an upload starts, so that the form cannot be sent with an earlier choice. */
  readonly onChange: (name: string) => void;
}

const t = texts.files;

/** Uploads the dump or archive that a form needs. Closing the form cancels the upload. */
export function SourceUpload({ pointer, urlsOf, onChange }: SourceUploadProps): ReactElement {
  const [sentBytes, setSentBytes] = useState(0);
  const onEdited = useContext(EditedContext);
  const running = useRef<AbortController>(null);
  useEffect(() => {
    return () => running.current?.abort();
  }, []);
  const { mutate, variables, error, isPending } = useMutation({
    mutationFn: async ({ file, replaces }: { file: File; replaces?: '*' }) => {
      const name = toPlainFileName(file.name);
      running.current = new AbortController();
      onChange('');
      onEdited(pointer);
      setSentBytes(0);
      const urls = urlsOf(name);
      for (const [index, url] of urls.entries()) {
        const onProgress = (bytes: number): void => setSentBytes((index * file.size + bytes) / urls.length);
        await uploadFile(url, file, { replaces, onProgress, signal: running.current.signal });
      }
      return name;
    },
    onSuccess: (name) => onChange(name),
  });
  if (isPending)
    return (
      <Progress size="sm" title={t.uploadOf(variables.file.name)} value={sentBytes} max={variables.file.size || 1} />
    );
  return (
    <>
      {error !== null && <ProblemCard error={error} />}
      <div className="links">
        {error instanceof ApiProblem && error.code === 'name-taken' && variables !== undefined && (
          <Button variant="danger" onClick={() => mutate({ file: variables.file, replaces: '*' })}>
            {t.replace}
          </Button>
        )}
        <FileButton variant="secondary" onChoose={([file]) => mutate({ file })}>
          {t.fromComputer}
        </FileButton>
      </div>
    </>
  );
}

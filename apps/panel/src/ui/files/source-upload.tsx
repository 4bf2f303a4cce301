import { Button, Progress } from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { type ReactElement, useEffect, useRef, useState } from 'react';
import { ApiProblem, toPlainFileName } from '#libs/api-client/browser';
import { uploadFile } from '../../api/files.js';
import { texts } from '../../texts/index.js';
import { ProblemCard } from '../problem-card.js';
import { FileButton } from './file-button.js';

interface SourceUploadProps {
  readonly urlOf: (name: string) => string;
  /** Gets an empty name when an upload starts, so that the form cannot be sent with an earlier choice. */
  readonly onChange: (name: string) => void;
}

const t = texts.files;

/** Uploads the dump or archive that a form needs. Closing the form cancels the upload. */
export function SourceUpload({ urlOf, onChange }: SourceUploadProps): ReactElement {
  const [sentBytes, onProgress] = useState(0);
  const running = useRef<AbortController>(null);
  useEffect(() => {
    return () => running.current?.abort();
  }, []);
  const { mutate, variables, error, isPending } = useMutation({
    mutationFn: async ({ file, replaces }: { file: File; replaces?: '*' }) => {
      const name = toPlainFileName(file.name);
      running.current = new AbortController();
      onChange('');
      onProgress(0);
      await uploadFile(urlOf(name), file, { replaces, onProgress, signal: running.current.signal });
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

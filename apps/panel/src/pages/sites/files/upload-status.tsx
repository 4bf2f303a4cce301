import { Alert, AlertActionLink, Button, Progress } from '@patternfly/react-core';
import { type ReactElement, useEffect, useSyncExternalStore } from 'react';
import { texts } from '../../../texts/index.js';
import type { UploadQueue } from './upload-queue.js';

const t = texts.files;
const NAMED = 5;

function Unfinished({ queue, state }: { queue: UploadQueue; state: 'exists' | 'failed' }): ReactElement | null {
  const uploads = queue.list(state);
  const hasFailed = state === 'failed';
  if (uploads.length === 0) return null;
  return (
    <Alert
      isInline
      isLiveRegion
      component="h3"
      variant={hasFailed ? 'danger' : 'warning'}
      title={(hasFailed ? t.failed : t.existing)(uploads.length)}
      actionLinks={
        <>
          <AlertActionLink onClick={() => queue.repeat(state)}>
            {hasFailed ? texts.common.retry : t.replace}
          </AlertActionLink>
          <AlertActionLink onClick={() => queue.dismiss(state)}>{t.skip}</AlertActionLink>
        </>
      }
    >
      <ul className="wrap">
        {uploads.slice(0, NAMED).map(({ path, failure }, at) => (
          <li key={at}>{hasFailed ? `${path}: ${failure ?? ''}` : path}</li>
        ))}
        {uploads.length > NAMED && <li>{t.andMore(uploads.length - NAMED)}</li>}
      </ul>
    </Alert>
  );
}

/** Shows the progress of a site's uploads, and asks what to do with those that did not arrive. */
export function UploadStatus({ queue, onEnd }: { queue: UploadQueue; onEnd: () => void }): ReactElement | null {
  const uploads = useSyncExternalStore(queue.subscribe, queue.getSnapshot);
  const [done, isBusy] = [queue.list('done').length, queue.list('sending').length > 0];
  useEffect(() => {
    if (!isBusy && done > 0) onEnd();
  }, [isBusy, done, onEnd]);
  if (uploads.length === 0) return null;
  const totalBytes = uploads.reduce((sum, { file }) => sum + (file?.size ?? 0), 0);
  const sentBytes = uploads.reduce((sum, upload) => sum + upload.sentBytes, 0);
  return (
    <section className="file-uploads" aria-label={t.uploads}>
      {isBusy && (
        <div className="file-progress">
          <Progress size="sm" title={t.uploading(done, uploads.length)} value={sentBytes} max={totalBytes || 1} />
          <Button variant="link" onClick={() => queue.cancel()}>
            {texts.common.cancel}
          </Button>
        </div>
      )}
      {!isBusy && done > 0 && (
        <Alert isInline isPlain isLiveRegion component="h3" variant="success" title={t.uploaded(done)} />
      )}
      <Unfinished queue={queue} state="exists" />
      <Unfinished queue={queue} state="failed" />
    </section>
  );
}

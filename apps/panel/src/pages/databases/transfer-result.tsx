import { Alert, Button, Modal, ModalBody, ModalFooter, ModalHeader, Spinner } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useId, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { operationQuery } from '../../api/machines.js';
import { useTrackOperation } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { inPanelWords } from '../../ui/advice.js';

interface TransferResultProps {
  readonly what: 'dump' | 'import';
  readonly started: Schemas['OperationView'];
  readonly urlOf: ((name: string) => string) | null;
  readonly onClose: () => void;
}

interface Transferred {
  readonly file?: string;
  readonly previousDump?: string | null;
  readonly notes?: readonly string[];
}

const t = texts.databases;

/** Follows a dump or an import, and offers the dump that it has written. */
export function TransferResult({ what, started, onClose, ...props }: TransferResultProps): ReactElement {
  // After a failover, the dump is still on the node that has written it.
  const [urlAtStart] = useState(() => props.urlOf);
  const urlOf = urlAtStart ?? props.urlOf;
  const id = useId();
  const trackOperation = useTrackOperation();
  const { title, state, finishedAt, error, result } = useQuery(operationQuery(started.id)).data ?? started;
  const { file, previousDump, notes = [] } = (result ?? {}) as Transferred;
  const name = (file ?? previousDump)?.split('/').at(-1);
  const close = (): void => {
    if (finishedAt === null) trackOperation(started);
    onClose();
  };
  return (
    <Modal isOpen variant="small" onClose={close} aria-labelledby={id}>
      <ModalHeader title={title} labelId={id} />
      <ModalBody aria-live="polite" className="wrap">
        {finishedAt === null && (
          <p>
            <Spinner isInline aria-hidden /> {t.transferring}
          </p>
        )}
        {error !== null && (
          <Alert isInline variant="danger" title={error.message}>
            {inPanelWords(error)}
          </Alert>
        )}
        {state === 'succeeded' && (
          <Alert isInline variant={notes.length === 0 ? 'success' : 'info'} title={t[`${what}Done`]}>
            {name !== undefined && <p>{what === 'dump' ? name : t.previousIn(name)}</p>}
            {notes.map((note) => (
              <p key={note}>{note}</p>
            ))}
          </Alert>
        )}
      </ModalBody>
      <ModalFooter>
        {name !== undefined && urlOf !== null && (
          <Button component="a" variant={what === 'dump' ? 'primary' : 'secondary'} href={urlOf(name)} download>
            {what === 'dump' ? texts.files.download : t.downloadPrevious}
          </Button>
        )}
        <Button variant="link" onClick={close}>
          {texts.files.close}
        </Button>
      </ModalFooter>
    </Modal>
  );
}

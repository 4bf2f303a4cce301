import { Alert, Button, Modal, ModalBody, ModalFooter, ModalHeader } from '@patternfly/react-core';
import { type ReactElement, useId } from 'react';
import { texts } from '../../../texts/index.js';

interface UnpackWarningsProps {
  readonly title: string;
  readonly warnings: readonly string[];
  readonly onClose: () => void;
}

const t = texts.files;

/** A toast would disappear before the user has read the names. */
export function UnpackWarnings({ title, warnings, onClose }: UnpackWarningsProps): ReactElement {
  const id = useId();
  return (
    <Modal isOpen variant="small" onClose={onClose} aria-labelledby={`${id}-title`} aria-describedby={`${id}-body`}>
      <ModalHeader title={title} labelId={`${id}-title`} />
      <ModalBody id={`${id}-body`}>
        <Alert variant="warning" isInline title={t.unpacked} component="h2">
          {warnings.join(' ')}
        </Alert>
      </ModalBody>
      <ModalFooter>
        <Button onClick={onClose}>{t.close}</Button>
      </ModalFooter>
    </Modal>
  );
}

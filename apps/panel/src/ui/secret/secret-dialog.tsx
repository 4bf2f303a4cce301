import {
  Alert,
  Button,
  ClipboardCopy,
  FormGroup,
  Modal,
  ModalBody,
  ModalFooter,
  ModalHeader,
} from '@patternfly/react-core';
import { useId, type ReactElement, type ReactNode } from 'react';
import { texts } from '../../texts/index.js';

const t = texts.secret;

interface SecretDialogProps {
  readonly title: string;
  readonly why: string;
  /** The values to copy, by label. A value is empty if its answer was lost, because no repeated answer has it. */
  readonly secrets: Readonly<Record<string, string>>;
  /** Shown before the secrets, such as where to use them. */
  readonly above?: ReactNode;
  readonly onClose: () => void;
  readonly children?: ReactNode;
}

/**
 * Shows secrets that cannot be shown again. Only its button closes it, so that a stray key press does not lose them.
 */
export function SecretDialog({ title, why, secrets, above, onClose, children }: SecretDialogProps): ReactElement {
  const id = useId();
  return (
    <Modal
      isOpen
      variant="medium"
      onEscapePress={() => undefined}
      aria-labelledby={`${id}-title`}
      aria-describedby={`${id}-body`}
    >
      <ModalHeader title={title} labelId={`${id}-title`} />
      <ModalBody id={`${id}-body`}>
        <div className="stack">
          <Alert variant="warning" isInline isPlain title={t.keep}>
            {why}
          </Alert>
          {above}
          {Object.entries(secrets).map(([label, value]) => (
            <FormGroup key={label} label={label}>
              {value === '' ? (
                <p>{texts.rareSettings.lostSecret}</p>
              ) : (
                <ClipboardCopy isReadOnly isCode hoverTip={t.copy} clickTip={t.copied} textAriaLabel={label}>
                  {value}
                </ClipboardCopy>
              )}
            </FormGroup>
          ))}
          {children}
        </div>
      </ModalBody>
      <ModalFooter>
        <Button onClick={onClose}>{t.done}</Button>
      </ModalFooter>
    </Modal>
  );
}

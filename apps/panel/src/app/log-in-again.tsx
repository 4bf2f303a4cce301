import { Modal, ModalBody, ModalHeader } from '@patternfly/react-core';
import type { ReactElement } from 'react';
import { LoginForm } from '../pages/access/login/login-form.js';
import { texts } from '../texts/index.js';

/**
 * Keeps this dialog visible to screen readers. On every render, a PatternFly dialog hides all other dialogs from screen
 * readers, even if that dialog lies behind the login dialog.
 */
function keepVisibleToScreenReaders(inside: HTMLElement | null): () => void {
  const cover = inside?.closest('.cover') ?? null;
  const observer = new MutationObserver(() => cover?.removeAttribute('aria-hidden'));
  if (cover !== null) observer.observe(cover, { attributeFilter: ['aria-hidden'] });
  return () => observer.disconnect();
}

/** Covers the page with a login form when the session has ended. The user's input stays behind it. */
export function LogInAgain({ userName }: { userName: string }): ReactElement {
  return (
    <Modal
      isOpen
      variant="small"
      backdropClassName="cover"
      elementToFocus="#password"
      aria-labelledby="again-title"
      aria-describedby="again-body"
    >
      <ModalHeader title={texts.login.again} description={texts.login.againWhy} labelId="again-title" />
      <ModalBody id="again-body">
        <div ref={keepVisibleToScreenReaders}>
          <LoginForm userName={userName} />
        </div>
      </ModalBody>
    </Modal>
  );
}

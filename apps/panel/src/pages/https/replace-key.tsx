import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { texts } from '../../texts/index.js';
import { ActionButton } from '../../ui/action-button.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { useToasts } from '../../ui/toasts/toasts.js';

const t = texts.authorities.key;

/** Replaces the key that the accounts at all certificate authorities share. */
export function ReplaceKeyButton(): ReactElement {
  const [isOpen, setOpen] = useState(false);
  const { notify } = useToasts();
  return (
    <div className="below">
      <ActionButton scope="cluster:write" variant="secondary" onClick={() => setOpen(true)}>
        {t.open}
      </ActionButton>
      {isOpen && (
        <ConfirmDialog
          title={t.title}
          about={t.about}
          submit={t.submit}
          send={() => answerOf(api.POST('/api/v1/acme-account/keys'))}
          onDone={() => notify(t.done, t.doneWhy)}
          onClose={() => setOpen(false)}
        />
      )}
    </div>
  );
}

import { Checkbox } from '@patternfly/react-core';
import { useState, type ReactElement } from 'react';
import { answerOf, api } from '../../../api/client.js';
import { useMay } from '../../../api/session.js';
import { useTrackOperation } from '../../../changes/changes.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { ConfirmDialog } from '../../../ui/dialogs/confirm-dialog.js';

const t = texts.backups.verification;

function VerifyDialog({ onClose }: { onClose: () => void }): ReactElement {
  const [readAll, setReadAll] = useState(false);
  const [discardDamaged, setDiscardDamaged] = useState(false);
  const mayDiscard = useMay('backups:write');
  const trackOperation = useTrackOperation();
  const body = { readAll, discardDamaged };
  return (
    <ConfirmDialog
      title={t.title}
      about={t.about}
      submit={t.submit}
      {...(discardDamaged && { isDanger: true, typeName: t.discardWord })}
      send={() => answerOf(api.POST('/api/v1/backup-destination/verifications', { body }))}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <Checkbox
        id="verify-all"
        label={t.readAll}
        description={t.readAllHelp}
        isChecked={readAll}
        onChange={(_event, isOn) => setReadAll(isOn)}
      />
      {mayDiscard && (
        <Checkbox
          id="verify-discard"
          label={t.discard}
          description={t.discardHelp}
          isChecked={discardDamaged}
          onChange={(_event, isOn) => setDiscardDamaged(isOn)}
        />
      )}
    </ConfirmDialog>
  );
}

/** Verifies the backups of all sites without waiting for the night. */
export function VerifyButton(): ReactElement {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <ActionButton scope="storage:write" variant="secondary" onClick={() => setOpen(true)}>
        {t.open}
      </ActionButton>
      {isOpen && <VerifyDialog onClose={() => setOpen(false)} />}
    </>
  );
}

import type { ReactElement } from 'react';
import { answerOf, api } from '../../api/client.js';
import { useFollow } from '../../changes/changes.js';
import { texts } from '../../texts/index.js';
import { ConfirmDialog } from '../../ui/dialogs/confirm-dialog.js';
import { TimedDialog } from './timed-dialog.js';

const t = texts.redundancy;

export function DisableDialog({ onClose }: { onClose: () => void }): ReactElement {
  return (
    <TimedDialog
      title={t.disable}
      about={t.disableWhy}
      submit={t.disableNow}
      send={(body) => answerOf(api.POST('/api/v1/redundancy/disable', { body }))}
      onClose={onClose}
    />
  );
}

export function EnableDialog({ onClose }: { onClose: () => void }): ReactElement {
  const follow = useFollow();
  return (
    <ConfirmDialog
      title={t.enable}
      about={t.enableWhy}
      submit={t.enable}
      send={() => answerOf(api.POST('/api/v1/redundancy/enable'))}
      onDone={({ operation }) => follow(operation)}
      onClose={onClose}
    />
  );
}

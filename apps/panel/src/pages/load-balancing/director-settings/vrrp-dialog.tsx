import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { changedOf } from '../../../changes/differences.js';
import { texts } from '../../../texts/index.js';
import { FormDialog } from '../../../ui/dialogs/form-dialog.js';
import { ValueFields, type ValueInputs } from '../../../ui/dialogs/value-fields.js';
import { useChangeDirectorSettings } from './use-director-settings.js';

const t = texts.rareSettings.vrrp;

const INPUTS: ValueInputs = {
  routerId: { ...t.routerId, type: 'number', min: 1, max: 255, usual: texts.rareSettings.automatic },
  advertMilliseconds: { ...t.advertMilliseconds, type: 'number', min: 100, max: 40_950, usual: 300 },
  transport: { ...t.transport, type: 'choice', options: Object.entries(t.transports) },
};

interface VrrpDialogProps {
  readonly settings: Schemas['DirectorSettingsView'];
  readonly onClose: () => void;
}

/** Edits how the directors announce their virtual IPs to each other. */
export function VrrpDialog({ settings, onClose }: VrrpDialogProps): ReactElement {
  const [opened] = useState(settings.spec.failover ?? {});
  const [draft, setDraft] = useState(opened);
  const { dialog, save } = useChangeDirectorSettings(settings, true);
  // Null resets a field.
  const failover = Object.fromEntries(
    Object.entries<unknown>(changedOf(opened, draft)).map(([name, value]) => [name, value ?? null]),
  );
  return (
    <FormDialog
      {...dialog}
      size="small"
      title={t.title}
      submit={texts.settings.save}
      send={(attempt) => save({ failover }, attempt)}
      onClose={onClose}
    >
      <ValueFields inputs={INPUTS} pointer="/spec/failover" value={draft} onChange={setDraft} />
    </FormDialog>
  );
}

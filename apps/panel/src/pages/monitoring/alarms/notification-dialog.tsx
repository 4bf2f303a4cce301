import { Checkbox } from '@patternfly/react-core';
import { useQuery, useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useTwoEditors } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { wordsIn } from '../../../ui/typed.js';
import { draftOf, patchOf } from './notification-draft.js';
import { mailDraftOf, MailFields, mailSpecOf } from './notification-mail.js';
import { Trial } from './notification-trial.js';
import { AdditionalChannels } from './notification-channels.js';

type Notification = Schemas['NotificationView'];
const t = texts.notification;
const KEY = ['alarms', 'notification'];

function Form({ notification, onClose }: { notification: Notification; onClose: () => void }): ReactElement {
  const { spec, revision } = notification;
  const [isEnabled, setEnabled] = useState(spec.enabled || revision === 0);
  const [emails, setEmails] = useState(spec.emails.join(', '));
  const [phones, setPhones] = useState(spec.phones.map((phone) => `+${phone}`).join(', '));
  const [sender, setSender] = useState(spec.sender);
  const [isUrgentOnly, setUrgentOnly] = useState(spec.leastSeverity === 'error');
  const [mail, setMail] = useState(() => mailDraftOf(spec.mail));
  const [panelUrl, setPanelUrl] = useState(spec.panelUrl ?? '');
  const [draft, setDraft] = useState(() => draftOf(spec));
  const queries = useQueryClient();
  const wanted = {
    ...patchOf(draft),
    enabled: isEnabled,
    emails: wordsIn(emails),
    phones: wordsIn(phones),
    sender,
    leastSeverity: isUrgentOnly ? ('error' as const) : ('warning' as const),
    mail: mailSpecOf(mail),
    panelUrl: panelUrl.trim() === '' ? null : panelUrl,
  };
  const { dialog, onlyPatchOf } = useTwoEditors(notification, { spec: wanted });
  const save = (attempt: Attempt) => {
    const { params, body } = onlyPatchOf(attempt);
    // On first use the "enabled" checkbox is preselected, so it must be sent even though the user did not change it.
    const first = revision === 0 ? { enabled: isEnabled } : {};
    return answerOf(api.PATCH('/api/v1/alarms/notification', { params, body: { spec: { ...body.spec, ...first } } }));
  };
  return (
    <FormDialog
      {...dialog}
      title={t.title}
      about={t.about}
      submit={t.save}
      send={save}
      trial={save}
      onDone={() => void queries.invalidateQueries({ queryKey: KEY })}
      onClose={onClose}
    >
      <Checkbox
        id="notification-enabled"
        label={t.enabled}
        isChecked={isEnabled}
        onChange={(_event, checked) => setEnabled(checked)}
      />
      <TextField
        label={t.phones}
        help={t.phonesHelp}
        value={phones}
        onChange={setPhones}
        pointer="/spec/phones/0"
        placeholder="+44 7700 900123"
        autoFocus
      />
      <TextField
        label={t.emails}
        help={t.emailsHelp}
        value={emails}
        onChange={setEmails}
        pointer="/spec/emails"
        placeholder="admin@shop.example"
      />
      {(emails + draft.emails).trim() !== '' && (
        <>
          <MailFields draft={mail} onChange={setMail} />
          <TextField
            {...t.panelUrl}
            value={panelUrl}
            onChange={setPanelUrl}
            pointer="/spec/panelUrl"
            placeholder={window.location.origin}
          />
        </>
      )}
      <TextField label={t.sender} value={sender} onChange={setSender} pointer="/spec/sender" />
      <Checkbox
        id="notification-urgent"
        label={t.urgentOnly}
        isChecked={isUrgentOnly}
        onChange={(_event, checked) => setUrgentOnly(checked)}
      />
      <AdditionalChannels draft={draft} onChange={setDraft} />
      <Trial spec={spec} />
    </FormDialog>
  );
}

/** Edits who is notified of alarms, and how. Saving changes only the notification settings. */
export function NotificationDialog({ onClose }: { onClose: () => void }): ReactElement | null {
  // The form must start from the currently saved settings, never from a cached copy.
  const { data, isFetchedAfterMount } = useQuery({
    queryKey: KEY,
    refetchOnMount: 'always',
    queryFn: () => answerOf(api.GET('/api/v1/alarms/notification')),
  });
  return data === undefined || !isFetchedAfterMount ? null : <Form notification={data} onClose={onClose} />;
}

import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../../api/client.js';
import { useTwoEditors } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { Ticks } from '../../../ui/dialogs/choices.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../../ui/dialogs/more-settings.js';
import { useTags } from '../../../ui/dialogs/use-tags.js';
import { EVENT_TYPES, SEVERITIES, type EventType, type Severity } from '../events/event-kinds.js';

type Webhook = Schemas['WebhookView'];
export type NewWebhook = Schemas['NewWebhookView'];
const t = texts.webhooks;

const named = <T extends string>(all: readonly T[]) => all.map((one) => [one, one] as const);

interface WebhookFormProps {
  /** The webhook to edit, or null to create one. */
  readonly webhook: Webhook | null;
  readonly onClose: () => void;
  readonly onDone: (answer: Webhook | NewWebhook) => void;
}

export function WebhookForm({ webhook, onClose, onDone }: WebhookFormProps): ReactElement {
  const [name, setName] = useState(webhook?.name ?? '');
  const [url, setUrl] = useState(webhook?.spec.url ?? '');
  const [eventTypes, setTypes] = useState<readonly EventType[]>(webhook?.spec.eventTypes ?? []);
  const [severities, setSeverities] = useState<readonly Severity[]>(webhook?.spec.severities ?? []);
  const [subjectId, setSubjectId] = useState(webhook?.spec.subjectId ?? '');
  const [tags, tagsInput] = useTags(webhook);
  const spec = { url, subjectId: subjectId.trim() || null, eventTypes: [...eventTypes], severities: [...severities] };
  const { dialog, patchOf } = useTwoEditors(webhook, { tags, spec });
  const save = (attempt: Attempt): Promise<Webhook | NewWebhook> =>
    webhook === null
      ? answerOf(
          api.POST('/api/v1/webhooks', { params: { query: { dryRun: attempt.dryRun } }, body: { name, tags, spec } }),
        )
      : answerOf(api.PATCH('/api/v1/webhooks/{id}', { ...patchOf(attempt) }));
  return (
    <FormDialog
      {...dialog}
      title={webhook === null ? t.add : t.editTitle(webhook.name)}
      submit={webhook === null ? t.create : t.save}
      isFit={name !== '' && url !== ''}
      send={save}
      trial={save}
      onClose={onClose}
      onDone={onDone}
    >
      {webhook === null && (
        <TextField
          label={t.name}
          help={t.nameHelp}
          pointer="/name"
          value={name}
          onChange={setName}
          isRequired
          autoFocus
        />
      )}
      <TextField
        label={t.url}
        help={t.urlHelp}
        pointer="/spec/url"
        type="url"
        placeholder="https://hooks.example.org/directorate"
        value={url}
        onChange={setUrl}
        isRequired
      />
      <Ticks
        label={t.severities}
        pointer="/spec/severities"
        help={t.tick}
        options={named(SEVERITIES)}
        chosen={severities}
        onChange={setSeverities}
      />
      <Ticks
        label={t.types}
        pointer="/spec/eventTypes"
        help={t.tick}
        options={named(EVENT_TYPES)}
        chosen={eventTypes}
        onChange={setTypes}
      />
      <MoreSettings>
        <TextField
          {...texts.rareSettings.webhookSubject}
          pointer="/spec/subjectId"
          value={subjectId}
          onChange={setSubjectId}
        />
        {tagsInput}
      </MoreSettings>
    </FormDialog>
  );
}

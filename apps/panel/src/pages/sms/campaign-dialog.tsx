import { Alert } from '@patternfly/react-core';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useRef, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { smsAccountsQuery, smsGroupsQuery } from '../../api/sms.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog } from '../../ui/dialogs/form-dialog.js';
import { LinesField } from '../../ui/dialogs/lines-field.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { decodeFile, type PickedFile } from '../../ui/files/decode-file.js';
import { SpreadsheetPicker } from './spreadsheet-picker.js';

type Plan = Schemas['SmsCampaignPlanView'];
const t = texts.smsCampaigns;
const words = texts.smsMessages;

interface Previewed {
  readonly body: Schemas['NewSmsCampaign'];
  readonly plan: Plan;
  /** Makes it safe to press the button again after a lost answer. */
  readonly key: string;
}

function PlanSummary({ rows, messages, parts, samples, skipped }: Plan): ReactElement {
  return (
    <>
      <p>{t.summary(rows, messages, parts)}</p>
      {samples.map(({ line, to, text, parts: own }) => (
        <div key={line}>
          <div className="soft">{t.sample(to, own)}</div>
          {text}
        </div>
      ))}
      {skipped.length > 0 && (
        <Alert variant="warning" isInline component="h2" title={t.skipped(rows - messages)}>
          {skipped.map(({ line, reason }) => (
            <div key={line}>{t.skippedRow(line, reason)}</div>
          ))}
        </Alert>
      )}
    </>
  );
}

/** Asks for the recipients and the text, and shows a preview before anything is sent. */
export function CampaignDialog({ onClose }: { onClose: () => void }): ReactElement {
  const [draft, setDraft] = useState({ text: '', group: '', from: '', numberColumn: '', sendAt: '' });
  const [file, setFile] = useState<PickedFile | null>(null);
  const [chosenAccount, setAccount] = useState<string | null>(null);
  const [previewed, setPreviewed] = useState<Previewed | null>(null);
  // A dialog also asks to be closed after its submission, and the first one must then give way to the preview.
  const isAdvancing = useRef(false);
  const accounts = useQuery(smsAccountsQuery).data?.items ?? [];
  const groups = useQuery(smsGroupsQuery).data?.items ?? [];
  const accountId = chosenAccount ?? accounts[0]?.id ?? '';
  const bind = (field: keyof typeof draft) => ({
    value: draft[field],
    pointer: `/${field}`,
    onChange: (value: string) => setDraft({ ...draft, [field]: value }),
  });

  const preview = async (): Promise<void> => {
    const fields = { ...draft, accountId, sendAt: draft.sendAt && new Date(draft.sendAt).toISOString() };
    const body = {
      ...Object.fromEntries(Object.entries(fields).filter(([, value]) => value !== '')),
      ...(draft.group === '' && file !== null ? { csv: decodeFile(file) } : {}),
      text: draft.text,
    };
    const plan = await answerOf(api.POST('/api/v1/sms/campaign-previews', { body }));
    isAdvancing.current = true;
    setPreviewed({ body, plan, key: crypto.getRandomValues(new Uint32Array(4)).join('-') });
  };
  const goBack = (): void => {
    isAdvancing.current = false;
    setPreviewed(null);
  };

  if (previewed !== null) {
    const { body, plan, key } = previewed;
    return (
      <FormDialog
        key="preview"
        title={t.previewTitle}
        submit={t.send(plan.messages)}
        isFit={plan.messages > 0}
        send={() =>
          answerOf(api.POST('/api/v1/sms/campaigns', { body, params: { header: { 'Idempotency-Key': key } } }))
        }
        onDone={onClose}
        onClose={goBack}
      >
        <PlanSummary {...plan} />
      </FormDialog>
    );
  }
  return (
    <FormDialog
      key="draft"
      title={t.add}
      submit={t.preview}
      isFit={draft.text !== '' && (draft.group !== '' || file !== null)}
      send={preview}
      onClose={() => {
        if (!isAdvancing.current) onClose();
      }}
    >
      <Choice
        label={t.recipients}
        {...bind('group')}
        options={[['', t.file], ...groups.map(({ name }) => [name, t.group(name)] as const)]}
      />
      {draft.group === '' && <SpreadsheetPicker pointer="/csv" file={file} onChange={setFile} />}
      <LinesField label={words.text} help={t.textHelp} rows={4} {...bind('text')} />
      <Choice
        label={words.account}
        pointer="/accountId"
        value={accountId}
        options={[['', words.nobody], ...accounts.map(({ id, name }) => [id, name] as const)]}
        onChange={setAccount}
      />
      <TextField label={words.sender} help={words.senderHelp} {...bind('from')} />
      <MoreSettings>
        <TextField label={t.start} help={t.startHelp} type="datetime-local" {...bind('sendAt')} />
        <TextField label={t.numberColumn} help={t.numberColumnHelp} {...bind('numberColumn')} />
      </MoreSettings>
    </FormDialog>
  );
}

import { Checkbox } from '@patternfly/react-core';
import { type ReactElement, useState } from 'react';
import { buildPreset, SMS_PRESETS, type SmsPresetName } from '#libs/kinds';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { LinesField } from '../../ui/dialogs/lines-field.js';
import { ADDRESS_TYPES, type DialectDraft } from './smpp-dialect.js';
import { draftOf, type TransportDraft } from './transport-draft.js';

const t = texts.smsProviders;
const AT = '/spec/transport';
const PRESETS = (Object.keys(SMS_PRESETS) as SmsPresetName[]).map((name) => [name, SMS_PRESETS[name].title] as const);

export function DialectFields({
  draft,
  onChange,
}: {
  draft: DialectDraft;
  onChange: (draft: DialectDraft) => void;
}): ReactElement {
  const bind = (field: Exclude<keyof DialectDraft, 'omitsClientParameters'>) => ({
    label: t.labels[field],
    pointer: `${AT}/${field}`,
    value: draft[field],
    onChange: (value: string) => onChange({ ...draft, [field]: value }),
  });
  return (
    <>
      {(['mode', 'alphabet', 'validity', 'longTexts'] as const).map((field) => (
        <Choice key={field} {...bind(field)} options={Object.entries(t.choices[field])} />
      ))}
      <div className="fields">
        {ADDRESS_TYPES.map((field) => (
          <TextField key={field} {...bind(field)} type="number" min={0} placeholder={t.automatic} />
        ))}
        {(['systemType', 'serviceType', 'addressRange'] as const).map((field) => (
          <TextField key={field} {...bind(field)} />
        ))}
      </div>
      <LinesField {...bind('parameters')} help={t.parametersHelp} />
      <Checkbox
        id="sms-link-omit"
        label={t.omit}
        isChecked={draft.omitsClientParameters}
        onChange={(_event, omitsClientParameters) => onChange({ ...draft, omitsClientParameters })}
      />
    </>
  );
}

/** Fills in the fields of an HTTP link for a well-known provider. */
export function PresetFields({
  draft,
  set,
}: {
  draft: TransportDraft;
  set: (draft: TransportDraft) => void;
}): ReactElement {
  const [preset, setPreset] = useState({ name: '' as SmsPresetName | '', account: '', gatewayUrl: '' });
  const change = (part: Partial<typeof preset>): void => {
    const next = { ...preset, ...part };
    setPreset(next);
    if (next.name === '') return;
    const filled = draftOf({ ...buildPreset(next.name, next.account, next.gatewayUrl), window: 10, secret: null });
    set({ ...filled, secret: draft.secret, receiptKey: draft.receiptKey, window: draft.window });
  };
  const known = preset.name === '' ? null : SMS_PRESETS[preset.name];
  return (
    <>
      <Choice
        label={t.preset}
        help={known === null ? t.presetHelp : t.presetSecret(known.secret)}
        value={preset.name}
        options={[['', t.noPreset], ...PRESETS]}
        onChange={(name) => change({ name })}
      />
      {known !== null && (
        <>
          <TextField
            label={known.account}
            value={preset.account}
            onChange={(account) => change({ account })}
            isRequired
          />
          <TextField
            label={t.gatewayUrl}
            help={t.gatewayUrlHelp}
            placeholder="https://sms.example:9443"
            value={preset.gatewayUrl}
            onChange={(gatewayUrl) => change({ gatewayUrl })}
            isRequired
          />
        </>
      )}
    </>
  );
}

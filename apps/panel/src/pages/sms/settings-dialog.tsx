import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { answerOf, api } from '../../api/client.js';
import { smsSettingsQuery } from '../../api/sms.js';
import { useTrackOperation } from '../../changes/changes.js';
import { useTwoEditors } from '../../changes/two-editors.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { TextField } from '../../ui/dialogs/field.js';
import { FormDialog, type Attempt } from '../../ui/dialogs/form-dialog.js';
import { MoreSettings } from '../../ui/dialogs/more-settings.js';
import { PemField } from '../../ui/dialogs/pem-field.js';
import { ValueFields, type ValueInputs } from '../../ui/dialogs/value-fields.js';

type Settings = Schemas['SmsSettingsView'];
const t = texts.smsSettings;
const URGENCIES = ['urgent', 'normal', 'bulk'] as const;
const RULES = (['resend', 'await-receipt', 'ask'] as const).map((rule) => [rule, t.rules[rule]] as const);
const PUNCTUATIONS = (['keep', 'simplify'] as const).map((one) => [one, t.punctuations[one]] as const);

const { host, port, from, ...mailWords } = texts.rareSettings.smsMail;
const MAIL_INPUTS: ValueInputs = {
  mail: {
    ...mailWords,
    type: 'group',
    initial: { host: '', port: 25, from: '' },
    inputs: {
      host: { ...host, type: 'text' },
      port: { ...port, type: 'number', min: 1, max: 65_535 },
      from: { ...from, type: 'text' },
    },
  },
};

function SettingsForm({ settings, onClose }: { settings: Settings; onClose: () => void }): ReactElement {
  const { spec } = settings;
  const [country, setCountry] = useState(spec.country ?? '');
  const [validity, setValidity] = useState(String(spec.validityMinutes));
  const [keep, setKeep] = useState(String(spec.keepDays));
  const [simplifiesPunctuation, setSimplifiesPunctuation] = useState(spec.simplifiesPunctuation);
  const [doubt, setDoubt] = useState(spec.doubt);
  const [chain, setChain] = useState(spec.certificate?.chain ?? '');
  const [key, setKey] = useState('');
  const [rare, setRare] = useState({ mail: spec.mail });
  const trackOperation = useTrackOperation();
  const wanted = {
    ...rare,
    country: country.trim() === '' ? null : country.trim().toUpperCase(),
    validityMinutes: Number(validity),
    keepDays: Number(keep),
    simplifiesPunctuation,
    doubt,
    certificate: chain.trim() === '' ? null : { chain, key: key.trim() === '' ? null : key },
  };
  const { dialog, onlyPatchOf } = useTwoEditors(settings, { spec: wanted });
  const save = (attempt: Attempt) => answerOf(api.PATCH('/api/v1/sms/settings', onlyPatchOf(attempt)));
  return (
    <FormDialog
      {...dialog}
      title={t.title}
      submit={texts.kinds.save}
      send={save}
      trial={save}
      onDone={({ operation }) => trackOperation(operation)}
      onClose={onClose}
    >
      <TextField
        label={t.country}
        help={t.countryHelp}
        value={country}
        onChange={setCountry}
        pointer="/spec/country"
        autoFocus
      />
      <TextField
        label={t.validity}
        help={t.validityHelp}
        type="number"
        min={1}
        value={validity}
        onChange={setValidity}
        pointer="/spec/validityMinutes"
      />
      <TextField label={t.keep} type="number" min={1} value={keep} onChange={setKeep} pointer="/spec/keepDays" />
      <Choice
        label={t.punctuation}
        help={t.punctuationHelp}
        value={simplifiesPunctuation ? 'simplify' : 'keep'}
        options={PUNCTUATIONS}
        onChange={(choice) => setSimplifiesPunctuation(choice === 'simplify')}
      />
      {URGENCIES.map((urgency) => (
        <Choice
          key={urgency}
          label={t.doubt(texts.sms.classes[urgency])}
          value={doubt[urgency]}
          options={RULES}
          onChange={(rule) => setDoubt({ ...doubt, [urgency]: rule })}
        />
      ))}
      <PemField
        label={texts.sites.chain}
        help={t.chainHelp}
        pointer="/spec/certificate/chain"
        value={chain}
        onChange={setChain}
      />
      {chain.trim() !== '' && (
        <PemField
          label={texts.sites.key}
          help={texts.sites.keyHelp}
          pointer="/spec/certificate/key"
          value={key}
          onChange={setKey}
        />
      )}
      <MoreSettings>
        <ValueFields inputs={MAIL_INPUTS} pointer="/spec" value={rare} onChange={setRare} />
      </MoreSettings>
    </FormDialog>
  );
}

/** Edits the SMS settings that apply to all messages. */
export function SettingsDialog({ onClose }: { onClose: () => void }): ReactElement | null {
  const { data } = useQuery(smsSettingsQuery);
  return data === undefined ? null : <SettingsForm settings={data} onClose={onClose} />;
}

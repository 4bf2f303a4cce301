import { Checkbox, TextArea } from '@patternfly/react-core';
import { useContext, type ReactElement } from 'react';
import { texts } from '../../../texts/index.js';
import { faultAt, FaultsContext } from '../../../ui/dialogs/faults.js';
import { Field, TextField } from '../../../ui/dialogs/field.js';
import { Folded } from '../../../ui/folded.js';
import type { Draft, DraftText } from './notification-draft.js';

const t = texts.notification;
const summaryOf = (typed: string): string => (typed.trim() === '' ? t.off : t.on);

/** The fields for the fallback SMS provider, SNMP, reminders, escalation and muting. */
export function AdditionalChannels({
  draft,
  onChange,
}: {
  draft: Draft;
  onChange: (draft: Draft) => void;
}): ReactElement {
  const faults = useContext(FaultsContext);
  const isFaulty = (field: string): boolean => faultAt(faults, `/spec/${field}`) !== null;
  const input = (name: DraftText, field: string, type: 'text' | 'number' | 'password' = 'text'): ReactElement => (
    <TextField
      {...t.fields[name]}
      type={type}
      pointer={`/spec/${field}`}
      value={draft[name]}
      onChange={(value) => onChange({ ...draft, [name]: value })}
    />
  );
  return (
    <>
      {input('repeat', 'repeatMinutes', 'number')}
      <Folded title={t.escalation} summary={summaryOf(draft.phones + draft.emails)} isFaulty={isFaulty('escalation')}>
        {input('phones', 'escalation/phones')}
        {input('emails', 'escalation/emails')}
        {input('after', 'escalation/afterMinutes', 'number')}
      </Folded>
      <Folded title={t.provider} summary={summaryOf(draft.url)} isFaulty={isFaulty('provider')}>
        {input('url', 'provider/url')}
        {input('body', 'provider/body')}
        <Field {...t.fields.headers} pointer="/spec/provider/headers">
          {({ id, describedBy }) => (
            <TextArea
              id={id}
              aria-describedby={describedBy}
              value={draft.headers}
              onChange={(_event, headers) => onChange({ ...draft, headers })}
            />
          )}
        </Field>
        {input('secret', 'provider/secret', 'password')}
      </Folded>
      <Folded title={t.snmp} summary={summaryOf(draft.receivers)} isFaulty={isFaulty('snmp')}>
        {input('receivers', 'snmp/receivers')}
        {input('community', 'snmp/community', 'password')}
        {input('oid', 'snmp/oid')}
        <Checkbox
          id="notification-inform"
          label={t.inform}
          isChecked={draft.inform}
          onChange={(_event, inform) => onChange({ ...draft, inform })}
        />
      </Folded>
      {input('mute', 'muteMinutes', 'number')}
    </>
  );
}

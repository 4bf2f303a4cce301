import type { Schemas } from '#libs/api-client/browser';
import { countIn, textOf, wordsIn } from '../../../ui/typed.js';

export type DraftText =
  | 'url'
  | 'body'
  | 'headers'
  | 'secret'
  | 'receivers'
  | 'community'
  | 'oid'
  | 'repeat'
  | 'after'
  | 'phones'
  | 'emails'
  | 'mute';

/** The form state of the additional notification channels, reminders, escalation and muting. */
export type Draft = Readonly<Record<DraftText, string> & { inform: boolean }>;

export function draftOf({ provider, snmp, repeatMinutes, escalation }: Schemas['NotificationSpecView']): Draft {
  const { url, body, headers } = provider ?? { url: '', body: null, headers: [] };
  const { receivers, oid, inform } = snmp ?? { receivers: [], oid: '', inform: false };
  const { afterMinutes, phones, emails } = escalation ?? { afterMinutes: 30, phones: [], emails: [] };
  return {
    url,
    body: body ?? '',
    headers: headers.join('\n'),
    secret: '',
    receivers: receivers.join(', '),
    community: '',
    oid,
    inform,
    repeat: textOf(repeatMinutes),
    after: textOf(afterMinutes),
    mute: '',
    phones: phones.map((phone) => `+${phone}`).join(', '),
    emails: emails.join(', '),
  };
}

export function patchOf(draft: Draft): Schemas['NotificationSpecPatch'] {
  const { secret, community, inform } = draft;
  const [url, body, oid] = [draft.url.trim(), draft.body.trim(), draft.oid.trim()];
  const [receivers, phones, emails] = [wordsIn(draft.receivers), wordsIn(draft.phones), wordsIn(draft.emails)];
  const headers = draft.headers
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
  const mute = countIn(draft.mute);
  return {
    provider:
      url === '' ? null : { url, body: body === '' ? null : body, headers, ...(secret === '' ? {} : { secret }) },
    snmp:
      receivers.length === 0
        ? null
        : { receivers, inform, ...(oid === '' ? {} : { oid }), ...(community === '' ? {} : { community }) },
    repeatMinutes: countIn(draft.repeat),
    escalation: phones.length + emails.length === 0 ? null : { afterMinutes: Number(draft.after), phones, emails },
    ...(mute === null ? {} : { muteMinutes: mute === 0 ? null : mute }),
  };
}

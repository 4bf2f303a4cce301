import type { ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { texts } from '../../../texts/index.js';
import { Choice } from '../../../ui/dialogs/choices.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { PemField } from '../../../ui/dialogs/pem-field.js';

type Server = Schemas['MailServerView'];
type MailText = 'host' | 'port' | 'from' | 'ca' | 'userName' | 'password';
type MailDraft = Readonly<Record<MailText, string> & Pick<Server, 'tls'>>;

const t = texts.notification.mail;
const TLS_MODES = (['auto', 'starttls', 'implicit', 'none'] as const).map((mode) => [mode, t.tlsModes[mode]] as const);

export function mailDraftOf(server: Server | null): MailDraft {
  if (server === null) return { host: '', port: '', from: '', tls: 'auto', ca: '', userName: '', password: '' };
  const { host, port, from, tls, ca, userName } = server;
  return { host, port: String(port), from, tls, ca: ca ?? '', userName: userName ?? '', password: '' };
}

export function mailSpecOf({
  host,
  port,
  from,
  tls,
  ca,
  userName,
  password,
}: MailDraft): Schemas['MailServerSpec'] | null {
  if (host.trim() === '') return null;
  return {
    host: host.trim(),
    from: from.trim(),
    tls,
    ca: tls === 'none' || ca.trim() === '' ? null : ca,
    userName: userName.trim() === '' ? null : userName.trim(),
    ...(port.trim() === '' ? {} : { port: Number(port) }),
    ...(userName.trim() === '' || password === '' ? {} : { password }),
  };
}

/** The fields for the SMTP server, its encryption and its login. */
export function MailFields({
  draft,
  onChange,
}: {
  draft: MailDraft;
  onChange: (draft: MailDraft) => void;
}): ReactElement {
  const bind = (name: MailText) => ({
    ...t[name],
    pointer: `/spec/mail/${name}`,
    value: draft[name],
    onChange: (value: string) => onChange({ ...draft, [name]: value }),
  });
  const hasHost = draft.host.trim() !== '';
  return (
    <>
      {/* Without a host, the API reports the whole mail server as missing. */}
      <TextField
        {...bind('host')}
        pointer={hasHost ? '/spec/mail/host' : '/spec/mail'}
        placeholder="mail.shop.example"
      />
      {hasHost && (
        <>
          <TextField {...bind('from')} type="email" isRequired />
          <Choice
            {...t.tls}
            pointer="/spec/mail/tls"
            value={draft.tls}
            options={TLS_MODES}
            onChange={(tls) => onChange({ ...draft, tls })}
          />
          <TextField {...bind('port')} type="number" min={1} max={65_535} />
          <TextField {...bind('userName')} />
          {draft.userName.trim() !== '' && <TextField {...bind('password')} type="password" />}
          {draft.tls !== 'none' && <PemField {...bind('ca')} />}
        </>
      )}
    </>
  );
}

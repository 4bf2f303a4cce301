import { useQueryClient } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { NamedObject, Schemas } from '#libs/api-client/browser';
import { kindOf } from '#libs/kinds';
import { answerOf, api } from '../../api/client.js';
import { FieldsForm } from '../../kinds/fields-form.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import { useToasts } from '../../ui/toasts/toasts.js';
import { AddressField, completeAddress } from './address-field.js';
import { ClientSettingsDialog } from './client-settings-dialog.js';

const t = texts.mailAddresses;

interface MailFormProps {
  readonly siteId: string;
  readonly domains: readonly Schemas['MailDomainView'][];
  /** The site's other domains, if the user may make mail domains of them. */
  readonly addable: readonly string[];
  readonly present: (NamedObject & { readonly spec: object }) | null;
  readonly onClose: () => void;
}

export function MailDomainForm({ domains: _domains, addable, ...form }: MailFormProps): ReactElement {
  const [name, setName] = useState(form.present?.name ?? addable[0] ?? '');
  return (
    <FieldsForm {...form} kind={kindOf('mail-domain')} fixedName={name}>
      {form.present === null && (
        <Choice
          label={t.domain}
          help={t.domainHelp}
          pointer="/name"
          value={name}
          options={addable.map((one) => [one, one] as const)}
          onChange={setName}
        />
      )}
    </FieldsForm>
  );
}

/** The form of a mailbox or a forwarder. It also adds the mail domain of a domain's first address. */
export function AddressForm({
  type,
  domains,
  addable,
  ...form
}: MailFormProps & { type: 'mailbox' | 'mail-forwarder' }): ReactElement {
  const choices = [...domains.map(({ name }) => name), ...addable];
  const [typed, setTyped] = useState({ localPart: '', domain: choices[0] ?? '' });
  const queries = useQueryClient();
  const { notify } = useToasts();
  if (form.present !== null) return <FieldsForm {...form} kind={kindOf(type)} fixedName={form.present.name} />;
  const { localPart, domain } = completeAddress(typed);
  const address = localPart === '' ? '' : `${localPart}@${domain}`;
  const isFirst = addable.includes(domain);
  const addDomain = async (): Promise<void> => {
    await answerOf(api.POST('/api/v1/mail-domains', { body: { site: form.siteId, name: domain, spec: {} } }));
    notify(t.domainAdded(domain), t.publishRecords);
    await queries.invalidateQueries({ queryKey: ['mail-domain'] });
  };
  const renderResult = (secrets: Readonly<Record<string, string>>): ReactElement => (
    <ClientSettingsDialog address={address} domains={domains} secrets={secrets} onClose={form.onClose} />
  );
  return (
    <FieldsForm
      {...form}
      kind={kindOf(type)}
      fixedName={address}
      rareFields={['replyText']}
      {...(isFirst && { prepare: addDomain })}
      {...(type === 'mailbox' && { renderResult })}
    >
      <AddressField
        value={typed}
        domains={choices}
        help={isFirst ? t.firstAddress(domain) : t.help[type]}
        onChange={setTyped}
      />
    </FieldsForm>
  );
}

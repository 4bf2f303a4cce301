import { LockIcon } from '@patternfly/react-icons';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { fieldsOf, kindOf } from '#libs/kinds';
import { draftOf, specOf } from '../../kinds/field-drafts.js';
import { FieldInput } from '../../kinds/fields-form.js';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import type { ShownState } from '../../ui/shown-state.js';
import { StateLabel } from '../../ui/state-label.js';
import type { Column } from '../../ui/table/columns.js';

type Authority = Schemas['CertificateAuthorityView'];

const t = texts.authorities;
const kind = kindOf('certificate-authority');
const words = {
  ...texts.kinds.of(kind),
  name: texts.kinds.name,
  about: t.about,
  emptyWhy: t.emptyWhy,
  removeWhy: t.removeWhy,
};

const PROVIDERS: readonly (readonly [directoryUrl: string, name: string])[] = [
  ['', t.otherProvider],
  ['https://acme-v02.api.letsencrypt.org/directory', 'Let’s Encrypt'],
  ['https://acme.zerossl.com/v2/DV90', 'ZeroSSL'],
  ['https://dv.acme-v02.api.pki.goog/directory', 'Google Trust Services'],
];
const MAIN_FIELDS: readonly string[] = ['directoryUrl', 'email', 'eabKeyId', 'eabHmacKey', 'enabled'];

const SHOWN: Readonly<Record<Schemas['AuthorityState'], ShownState>> = {
  disabled: 'unknown',
  connecting: 'applying',
  ready: 'up',
  failing: 'down',
};

const COLUMNS: readonly Column<Authority>[] = [
  { heading: texts.kinds.name, value: ({ name }) => name },
  {
    heading: t.state,
    isProse: true,
    value: ({ status }) => status.state,
    cell: ({ status: { state, reason, termsUrl } }) => (
      <span>
        <StateLabel state={SHOWN[state]} text={t.states[state]} /> <span className="soft">{reason}</span>{' '}
        {termsUrl !== null && (
          <a href={termsUrl} target="_blank" rel="noreferrer">
            {t.terms}
          </a>
        )}
      </span>
    ),
  },
  { heading: kind.fields.directoryUrl.label, isProse: true, value: ({ spec }) => spec.directoryUrl },
  { heading: kind.fields.priority.label, value: ({ spec }) => spec.priority },
];

function AuthorityForm({ present, onClose }: { present: Authority | null; onClose: () => void }): ReactElement {
  const [draft, setDraft] = useState(() => draftOf(kind, present?.spec ?? null));
  const inputs = (isMain: boolean): ReactElement[] =>
    fieldsOf(kind)
      .filter(([name]) => MAIN_FIELDS.includes(name) === isMain)
      .map(([name, field]) => (
        <FieldInput
          key={name}
          name={name}
          field={field}
          value={draft[name] ?? ''}
          isNew={present === null}
          onChange={(value) => setDraft({ ...draft, [name]: value })}
        />
      ));
  return (
    <KindForm
      kind={kind}
      words={words}
      present={present}
      spec={specOf(kind, draft)}
      more={inputs(false)}
      onClose={onClose}
    >
      <Choice
        label={t.provider}
        options={PROVIDERS}
        value={PROVIDERS.find(([url]) => url === draft['directoryUrl'])?.[0] ?? ''}
        onChange={(directoryUrl) => setDraft({ ...draft, directoryUrl })}
      />
      {inputs(true)}
    </KindForm>
  );
}

/** The Hosting → Certificate authorities page. */
export function CertificateAuthoritiesPage(): ReactElement {
  return (
    <KindPage<Authority>
      kind={kind}
      words={words}
      icon={LockIcon}
      columns={COLUMNS}
      form={(present, onClose) => <AuthorityForm present={present} onClose={onClose} />}
    />
  );
}

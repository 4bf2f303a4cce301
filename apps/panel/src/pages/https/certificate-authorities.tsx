import { Alert } from '@patternfly/react-core';
import { LockIcon } from '@patternfly/react-icons';
import { useQuery } from '@tanstack/react-query';
import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { fieldsOf, kindOf } from '#libs/kinds';
import { kindQuery } from '../../api/kinds.js';
import { type Draft, draftOf, specOf } from '../../kinds/field-drafts.js';
import { FieldInput } from '../../kinds/fields-form.js';
import { KindForm } from '../../kinds/kind-form.js';
import { KindPage } from '../../kinds/kind-page.js';
import { texts } from '../../texts/index.js';
import { Choice } from '../../ui/dialogs/choices.js';
import type { ShownState } from '../../ui/shown-state.js';
import { StateLabel } from '../../ui/state-label.js';
import type { Column } from '../../ui/table/columns.js';
import { ReplaceKeyButton } from './replace-key.js';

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

interface Provider {
  readonly name: string;
  readonly title: string;
  readonly directoryUrl: string;
  /** Where to get the key, if the provider requires external account binding. */
  readonly eabUrl?: string;
}

const PROVIDERS: readonly Provider[] = [
  { name: 'letsencrypt', title: 'Let’s Encrypt', directoryUrl: 'https://acme-v02.api.letsencrypt.org/directory' },
  {
    name: 'zerossl',
    title: 'ZeroSSL',
    directoryUrl: 'https://acme.zerossl.com/v2/DV90',
    eabUrl: 'https://zerossl.com/documentation/acme/',
  },
  {
    name: 'google',
    title: 'Google Trust Services',
    directoryUrl: 'https://dv.acme-v02.api.pki.goog/directory',
    eabUrl: 'https://cloud.google.com/certificate-manager/docs/public-ca-tutorial',
  },
];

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

export function AuthorityForm({ present, onClose }: { present: Authority | null; onClose: () => void }): ReactElement {
  const others = useQuery(kindQuery<Authority>(kind)).data?.items ?? [];
  const [takenNames] = useState(others.map(({ name }) => name));
  const [provider, setProvider] = useState(() =>
    PROVIDERS.find(({ directoryUrl }) =>
      present === null
        ? others.every(({ spec }) => spec.directoryUrl !== directoryUrl)
        : present.spec.directoryUrl === directoryUrl,
    ),
  );
  const [draft, setDraft] = useState<Draft>(() => ({
    ...draftOf(kind, present?.spec ?? null),
    ...(provider && { directoryUrl: provider.directoryUrl }),
  }));
  const isNamed = present === null && provider !== undefined && !takenNames.includes(provider.name);
  const lacksKey = present === null && provider?.eabUrl !== undefined && !(draft['eabKeyId'] && draft['eabHmacKey']);
  const mainFields = [
    'email',
    ...(provider === undefined ? ['directoryUrl'] : []),
    ...(provider === undefined || provider.eabUrl !== undefined ? ['eabKeyId', 'eabHmacKey'] : []),
    ...(present === null ? [] : ['enabled']),
  ];
  const inputs = (isMain: boolean): ReactElement[] =>
    fieldsOf(kind)
      .filter(([name]) => mainFields.includes(name) === isMain)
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
      {...(isNamed ? { fixedName: provider.name } : {})}
      isFit={!lacksKey}
      more={inputs(false)}
      onClose={onClose}
    >
      <Choice
        label={t.provider}
        {...(provider && { help: t.acceptsTerms })}
        options={[...PROVIDERS.map(({ directoryUrl, title }) => [directoryUrl, title] as const), ['', t.otherProvider]]}
        value={provider?.directoryUrl ?? ''}
        onChange={(directoryUrl) => {
          setProvider(PROVIDERS.find((one) => one.directoryUrl === directoryUrl));
          setDraft({ ...draft, directoryUrl, eabKeyId: '', eabHmacKey: '' });
        }}
      />
      {lacksKey && (
        <Alert isInline isPlain component="p" variant="warning" title={t.needsKey(provider.title)}>
          <a href={provider.eabUrl} target="_blank" rel="noreferrer">
            {t.getKey}
          </a>
        </Alert>
      )}
      {inputs(true)}
    </KindForm>
  );
}

/** The Settings → HTTPS page. */
export function CertificateAuthoritiesPage(): ReactElement {
  const authorities = useQuery(kindQuery<Authority>(kind));
  return (
    <KindPage<Authority>
      kind={kind}
      words={words}
      icon={LockIcon}
      columns={COLUMNS}
      form={(present, onClose) => <AuthorityForm present={present} onClose={onClose} />}
    >
      {authorities.data?.items.some(({ spec }) => spec.enabled) === true && <ReplaceKeyButton />}
    </KindPage>
  );
}

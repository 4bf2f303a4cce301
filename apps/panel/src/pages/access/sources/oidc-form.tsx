import { Checkbox, Form } from '@patternfly/react-core';
import { useState, type ReactElement, type SyntheticEvent } from 'react';
import { Refusal } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { FaultsContext, faultsOf } from '../../../ui/dialogs/faults.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { PLAIN } from '../../../ui/dialogs/form-dialog.js';
import { LinesField } from '../../../ui/dialogs/lines-field.js';
import { oidcDraftOf, type OidcField, oidcPatchOf } from './source-draft.js';
import { RoleFields } from './source-fields.js';
import { OidcTest } from './source-test.js';
import { type SourcesView, useSavingSource } from './use-saving-sources.js';

const t = texts.userSources;
const FIELDS = [
  'name',
  'issuer',
  'ca',
  'clientId',
  'clientSecret',
  'scopes',
  'nameClaim',
  'groupsClaim',
  'timeoutSeconds',
] satisfies OidcField[];

/** Edits the settings for authenticating users with an OpenID Connect provider. */
export function OidcForm({ view }: { view: SourcesView }): ReactElement {
  const [edited, setDraft] = useState<ReturnType<typeof oidcDraftOf> | null>(null);
  const draft = edited ?? oidcDraftOf(view.spec.oidc);
  const { dialog, mutate, error, isPending } = useSavingSource(view, 'oidc', {
    wanted: oidcPatchOf(draft),
    isEditing: edited !== null,
    onSaved: () => setDraft(null),
  });
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    mutate(PLAIN);
  };
  const field = (name: OidcField): ReactElement => {
    const shared = {
      label: t.oidcFields[name],
      help: t.oidcHelp[name],
      pointer: `/spec/oidc/${name}`,
      value: draft.fields[name],
      onChange: (value: string) => setDraft({ ...draft, fields: { ...draft.fields, [name]: value } }),
    };
    if (name === 'ca') return <LinesField key={name} {...shared} />;
    if (name === 'clientSecret') {
      return <TextField key={name} type="password" {...shared} />;
    }
    return <TextField key={name} type={name === 'timeoutSeconds' ? 'number' : 'text'} {...shared} />;
  };
  return (
    <Form onSubmit={submit} isWidthLimited aria-label={t.oidc}>
      <p>
        {t.callback} <code className="wrap">{`${globalThis.location.origin}/api/v1/sessions/oidc/callback`}</code>
      </p>
      <FaultsContext value={faultsOf(error)}>
        <Checkbox
          id="oidc-enabled"
          label={t.enabled}
          isChecked={draft.enabled}
          onChange={(_event, enabled) => setDraft({ ...draft, enabled })}
        />
        {FIELDS.map(field)}
        <RoleFields
          pointer="/spec/oidc/roles"
          roles={draft.roles}
          onChange={(roles) => setDraft({ ...draft, roles })}
        />
      </FaultsContext>
      <Refusal dialog={dialog} error={error} onKeepBoth={mutate} />
      <div>
        <ActionButton scope="users:write" type="submit" isLoading={isPending}>
          {texts.settings.save}
        </ActionButton>
      </div>
      <OidcTest specOf={() => ({ oidc: oidcPatchOf(draft) })} />
    </Form>
  );
}

import { Button, Checkbox, ExpandableSection, Form } from '@patternfly/react-core';
import { useState, type ReactElement, type SyntheticEvent } from 'react';
import { Refusal } from '../../../changes/two-editors.js';
import { texts } from '../../../texts/index.js';
import { ActionButton } from '../../../ui/action-button.js';
import { FaultsContext, faultsOf } from '../../../ui/dialogs/faults.js';
import { TextField } from '../../../ui/dialogs/field.js';
import { PLAIN } from '../../../ui/dialogs/form-dialog.js';
import { LinesField } from '../../../ui/dialogs/lines-field.js';
import { draftOf, type LdapDraft, type LdapField, patchOf, PRESETS } from './source-draft.js';
import { RoleFields } from './source-fields.js';
import { LdapTest } from './source-test.js';
import { type SourcesView, useSavingSource } from './use-saving-sources.js';

const t = texts.userSources;
const FIRST = ['bindDn', 'bindPassword', 'baseDn', 'userFilter', 'nameAttribute'] as const satisfies LdapField[];
const MORE = [
  'userDn',
  'groupAttribute',
  'groupBaseDn',
  'groupFilter',
  'timeoutSeconds',
] as const satisfies LdapField[];
const PRESET_NAMES = ['activeDirectory', 'freeIpa', 'openLdap'] as const satisfies (keyof typeof PRESETS)[];

/** Edits the settings for authenticating users against an LDAP directory. */
export function LdapForm({ view }: { view: SourcesView }): ReactElement {
  const [edited, setDraft] = useState<LdapDraft | null>(null);
  const draft = edited ?? draftOf(view.spec.ldap);
  const { dialog, mutate, error, isPending } = useSavingSource(view, 'ldap', {
    wanted: patchOf(draft),
    isEditing: edited !== null,
    onSaved: () => setDraft(null),
  });
  const setFields = (fields: Partial<LdapDraft['fields']>): void =>
    setDraft({ ...draft, fields: { ...draft.fields, ...fields } });
  const submit = (event: SyntheticEvent): void => {
    event.preventDefault();
    mutate(PLAIN);
  };
  const lines = (field: LdapField): ReactElement => (
    <LinesField
      label={t.fields[field]}
      help={t.help[field]}
      pointer={`/spec/ldap/${field}`}
      value={draft.fields[field]}
      onChange={(value) => setFields({ [field]: value })}
    />
  );
  const line = (field: LdapField): ReactElement => (
    <TextField
      key={field}
      label={t.fields[field]}
      help={t.help[field]}
      pointer={`/spec/ldap/${field}`}
      type={field === 'bindPassword' ? 'password' : field === 'timeoutSeconds' ? 'number' : 'text'}
      value={draft.fields[field]}
      onChange={(value) => setFields({ [field]: value })}
    />
  );
  return (
    <Form onSubmit={submit} isWidthLimited aria-label={t.ldap}>
      <FaultsContext value={faultsOf(error)}>
        <Checkbox
          id="ldap-enabled"
          label={t.enabled}
          isChecked={draft.enabled}
          onChange={(_event, enabled) => setDraft({ ...draft, enabled })}
        />
        <div className="links">
          {t.presets}
          {PRESET_NAMES.map((name) => (
            <Button key={name} variant="link" isInline onClick={() => setFields(PRESETS[name])}>
              {t.presetNames[name]}
            </Button>
          ))}
        </div>
        {lines('servers')}
        {lines('ca')}
        {FIRST.map(line)}
        <ExpandableSection toggleText={t.more}>
          <div className="pf-v6-c-form">{MORE.map(line)}</div>
        </ExpandableSection>
        <RoleFields
          pointer="/spec/ldap/roles"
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
      <LdapTest specOf={() => ({ ldap: patchOf(draft) })} />
    </Form>
  );
}

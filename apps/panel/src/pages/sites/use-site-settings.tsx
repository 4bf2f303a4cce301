import { useState, type ReactElement } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { SITE_SETTING_LIST, type SiteSetting } from '#libs/kinds';
import { useMay } from '../../api/session.js';
import { draftOf, specOf } from '../../kinds/field-drafts.js';
import { FieldInput } from '../../kinds/fields-form.js';

interface SettingsForm {
  /** The values that the inputs have now. */
  readonly spec: Schemas['SiteSpecPatch'];
  readonly switches: readonly ReactElement[];
  /** The inputs of the settings that are not switches. */
  readonly inputs: readonly ReactElement[];
}

/** Keeps the inputs of the settings that belong to a dialog and that the user may change. `site` is null for a new site. */
export function useSiteSettings(dialog: SiteSetting['dialog'], site: Schemas['SiteView'] | null): SettingsForm {
  const isOperator = useMay('sites:write');
  const all = SITE_SETTING_LIST.filter(([, setting]) => setting.dialog === dialog);
  const [draft, setDraft] = useState(() => draftOf({ fields: Object.fromEntries(all) }, site?.spec ?? null));
  const shown = all.filter(([, { isForOperators }]) => isOperator || !isForOperators);
  const render = (areSwitches: boolean): ReactElement[] =>
    shown
      .filter(([, { type }]) => (type === 'boolean') === areSwitches)
      .map(([name, setting]) => (
        <FieldInput
          key={name}
          name={name}
          field={{ ...setting, help: setting.formHelp ?? setting.help }}
          value={draft[name] ?? ''}
          isNew={site === null}
          onChange={(value) => setDraft((before) => ({ ...before, [name]: value }))}
        />
      ));
  return { spec: specOf({ fields: Object.fromEntries(shown) }, draft), switches: render(true), inputs: render(false) };
}

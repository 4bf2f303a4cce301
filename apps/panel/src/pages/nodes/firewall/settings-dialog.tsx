import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { fieldsOf, kindOf } from '#libs/kinds';
import { draftOf, specOf } from '../../../kinds/field-drafts.js';
import { FieldInput } from '../../../kinds/fields-form.js';
import { KindForm } from '../../../kinds/kind-form.js';
import { texts } from '../../../texts/index.js';
import { NodeChecks } from './node-checks.js';

const t = texts.firewall;
const kind = kindOf('firewall');

interface SettingsDialogProps {
  readonly present: Schemas['FirewallView'] | null;
  /** Given if the firewall is off. Saving then turns it on. */
  readonly check?: Schemas['FirewallCheckView'];
  readonly onClose: () => void;
}

export function SettingsDialog({ present, check, onClose }: SettingsDialogProps): ReactElement {
  const [draft, setDraft] = useState(() => draftOf(kind, present?.spec ?? null));
  const title = check ? t.turnOnTitle : t.settingsTitle;
  const fields = fieldsOf(kind).filter(([name]) => !check || name !== 'enabled');
  return (
    <KindForm
      kind={kind}
      words={{ addTitle: title, editTitle: () => title, name: texts.kinds.name }}
      present={present}
      fixedName={present?.name ?? kind.exampleName}
      spec={specOf(kind, draft)}
      readMore={() => Promise.resolve(check ? { enabled: true } : {})}
      onClose={onClose}
    >
      {check && <NodeChecks {...check} />}
      {fields.map(([name, field]) => (
        <FieldInput
          key={name}
          name={name}
          field={field}
          value={draft[name] ?? ''}
          isNew={present === null}
          onChange={(value) => setDraft({ ...draft, [name]: value })}
        />
      ))}
      {check && <p>{t.turnOnWhy}</p>}
    </KindForm>
  );
}

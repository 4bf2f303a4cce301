import { type ReactElement, useState } from 'react';
import type { Schemas } from '#libs/api-client/browser';
import { fieldsOf, kindOf } from '#libs/kinds';
import { type Draft, draftOf, specOf } from '../../../kinds/field-drafts.js';
import { FieldInput } from '../../../kinds/fields-form.js';
import { KindForm } from '../../../kinds/kind-form.js';
import { texts } from '../../../texts/index.js';
import { Choice } from '../../../ui/dialogs/choices.js';

const kind = kindOf('address-provider');
const words = { ...texts.kinds.of(kind), name: texts.kinds.name };
const FIELDS: Readonly<Record<string, readonly string[]>> = {
  'hetzner-cloud': ['addresses', 'secret', 'endpoint'],
  'hetzner-robot': ['addresses', 'login', 'secret', 'endpoint'],
  program: ['addresses', 'secret', 'program'],
};

interface ProviderFormProps {
  readonly present: Schemas['AddressProviderView'] | null;
  readonly onClose: () => void;
}

/** Shows only the fields that the chosen type uses. */
export function ProviderForm({ present, onClose }: ProviderFormProps): ReactElement {
  const [draft, setDraft] = useState<Draft>(() => draftOf(kind, present?.spec ?? null));
  const { type = '' } = draft;
  return (
    <KindForm kind={kind} present={present} words={words} spec={specOf(kind, draft)} onClose={onClose}>
      <Choice
        label={kind.fields.type.label}
        value={type}
        options={Object.entries(texts.addressProviders.types)}
        onChange={(value) => setDraft({ ...draft, type: value })}
      />
      {fieldsOf(kind)
        .filter(([name]) => FIELDS[type]?.includes(name))
        .map(([name, field]) => (
          <FieldInput
            key={name}
            name={name}
            field={field}
            value={draft[name] ?? ''}
            isNew={present === null}
            onChange={(value) => setDraft({ ...draft, [name]: value })}
          />
        ))}
    </KindForm>
  );
}

import { Checkbox } from '@patternfly/react-core';
import { useEffect, useId, useState, type ReactElement, type ReactNode } from 'react';
import type { NamedObject } from '#libs/api-client/browser';
import { defaultOf, type Field, fieldsOf, type ListedKind } from '#libs/kinds';
import { texts } from '../texts/index.js';
import { Choice } from '../ui/dialogs/choices.js';
import { TextField } from '../ui/dialogs/field.js';
import { LinesField } from '../ui/dialogs/lines-field.js';
import { PemField } from '../ui/dialogs/pem-field.js';
import { oneTimePassword } from '../ui/secret/one-time-password.js';
import { SecretDialog } from '../ui/secret/secret-dialog.js';
import { type Draft, draftOf, specOf } from './field-drafts.js';
import { KindForm } from './kind-form.js';
import { suggestName } from './object-name.js';
import { ReferenceInput } from './reference-input.js';

const t = texts.kinds;

interface InputProps {
  readonly name: string;
  readonly field: Field;
  readonly value: string;
  readonly isNew: boolean;
  readonly siteId?: string | undefined;
  readonly onChange: (value: string) => void;
}

/** The input for one field, for forms that arrange the fields themselves. */
export function FieldInput({ name, field, value, isNew, siteId, onChange }: InputProps): ReactElement {
  const id = useId();
  const { label, help } = field;
  const common = { label, help, value, onChange, pointer: `/spec/${name}`, isRequired: defaultOf(field) === undefined };
  switch (field.type) {
    case 'text':
      if (field.isPem === true) return <PemField {...common} />;
      if (field.hasLines === true) return <LinesField {...common} rows={4} />;
      if (field.isList === true)
        return <TextField {...common} help={`${help} ${t.commaSeparated}`} placeholder={field.example} />;
      return <TextField {...common} placeholder={field.default ?? field.example} />;
    case 'integer': {
      const { min, max, unit, nullMeans = '' } = field;
      const automatic = isNew ? field.automatic : undefined;
      return (
        <TextField
          {...common}
          label={unit === undefined ? label : t.inSeconds(label)}
          type="number"
          help={automatic === undefined ? help : `${help} ${automatic}`}
          placeholder={automatic === undefined ? String(field.default ?? nullMeans) : texts.rareSettings.automatic}
          min={min}
          max={max}
        />
      );
    }
    case 'boolean':
      return (
        <Checkbox
          id={id}
          label={label}
          description={help}
          isChecked={value === 'true'}
          onChange={(_event, isOn) => onChange(String(isOn))}
        />
      );
    case 'choice':
      return <Choice {...common} options={field.choices.map((choice) => [choice, choice] as const)} />;
    case 'reference':
      return (
        <ReferenceInput
          field={field}
          siteId={siteId}
          pointer={common.pointer}
          isNew={isNew}
          value={value}
          onChange={onChange}
        />
      );
    case 'secret': {
      const isEntered = isNew && field.isGenerated !== true;
      const isRequired = isEntered && field.isOptional !== true;
      const advice = isEntered ? help : `${field.formHelp ?? help} ${isNew ? t.generateSecret : t.keepSecret}`;
      return <TextField {...common} help={advice} isRequired={isRequired} type="password" />;
    }
  }
}

interface FieldsFormProps {
  readonly kind: ListedKind;
  /** The id of the site that will own a new object. */
  readonly siteId?: string;
  /** The name, if it cannot change or the inputs in `children` ask for it. */
  readonly fixedName?: string;
  /** The names of other objects, which a suggested name avoids. */
  readonly takenNames?: readonly string[];
  readonly children?: ReactNode;
  /** Further fields to show under "More settings". */
  readonly rareFields?: readonly string[];
  readonly prepare?: () => Promise<void>;
  /** Renders the dialog that follows the form. It gets the generated secrets, by label. */
  readonly renderResult?: (secrets: Readonly<Record<string, string>>) => ReactElement;
  readonly present: (NamedObject & { readonly spec: object }) | null;
  readonly onClose: () => void;
}

/** The default form of a kind, with an input for each of its fields. */
export function FieldsForm({
  onClose,
  children,
  rareFields = [],
  takenNames = [],
  renderResult,
  ...form
}: FieldsFormProps): ReactElement {
  const { kind, present } = form;
  const [draft, setDraft] = useState<Draft>(() => draftOf(kind, present?.spec ?? null));
  const [spares] = useState(() => fieldsOf(kind).map(() => oneTimePassword()));
  // A repeated request must have the same name, even if the list has got the new object meanwhile.
  const [taken] = useState(takenNames);
  const nameWords = kind.namedAfter?.map((name) => draft[name] ?? '');
  const [isSaved, setSaved] = useState(false);
  const [isClosed, setClosed] = useState(false);
  const generated = fieldsOf(kind).flatMap(([name, field], index) =>
    present === null && field.type === 'secret' && field.isGenerated === true && draft[name] === ''
      ? [{ name, label: field.label, secret: spares[index]?.slice(0, field.maxLength) ?? '' }]
      : [],
  );
  const hasResult = isSaved && (generated.length > 0 || renderResult !== undefined);
  useEffect(() => {
    if (isClosed && !hasResult) onClose();
  }, [isClosed, hasResult, onClose]);
  if (hasResult) {
    const secrets = Object.fromEntries(generated.map(({ label, secret }) => [label, secret]));
    return (
      renderResult?.(secrets) ?? (
        <SecretDialog title={t.of(kind).addTitle} why={t.secretWhy} secrets={secrets} onClose={onClose} />
      )
    );
  }
  const renderInputs = (areRare: boolean): ReactElement[] =>
    fieldsOf(kind)
      .filter(([name, field]) => (field.isRare ?? rareFields.includes(name)) === areRare)
      .map(([name, field]) => (
        <FieldInput
          key={name}
          name={name}
          field={field}
          value={draft[name] ?? ''}
          isNew={present === null}
          siteId={form.siteId}
          onChange={(value) => setDraft((before) => ({ ...before, [name]: value }))}
        />
      ));
  const rareInputs = renderInputs(true);
  return (
    <KindForm
      {...form}
      words={{ ...t.of(kind), name: t.name }}
      spec={{
        ...specOf(kind, draft, present === null),
        ...Object.fromEntries(generated.map(({ name, secret }) => [name, secret])),
      }}
      {...(nameWords && { suggestedName: present?.name ?? suggestName(nameWords, kind.noun, taken) })}
      onSaved={() => setSaved(true)}
      onClose={() => setClosed(true)}
      more={rareInputs.length > 0 ? rareInputs : undefined}
    >
      {children}
      {renderInputs(false)}
    </KindForm>
  );
}

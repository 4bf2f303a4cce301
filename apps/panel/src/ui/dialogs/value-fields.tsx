import { Checkbox } from '@patternfly/react-core';
import { useId, useState, type ReactElement } from 'react';
import { Choice } from './choices.js';
import { TextField } from './field.js';
import { LinesField } from './lines-field.js';

type Values = Readonly<Record<string, unknown>>;

interface Words {
  readonly label: string;
  readonly help?: string;
}

/** Converts a value that is no plain text to the text of its input, and back. */
export interface Notation {
  readonly format: (value: never) => string;
  readonly parse: (text: string) => unknown;
}

interface TypedInput extends Words {
  readonly type: 'text' | 'lines' | 'number' | 'password';
  /** What applies while the input is empty. */
  readonly usual?: string | number;
  readonly min?: number;
  readonly max?: number;
  readonly notation?: Notation;
}

interface ChoiceInput extends Words {
  readonly type: 'choice';
  /** The first option is the default. */
  readonly options: readonly (readonly [value: string | boolean | null, text: string])[];
}

/** An object in the object. With a label, a checkbox turns it on and off. */
interface GroupInput extends Partial<Words> {
  readonly type: 'group';
  readonly inputs: ValueInputs;
  /** The values of a group that has just been turned on. */
  readonly initial?: Values;
}

export type ValueInput = TypedInput | ChoiceInput | GroupInput | (Words & { readonly type: 'switch' });
/** The inputs of an object's fields, by their names in the API. */
export type ValueInputs = Readonly<Record<string, ValueInput>>;

const PLAIN: Notation = { format: String, parse: (text) => text };
const NUMBER: Notation = { format: String, parse: Number };
export const IN_SECONDS: Notation = {
  format: (milliseconds: number) => String(milliseconds / 1000),
  parse: (text) => Math.round(Number(text) * 1000),
};

interface InputProps<Input> {
  readonly input: Input;
  readonly pointer: string;
  readonly value: unknown;
  /** Undefined stands for the default. */
  readonly onChange: (value: unknown) => void;
}

function Typed({ input, pointer, value, onChange }: InputProps<TypedInput>): ReactElement {
  const { type, usual, notation = type === 'number' ? NUMBER : PLAIN, ...rest } = input;
  // What the user has typed stays as it is, such as `1.` on the way to `1.5`, until the value changes in another way.
  const [typed, setTyped] = useState({ text: '', json: 'null' });
  const isTyped = typed.json === JSON.stringify(value ?? null);
  const text = isTyped ? typed.text : value === null || value === undefined ? '' : notation.format(value as never);
  const change = (next: string): void => {
    const parsed = next.trim() === '' ? undefined : notation.parse(next);
    setTyped({ text: next, json: JSON.stringify(parsed ?? null) });
    onChange(parsed);
  };
  const common = { ...rest, pointer, value: text, onChange: change };
  if (type === 'lines') return <LinesField {...common} />;
  return <TextField {...common} type={type} placeholder={String(usual ?? '')} />;
}

function Input({ input, ...props }: InputProps<ValueInput>): ReactElement {
  const id = useId();
  const { pointer, value, onChange } = props;
  const checkbox = (isChecked: boolean, toValue: (isOn: boolean) => unknown): ReactElement => (
    <Checkbox
      id={id}
      label={input.label}
      description={input.help}
      isChecked={isChecked}
      onChange={(_event, isOn) => onChange(toValue(isOn))}
    />
  );
  if (input.type === 'switch') return checkbox(value === true, (isOn) => isOn);
  if (input.type === 'group') {
    const isSet = value !== null && value !== undefined;
    return (
      <>
        {input.label !== undefined && checkbox(isSet, (isOn) => (isOn ? { ...input.initial } : null))}
        {(isSet || input.label === undefined) && (
          <ValueFields inputs={input.inputs} pointer={pointer} value={value ?? {}} onChange={onChange} />
        )}
      </>
    );
  }
  if (input.type !== 'choice') return <Typed input={input} {...props} />;
  const { type: _type, options, ...words } = input;
  const [chosen] = options.find(([one]) => one === value) ?? options[0] ?? [];
  return (
    <Choice
      {...words}
      pointer={pointer}
      value={String(chosen ?? '')}
      options={options.map(([one, text]) => [String(one ?? ''), text] as const)}
      onChange={(next) => onChange(options.find(([one]) => String(one ?? '') === next)?.[0])}
    />
  );
}

interface ValueFieldsProps<T> {
  readonly inputs: ValueInputs;
  /** The JSON Pointer of the object. */
  readonly pointer: string;
  readonly value: T;
  readonly onChange: (value: T) => void;
}

/**
 * Edits some fields of an object that a request replaces whole. All other fields stay as they are. An emptied field is
 * left out, so that it gets its default. The manager checks the values.
 */
export function ValueFields<T extends object>({ inputs, pointer, value, onChange }: ValueFieldsProps<T>): ReactElement {
  return (
    <>
      {Object.entries(inputs).map(([name, input]) => (
        <Input
          key={name}
          input={input}
          pointer={`${pointer}/${name}`}
          value={Reflect.get(value, name)}
          onChange={(next) => onChange({ ...value, [name]: next })}
        />
      ))}
    </>
  );
}

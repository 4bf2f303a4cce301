interface FieldBase {
  /** The label in forms and the heading in lists. */
  readonly label: string;
  /** One or more sentences for the API reference, the command's help and the form. */
  readonly help: string;
  /** Whether lists show the field. */
  readonly isColumn?: boolean;
  /** Few users set the field, so the form shows it under "More settings". It needs a default. */
  readonly isRare?: boolean;
}

interface ValueField extends FieldBase {
  /** The flag and its help text, such as `--files <count>`. By default, they follow from the name and `help`. */
  readonly flag?: readonly [flag: string, help: string];
}

export const TEXT_MAX_LENGTH = 1000;
export const LIST_MAX_ITEMS = 100;

/** One line of text. */
export interface TextField extends ValueField {
  readonly type: 'text';
  readonly example: string;
  /** `TEXT_MAX_LENGTH` by default. */
  readonly maxLength?: number;
  /** Certificates in PEM format, which have several lines. The flag names a file. */
  readonly isPem?: boolean;
  /** Prose that may have line breaks. */
  readonly hasLines?: boolean;
  /** Several texts without spaces or commas, such as host names. With the default `''`, the list may be empty. */
  readonly isList?: boolean;
  readonly default?: string;
  /** The text may contain a password. Only users who may change the object can read it, and all others get null. */
  readonly isConfidential?: boolean;
}

export interface IntegerField extends ValueField {
  readonly type: 'integer';
  readonly min: number;
  readonly max: number;
  readonly default?: number;
  /** The flag of a field in seconds also accepts a duration such as `15m`. */
  readonly unit?: 'seconds';
  /** If set, the value may be null, which is also its default. Flags and lists use this word for null. */
  readonly nullMeans?: string;
  /** Says what a new object can get instead of the default. Its form then starts empty, and shows this text. */
  readonly automatic?: string;
}

export interface BooleanField extends FieldBase {
  readonly type: 'boolean';
  readonly default: boolean;
  /** The flags that set the field to true and to false, each with its help text. */
  readonly flags: Readonly<Record<'on' | 'off', readonly [flag: string, help: string]>>;
}

export interface ChoiceField extends ValueField {
  readonly type: 'choice';
  readonly choices: readonly [string, ...string[]];
  readonly default?: string;
}

/** A password or key. The manager stores it encrypted and never returns it. */
export interface SecretField extends FieldBase {
  readonly type: 'secret';
  /** Replaces `help` in the form, where nobody enters a hash. */
  readonly formHelp?: string;
  readonly minLength: number;
  readonly maxLength: number;
  /** If the user enters no secret for a new object, the command line and the panel generate one and show it once. */
  readonly isGenerated?: boolean;
  /** An object may have no secret. It is then stored as an empty text. */
  readonly isOptional?: boolean;
}

/** Other objects, which clients give by name and the manager stores by id. They cannot be deleted while in use. */
export interface ReferenceField extends FieldBase {
  readonly type: 'reference';
  /** The type of the other objects. If sites own both kinds, both objects must belong to the same site. */
  readonly kind: string;
  /** A list is empty by default. A single reference is required. */
  readonly isList?: boolean;
  /** If there is only one object to choose from, the form for a new object puts it into the list. */
  readonly picksOnlyChoice?: boolean;
  /** If true, a single reference may be empty, unless the service of the kind then chooses the object. */
  readonly isOptional?: boolean;
}

/** A field that is written, stored and shown in the same form. */
export type PlainField = TextField | IntegerField | BooleanField | ChoiceField;

/** One field of a spec. */
export type Field = PlainField | SecretField | ReferenceField;
export type Fields = Readonly<Record<string, Field>>;

export type FieldValue = string | number | boolean | readonly string[] | null;

type ValueOf<F extends Field> = F extends IntegerField
  ? number | (F extends { readonly nullMeans: string } ? null : never)
  : F extends BooleanField
    ? boolean
    : F extends ChoiceField
      ? F['choices'][number]
      : F extends { readonly isList: true }
        ? readonly string[]
        : string;

/** The stored spec of a kind that has fields. */
export type SpecOf<K extends { readonly fields: Fields }> = {
  readonly [Name in keyof K['fields']]: ValueOf<K['fields'][Name]>;
};

/** The value of a field that the creator of an object leaves out. Undefined if the field is required. */
export function defaultOf(field: Field): FieldValue | undefined {
  if (field.type === 'reference') return field.isList === true ? [] : field.isOptional === true ? '' : undefined;
  if (field.type === 'secret') return field.isOptional === true ? '' : undefined;
  if (field.type === 'integer' && field.nullMeans !== undefined) return null;
  return field.type === 'text' && field.isList === true && field.default === '' ? [] : field.default;
}

import { randomBytes } from 'node:crypto';
import { Option } from 'commander';
import { defaultOf, type Field, fieldsOf, type Kind, type SecretField } from '#libs/kinds';
import type { ControlledOptions } from '../change.js';
import { toMidSentence } from '../mid-sentence.js';
import { commaList, duration, wholeNumber } from '../options.js';
import { megabytesText } from '../output/sizes.js';
import type { Prompt } from '../prompt.js';
import { readText } from '../text-file.js';
import { toSizeOption, isSizeField } from './size-flags.js';
import type { FlagInput, SpecFlags } from './spec-flags.js';

type Input = Omit<FlagInput<unknown, ControlledOptions>, 'session'>;

interface FieldFlags extends SpecFlags<unknown, ControlledOptions> {
  readonly toSpec: (input: Input) => Promise<object>;
}

const GENERATED_BYTES = 18;

/** The default flags of a kind: one for each field, named like the field. */
export function fieldFlags(kind: Kind, prompt: Prompt): FieldFlags {
  const [first] = fieldsOf(kind).flatMap(([name, field]) => optionsOf(name, field, 'update'));
  return {
    example: first?.long ?? '',
    declare: (command, verb) => {
      for (const [name, field] of fieldsOf(kind)) {
        for (const option of optionsOf(name, field, verb)) command.addOption(option);
      }
    },
    toSpec: async (input) => {
      const spec: Record<string, unknown> = {};
      for (const [name, field] of fieldsOf(kind)) {
        const given = readFlags(name, field, input.options);
        const value = field.type === 'secret' ? await readSecret(field, given === true, input, prompt) : given;
        if (value !== undefined) spec[name] = value;
      }
      return spec;
    },
  };
}

/** An empty file name clears the field. */
const readPem = (file: string): string => (file === '' ? '' : readText(file));

/** The word is passed on as it is, because Commander replaces null with an empty text. */
const numberOr =
  (word: string) =>
  (text: string): number | string =>
    text === word ? word : wholeNumber(text);

/** The flags of one field: two for a switch, and otherwise one. */
export function optionsOf(name: string, field: Field, verb: 'add' | 'update'): Option[] {
  const flag = `--${name.replace(/Seconds$/, '').replaceAll(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
  const fallback = defaultOf(field);
  const unit = field.type === 'integer' && field.unit === 'seconds' ? 's' : '';
  const nullWord = field.type === 'integer' ? field.nullMeans : undefined;
  const shown = nullWord ?? (isSizeField(name) ? megabytesText(Number(fallback)) : String(fallback ?? ''));
  const shownDefault = verb === 'add' && shown !== '' ? ` (default: ${shown}${unit})` : '';
  const help = `${toMidSentence(field.help)}${shownDefault}`;
  const own = 'flag' in field ? field.flag : undefined;
  const option = (value: string): Option =>
    new Option(own?.[0] ?? `${flag} ${value}`, own?.[1] ?? help).makeOptionMandatory(
      verb === 'add' && fallback === undefined,
    );
  switch (field.type) {
    case 'text':
      if (field.isList === true) return [option('<list>').argParser(commaList)];
      return [field.isPem === true ? option('<file>').argParser(readPem) : option('<text>')];
    case 'integer': {
      if (unit !== '' && nullWord === undefined) return [option('<duration>').argParser(duration)];
      const count =
        nullWord === undefined
          ? option('<number>').argParser(wholeNumber)
          : option(`<number|${nullWord}>`).argParser(numberOr(nullWord));
      return [isSizeField(name) ? toSizeOption(count, field) : count];
    }
    case 'choice':
      return [option('<choice>').choices(field.choices)];
    case 'reference':
      return [field.isList === true ? option('<names>').argParser(commaList) : option('<name>')];
    case 'secret':
      return [new Option(flag, `prompt for the ${toMidSentence(field.label)}`)];
    case 'boolean': {
      const [on, off] = [new Option(...field.flags.on), new Option(...field.flags.off)];
      // Commander treats `--no-x` and `--x` as one option, of which the last one wins.
      return [off.negate ? on : on.conflicts(off.attributeName()), off];
    }
  }
}

/** The value that the flags give to a field, or undefined. For a secret, it says whether to prompt. */
export function readFlags(name: string, field: Field, options: object): unknown {
  const [option, off] = optionsOf(name, field, 'update');
  const read = (one: Option | undefined): unknown => one && Reflect.get(options, one.attributeName());
  if (off?.negate === false && read(off) === true) return false;
  const value = read(option);
  return field.type === 'integer' && value !== undefined && value === field.nullMeans ? null : value;
}

/** A secret is never a flag's value, because other users of the host can see the arguments of a command. */
async function readSecret(
  field: SecretField,
  isAsked: boolean,
  input: Input,
  prompt: Prompt,
): Promise<string | undefined> {
  if (!isAsked && (input.present !== null || field.isOptional === true)) return undefined;
  if (isAsked || field.isGenerated !== true) return prompt.secret(`${field.label} for ${input.name}: `);
  const secret = randomBytes(GENERATED_BYTES).toString('base64url').slice(0, field.maxLength);
  input.noteOnSuccess(`Save this ${toMidSentence(field.label)} now, because it is not shown again: ${secret}`);
  return secret;
}
